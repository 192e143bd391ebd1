// The layout of a log entry: an SBE EntryHeader message, then each command as a uint32 length and
// an SBE message (with its message header). Zero padding aligns the next length to 4 bytes.
//
// Header-only and allocation-free, because the engine reads entries with it.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>

#include "base/assert.h"
#include "lockstep_sbe/EntryHeader.h"
#include "lockstep_sbe/MessageHeader.h"

namespace lockstep {

inline constexpr std::size_t kMessageHeaderBytes = 8;
inline constexpr std::size_t kEntryHeaderBytes =
    kMessageHeaderBytes + sbe::EntryHeader::sbeBlockLength();
inline constexpr std::size_t kCommandPrefixBytes = 4;

static_assert(kEntryHeaderBytes == 32);

// The four header fields at the start of every SBE message.
struct MessageHeaderView {
  std::uint16_t block_length;
  std::uint16_t template_id;
  std::uint16_t schema_id;
  std::uint16_t version;
};
static_assert(sizeof(MessageHeaderView) == kMessageHeaderBytes);

// Requires message.size() >= kMessageHeaderBytes.
inline MessageHeaderView ReadMessageHeader(std::span<const std::byte> message) {
  MessageHeaderView header{};
  std::memcpy(&header, message.data(), sizeof(header));
  return header;
}

// The generated codecs take char*, while Lockstep uses std::byte.
inline char* SbeBuffer(std::byte* bytes) { return reinterpret_cast<char*>(bytes); }
// The codecs use one class for reading and writing; a reader never writes through this pointer.
inline char* SbeBuffer(const std::byte* bytes) {
  return const_cast<char*>(reinterpret_cast<const char*>(bytes));
}

// Returns a decoder for a message whose shape has already been checked (protocol/shape.h).
template <class Codec>
Codec Decode(std::span<const std::byte> message) {
  const MessageHeaderView header = ReadMessageHeader(message);
  Codec codec;
  codec.wrapForDecode(SbeBuffer(message.data()), kMessageHeaderBytes, header.block_length,
                      header.version, message.size());
  return codec;
}

// Writes the message header and returns a codec for the block after it. When all data fields have
// been written, the message is kMessageHeaderBytes + codec.encodedLength() bytes long.
template <class Codec>
Codec Encode(std::byte* buffer, std::size_t capacity) {
  Codec codec;
  codec.wrapAndApplyHeader(SbeBuffer(buffer), 0, capacity);
  return codec;
}

// Builds one entry in the caller's buffer of `capacity` bytes.
class EntryBuilder {
 public:
  EntryBuilder(std::byte* buffer, std::size_t capacity) : buffer_(buffer), capacity_(capacity) {
    LOCKSTEP_ASSERT(capacity >= kEntryHeaderBytes);
  }

  void Begin(std::uint16_t origin_node, std::uint64_t boot_id, std::uint64_t batch_sequence,
             std::uint64_t ingress_epoch = 0) {
    auto header = Encode<sbe::EntryHeader>(buffer_, capacity_);
    header.bootId(boot_id).batchSequence(batch_sequence).commandCount(0).originNode(origin_node);
    header.reserved(static_cast<std::uint16_t>(ingress_epoch));
    size_ = kEntryHeaderBytes;
    count_ = 0;
  }

  // Returns false and leaves the entry unchanged if the command does not fit.
  [[nodiscard]] bool Add(std::span<const std::byte> command) {
    const std::size_t bytes = (kCommandPrefixBytes + command.size() + 3) & ~std::size_t{3};
    if (bytes > capacity_ - size_) {
      return false;
    }
    const auto length = static_cast<std::uint32_t>(command.size());
    std::memcpy(buffer_ + size_, &length, sizeof(length));
    std::memcpy(buffer_ + size_ + kCommandPrefixBytes, command.data(), command.size());
    std::memset(buffer_ + size_ + kCommandPrefixBytes + command.size(), 0,
                bytes - kCommandPrefixBytes - command.size());
    size_ += bytes;
    ++count_;
    return true;
  }

  // Returns the finished entry.
  std::span<const std::byte> Finish() {
    sbe::EntryHeader header(SbeBuffer(buffer_), kMessageHeaderBytes, capacity_,
                            sbe::EntryHeader::sbeBlockLength(),
                            sbe::EntryHeader::sbeSchemaVersion());
    header.commandCount(count_);
    return {buffer_, size_};
  }

  [[nodiscard]] std::uint32_t count() const { return count_; }
  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  std::byte* buffer_;
  std::size_t capacity_;
  std::size_t size_ = 0;
  std::uint32_t count_ = 0;
};

// Reads the commands of one entry.
class EntryReader {
 public:
  explicit EntryReader(std::span<const std::byte> entry) : entry_(entry) {}

  // False if the bytes are too short or have another template; call no other method in that case.
  [[nodiscard]] bool IsEntry() const {
    return entry_.size() >= kEntryHeaderBytes &&
           ReadMessageHeader(entry_).template_id == sbe::EntryHeader::sbeTemplateId();
  }
  [[nodiscard]] sbe::EntryHeader Header() const { return Decode<sbe::EntryHeader>(entry_); }

  // Returns the next command with its message header, or an empty span at the end or if a length
  // overruns the entry.
  std::span<const std::byte> Next() {
    if (entry_.size() - at_ < kCommandPrefixBytes) {
      return {};
    }
    std::uint32_t length = 0;
    std::memcpy(&length, entry_.data() + at_, sizeof(length));
    if (length == 0 || length > entry_.size() - at_ - kCommandPrefixBytes) {
      return {};
    }
    const auto command = entry_.subspan(at_ + kCommandPrefixBytes, length);
    const std::size_t bytes = (kCommandPrefixBytes + length + 3) & ~std::size_t{3};
    at_ = bytes < entry_.size() - at_ ? at_ + bytes : entry_.size();
    return command;
  }

 private:
  std::span<const std::byte> entry_;
  std::size_t at_ = kEntryHeaderBytes;
};

// The halting entry has no commands, and a batch sequence that no sequencer reaches. The log never
// stores it: readers substitute it for an entry whose timed work crashes
// (docs/reference/matching.md §24).
inline constexpr std::uint64_t kHaltingBatch = UINT64_MAX;

[[nodiscard]] inline std::span<const std::byte> HaltingEntry() {
  static const auto halting = [] {
    std::array<std::byte, kEntryHeaderBytes> bytes{};
    EntryBuilder(bytes.data(), bytes.size()).Begin(0, 0, kHaltingBatch);
    return bytes;
  }();
  return halting;
}

// Requires EntryReader::IsEntry.
[[nodiscard]] inline bool IsHaltingEntry(std::span<const std::byte> entry) {
  return entry.size() == kEntryHeaderBytes &&
         EntryReader(entry).Header().batchSequence() == kHaltingBatch;
}

}  // namespace lockstep
