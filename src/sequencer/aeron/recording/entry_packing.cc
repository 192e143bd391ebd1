#include "sequencer/aeron/recording/entry_packing.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstring>
#include <string>
#include <utility>

#include "base/assert.h"
#include "base/crc32c.h"
#include "lockstep_sbe/ActivateRules.h"

namespace lockstep {
namespace {

constexpr std::uint16_t kMark = 0xFFFF;

enum class Kind : std::uint8_t { kPacked = 0, kCheckedPacked = 1, kCheckedPlain = 2 };
// Added to the kind in format 2.
constexpr std::uint8_t kHasCheckedTime = 0x80;

// The start of a logged entry that carries the mark.
struct Prefix {
  std::uint16_t mark = kMark;
  Kind kind = Kind::kPacked;
  std::uint8_t schema_version = 0;  // kCheckedPlain: from the omitted message header
  std::uint32_t word = 0;  // kPacked: size of the entry; otherwise: checksum of all other bytes
};
static_assert(sizeof(Prefix) == kMessageHeaderBytes);
static_assert(sbe::EntryHeader::sbeSchemaVersion() <= 0xFF);

// For kCheckedPacked, the size of the entry follows the checksum.
constexpr std::size_t kCheckedPrefixBytes = sizeof(Prefix) + sizeof(std::uint32_t);
static_assert(kPackedPrefixBytes == kCheckedPrefixBytes);

std::uint32_t ChecksumOf(std::span<const std::byte> logged) {
  return Crc32c(logged.subspan(sizeof(Prefix)), Crc32c(logged.first(offsetof(Prefix, word))));
}

void PutPrefix(std::span<std::byte> logged, const Prefix& prefix) {
  std::memcpy(logged.data(), &prefix, sizeof(prefix));
}

std::unexpected<Status> Damaged(std::string how) {
  return Error(StatusCode::kCorruption, std::move(how));
}

// The only possible check for an entry without a checksum: whether its commands are complete.
bool HasAllCommands(std::span<const std::byte> entry) {
  EntryReader reader(entry);
  if (!reader.IsEntry()) {
    return false;
  }
  std::uint32_t count = 0;
  while (!reader.Next().empty()) {
    ++count;
  }
  return count == reader.Header().commandCount();
}

}  // namespace

std::int64_t CheckedTime(std::int64_t time_ns) {
  auto check = static_cast<std::uint64_t>(time_ns) >> 8U;
  for (const unsigned shift : {32U, 16U, 8U}) {
    check ^= check >> shift;
  }
  return (time_ns & ~std::int64_t{0xFF}) | static_cast<std::uint8_t>(~check);
}

bool HasChecksum(std::span<const std::byte> logged) {
  Prefix prefix;
  if (logged.size() < sizeof(prefix)) {
    return false;
  }
  std::memcpy(&prefix, logged.data(), sizeof(prefix));
  return prefix.mark == kMark && prefix.kind != Kind::kPacked;
}

bool ActivatesRules(std::span<const std::byte> entry) {
  EntryReader reader(entry);
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    if (ReadMessageHeader(command).template_id == sbe::ActivateRules::sbeTemplateId()) {
      return true;
    }
  }
  return false;
}

std::span<const std::byte> EntryPacker::Pack(std::span<const std::byte> entry, std::uint32_t form) {
  LOCKSTEP_ASSERT(EntryReader(entry).IsEntry() && entry.size() <= limits::kMaxBatchBytes);
  LOCKSTEP_ASSERT(form <= kNewestEntryForm);
  const std::span to(buffer_);
  const std::size_t header_at = form == 0 ? sizeof(Prefix) : kCheckedPrefixBytes;
  const std::size_t commands_at = header_at + kEntryHeaderBytes;
  const auto entry_bytes = static_cast<std::uint32_t>(entry.size());
  std::ranges::copy(entry.first(kEntryHeaderBytes), to.subspan(header_at).begin());
  const std::size_t bytes = commands_at + PackRecords(entry.subspan(kEntryHeaderBytes),
                                                      kCommandPrefixBytes, to.subspan(commands_at));
  const bool is_smaller = bytes < entry.size();
  if (form == 0) {
    PutPrefix(to, {.word = entry_bytes});
    return is_smaller ? to.first(bytes) : entry;
  }
  const auto logged = to.first(is_smaller ? bytes : entry.size());
  Prefix prefix = {.kind = Kind::kCheckedPacked};
  if (is_smaller) {
    std::memcpy(&buffer_[sizeof(prefix)], &entry_bytes, sizeof(entry_bytes));
  } else {
    // The prefix replaces the message header, so that an entry of the maximum size does not grow.
    prefix = {.kind = Kind::kCheckedPlain,
              .schema_version = static_cast<std::uint8_t>(ReadMessageHeader(entry).version)};
    std::ranges::copy(entry.subspan(sizeof(prefix)), logged.subspan(sizeof(prefix)).begin());
  }
  if (form == 2) {
    prefix.kind = static_cast<Kind>(std::to_underlying(prefix.kind) | kHasCheckedTime);
  }
  PutPrefix(logged, prefix);
  prefix.word = ChecksumOf(logged);
  PutPrefix(logged, prefix);
  return logged;
}

