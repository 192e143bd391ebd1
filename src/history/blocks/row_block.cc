#include "history/blocks/row_block.h"

#include <algorithm>  // IWYU pragma: keep
#include <array>
#include <cstdint>
#include <cstring>

#include "base/assert.h"
#include "protocol/packing.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kBlockVersion = 1;

// Followed by the packed records. A record is a row's value, its key, and the key's length in one
// byte. The value comes first so that its numbers are aligned with the words that packing compares.
struct BlockHeader {
  std::uint8_t version;
  std::array<std::uint8_t, 3> reserved;
  std::uint32_t record_bytes;  // before packing
};
static_assert(sizeof(BlockHeader) == 8);

constexpr std::size_t kBlockWord = sizeof(std::uint32_t);
constexpr std::size_t kMaxBlockBytes =
    BlockBuilder::kMaxRows * (kBlockWord + kMaxPackedRecordBytes);

// The size of a record with its length and padding.
constexpr std::size_t FramedRecordBytes(std::size_t length) {
  return kBlockWord + (length + kBlockWord - 1) / kBlockWord * kBlockWord;
}

Status MalformedBlock() { return {StatusCode::kCorruption, "history: a block cannot be unpacked"}; }

}  // namespace

std::string BlockKeyOf(std::string_view row_key) {
  std::string key(row_key);
  key.front() = static_cast<char>(key.front() - 'a' + 'A');
  return key;
}

bool BlockBuilder::Fits(std::string_view key, std::string_view value) {
  return value.size() + key.size() + 1 <= kMaxPackedRecordBytes;
}

void BlockBuilder::Add(std::string_view key, std::string_view value) {
  LOCKSTEP_ASSERT(rows_ < kMaxRows && Fits(key, value));
  records_.resize(kMaxBlockBytes);
  const auto length = static_cast<std::uint32_t>(value.size() + key.size() + 1);
  char* const frame = &records_[record_bytes_];
  char* const record = frame + kBlockWord;
  const std::size_t bytes = FramedRecordBytes(length);
  std::memset(frame + bytes - kBlockWord, 0, kBlockWord);
  std::memcpy(frame, &length, kBlockWord);
  value.copy(record, value.size());
  key.copy(record + value.size(), key.size());
  record[length - 1] = static_cast<char>(key.size());
  record_bytes_ += bytes;
  ++rows_;
}

std::string_view BlockBuilder::Finish() {
  const BlockHeader header{.version = kBlockVersion,
                           .reserved = {},
                           .record_bytes = static_cast<std::uint32_t>(record_bytes_)};
  packed_.resize(sizeof(header) + MaxPackedBytes(kMaxBlockBytes));
  std::memcpy(packed_.data(), &header, sizeof(header));
  const std::size_t bytes = PackRecords(std::as_bytes(std::span(records_).first(record_bytes_)),
                                        kBlockWord, std::span(packed_).subspan(sizeof(header)));
  Clear();
  return {reinterpret_cast<const char*>(packed_.data()), sizeof(header) + bytes};
}

Status RowBlock::Unpack(std::string_view value) {
  rows_.clear();
  BlockHeader header{};
  if (value.size() < sizeof(header)) {
    return MalformedBlock();
  }
  std::memcpy(&header, value.data(), sizeof(header));
  if (header.version != kBlockVersion) {
    return {StatusCode::kUnimplemented,
            "history: a block of version " + std::to_string(header.version) +
                "; this build reads version " + std::to_string(kBlockVersion)};
  }
  if (header.record_bytes > kMaxBlockBytes) {
    return MalformedBlock();
  }
  records_.resize(header.record_bytes);
  if (!UnpackRecords(std::as_bytes(std::span(value.substr(sizeof(header)))), kBlockWord,
                     std::as_writable_bytes(std::span(records_))) ||
      !ListRows({records_.data(), records_.size()})) {
    rows_.clear();
    return MalformedBlock();
  }
  return Status::Ok();
}

// UnpackRecords has checked that the lengths add up.
bool RowBlock::ListRows(std::string_view records) {
  rows_.reserve(BlockBuilder::kMaxRows);
  while (!records.empty()) {
    std::uint32_t length = 0;
    std::memcpy(&length, records.data(), kBlockWord);
    const std::string_view record = records.substr(kBlockWord, length);
    const std::size_t key_bytes = record.empty() ? 0 : static_cast<std::uint8_t>(record.back());
    if (key_bytes == 0 || key_bytes >= length || rows_.size() == BlockBuilder::kMaxRows) {
      return false;
    }
    const std::size_t value_bytes = length - 1 - key_bytes;
    rows_.push_back(
        {.key = record.substr(value_bytes, key_bytes), .value = record.substr(0, value_bytes)});
    records.remove_prefix(FramedRecordBytes(length));
  }
  return !rows_.empty();
}

std::size_t RowBlock::LowerBound(std::string_view key) const {
  return static_cast<std::size_t>(std::ranges::lower_bound(rows_, key, {}, &Row::key) -
                                  rows_.begin());
}

}  // namespace lockstep
