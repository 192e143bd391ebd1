// A batch of writes to a service's records, and the CommitRecords commands that carry it.
//
// Shape: a uint8 RecordPriority, then for each write a WriteHead, the name and the value.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "engine/state/record_terms.h"
#include "lockstep_sbe/CommitRecords.h"
#include "protocol/entry.h"

namespace lockstep {

// Enough for a partition map with tens of thousands of symbols.
inline constexpr std::size_t kMaxRecordBatchBytes = std::size_t{4} << 20U;
inline constexpr std::size_t kMaxBatchWrites = 128;
inline constexpr std::size_t kMaxRecordNameBytes = 4'096;
inline constexpr std::size_t kRecordPieceBytes = sbe::CommitRecords::pieceLength();

struct BatchWrite {
  std::string_view name = {};
  std::optional<std::string_view> value = {};  // nullopt deletes the record
  std::uint64_t expected_version = 0;          // 0: the record must not exist
};

struct WriteHead {
  static constexpr std::uint32_t kNoValue = UINT32_MAX;

  std::uint64_t version;
  std::uint32_t name_bytes;
  std::uint32_t value_bytes;
};

[[nodiscard]] inline std::string BeginBatch(RecordPriority priority) {
  return {static_cast<char>(priority)};
}

inline void AppendWrite(std::string& batch, const BatchWrite& write) {
  const WriteHead head{.version = write.expected_version,
                       .name_bytes = static_cast<std::uint32_t>(write.name.size()),
                       .value_bytes = write.value ? static_cast<std::uint32_t>(write.value->size())
                                                  : WriteHead::kNoValue};
  batch.append(reinterpret_cast<const char*>(&head), sizeof(head));
  batch.append(write.name).append(write.value.value_or(""));
}

// Removes the first write from `bytes`. Returns nullopt if it is malformed.
[[nodiscard]] inline std::optional<BatchWrite> TakeWrite(std::string_view& bytes) {
  WriteHead head{};
  if (bytes.size() < sizeof(head)) {
    return std::nullopt;
  }
  std::memcpy(&head, bytes.data(), sizeof(head));
  bytes.remove_prefix(sizeof(head));
  const bool has_value = head.value_bytes != WriteHead::kNoValue;
  const std::size_t size = std::size_t{head.name_bytes} + (has_value ? head.value_bytes : 0);
  if (head.name_bytes == 0 || head.name_bytes > kMaxRecordNameBytes || size > bytes.size()) {
    return std::nullopt;
  }
  BatchWrite write{.name = {bytes.data(), head.name_bytes}, .expected_version = head.version};
  if (has_value) {
    write.value.emplace(bytes.data() + head.name_bytes, head.value_bytes);
  }
  bytes.remove_prefix(size);
  return write;
}

struct RecordBatch {
  RecordService service = RecordService::kAuth;
  std::uint64_t commit = 0;  // random
  std::uint32_t capacity_mib = 0;
  std::string bytes = {};
};

using PieceCommand =
    std::array<std::byte, kMessageHeaderBytes + sbe::CommitRecords::sbeBlockLength()>;
static_assert(sizeof(PieceCommand) <= limits::kMaxCommandBytes);

// `start` is a multiple of kRecordPieceBytes, below the batch's size.
[[nodiscard]] inline PieceCommand EncodePiece(const RecordBatch& batch, std::size_t start) {
  PieceCommand command{};
  auto codec = Encode<sbe::CommitRecords>(command.data(), command.size());
  codec.commit(batch.commit)
      .start(static_cast<std::uint32_t>(start))
      .total(static_cast<std::uint32_t>(batch.bytes.size()))
      .capacityMib(batch.capacity_mib)
      .service(static_cast<std::uint8_t>(batch.service));
  std::memcpy(codec.piece(), batch.bytes.data() + start,
              std::min(kRecordPieceBytes, batch.bytes.size() - start));
  return command;
}

}  // namespace lockstep