Result<std::span<const std::byte>> EntryUnpacker::Unpack(std::span<const std::byte> logged) {
  if (logged.size() < kEntryHeaderBytes || logged.size() > buffer_.size()) {
    return Damaged(fmt::format("it has {} bytes, but an entry has {} to {}", logged.size(),
                               kEntryHeaderBytes, buffer_.size()));
  }
  Prefix prefix;
  std::memcpy(&prefix, logged.data(), sizeof(prefix));
  if (prefix.mark != kMark || prefix.kind == Kind::kPacked) {
    const auto entry =
        prefix.mark == kMark ? UnpackRest(logged.subspan(sizeof(prefix)), prefix.word) : logged;
    return HasAllCommands(entry) ? Result<std::span<const std::byte>>(entry)
                                 : Damaged("its commands do not match the count in its header");
  }
  prefix.kind = static_cast<Kind>(std::to_underlying(prefix.kind) & ~kHasCheckedTime);
  if (prefix.kind > Kind::kCheckedPlain) {
    return Error(StatusCode::kUnimplemented,
                 fmt::format("its format {} is unknown: a newer program wrote it",
                             static_cast<int>(prefix.kind)));
  }
  if (const std::uint32_t checksum = ChecksumOf(logged); checksum != prefix.word) {
    return Damaged(
        fmt::format("its checksum is {:08x}, but {:08x} was stored", checksum, prefix.word));
  }
  if (prefix.kind == Kind::kCheckedPlain) {
    return RestoreHeader(logged, prefix.schema_version);
  }
  std::uint32_t entry_bytes = 0;
  std::memcpy(&entry_bytes, &logged[sizeof(prefix)], sizeof(entry_bytes));
  const auto entry = UnpackRest(logged.subspan(kCheckedPrefixBytes), entry_bytes);
  return entry.empty() ? Damaged("its commands cannot be unpacked")
                       : Result<std::span<const std::byte>>(entry);
}

Result<std::span<const std::byte>> EntryUnpacker::Unpack(std::span<const std::byte> logged,
                                                         std::int64_t time_ns) {
  auto entry = Unpack(logged);
  if (entry && CheckedTime(time_ns) != time_ns && HasChecksum(logged) &&
      (logged[offsetof(Prefix, kind)] & std::byte{kHasCheckedTime}) != std::byte{}) {
    return Damaged(fmt::format("its time {} has a wrong check byte", time_ns));
  }
  return entry;
}

std::span<const std::byte> EntryUnpacker::UnpackRest(std::span<const std::byte> packed,
                                                     std::size_t entry_bytes) {
  if (entry_bytes < kEntryHeaderBytes || entry_bytes > buffer_.size() ||
      packed.size() < kEntryHeaderBytes) {
    return {};
  }
  const auto entry = std::span(buffer_).first(entry_bytes);
  std::ranges::copy(packed.first(kEntryHeaderBytes), entry.begin());
  return UnpackRecords(packed.subspan(kEntryHeaderBytes), kCommandPrefixBytes,
                       entry.subspan(kEntryHeaderBytes))
             ? entry
             : std::span<const std::byte>();
}

std::span<const std::byte> EntryUnpacker::RestoreHeader(std::span<const std::byte> logged,
                                                        std::uint8_t schema_version) {
  const MessageHeaderView header = {.block_length = sbe::EntryHeader::sbeBlockLength(),
                                    .template_id = sbe::EntryHeader::sbeTemplateId(),
                                    .schema_id = sbe::EntryHeader::sbeSchemaId(),
                                    .version = schema_version};
  const auto entry = std::span(buffer_).first(logged.size());
  std::memcpy(entry.data(), &header, sizeof(header));
  std::ranges::copy(logged.subspan(sizeof(header)), entry.subspan(sizeof(header)).begin());
  return entry;
}

}  // namespace lockstep
