// The engine's event output: a bounded buffer that the engine fills in place.
//
// Usage: call Claim(length), write exactly one SBE message, then call Commit(). Readers see events
// in commit order. The last committed event stays writable until the next Claim or the end of the
// entry, so the engine can still flag it as the last event of its command.
// Claim never fails: it waits for slow readers, so a full ring blocks the engine.
//
// Threads: engine thread only.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>

#include "base/limits.h"

namespace lockstep {

class EventSink {
 public:
  virtual ~EventSink() = default;

  // `length` in bytes, at most limits::kMaxEventBytes. The result is 8-byte aligned.
  std::byte* Claim(std::size_t length) {
    return RecordBytes(length) <= static_cast<std::size_t>(end_ - next_) ? next_ + kPrefixBytes
                                                                         : ClaimSlowly(length);
  }

  // Commits the claimed event. `length` may be less than the claimed length.
  void Commit(std::size_t length) {
    if (next_ == nullptr) [[unlikely]] {
      CommitSlowly(length);
      return;
    }
    const auto prefix = static_cast<std::uint32_t>(length);
    std::memcpy(next_, &prefix, sizeof(prefix));
    next_ += RecordBytes(length);
  }

 protected:
  // A record: the event's length as uint32, 4 reserved bytes, and the event, padded to 8 bytes.
  static constexpr std::size_t kPrefixBytes = 8;
  static constexpr std::size_t RecordBytes(std::size_t length) {
    return (kPrefixBytes + length + 7) & ~std::size_t{7};
  }

  // Called when an event does not fit in the free range. Returns the event's address: either
  // kPrefixBytes into a new free range, or in some other buffer. In the second case the free range
  // must be null, and CommitSlowly commits the event.
  virtual std::byte* ClaimSlowly(std::size_t length) = 0;
  virtual void CommitSlowly(std::size_t length) = 0;

  // The free range for upcoming records, which saves most events a virtual call. May be null.
  std::byte* next_ = nullptr;
  std::byte* end_ = nullptr;
};

// A sink for a state machine whose events have no readers.
class DiscardingSink final : public EventSink {
 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return buffer_.data(); }
  void CommitSlowly(std::size_t /*length*/) override {}

  alignas(8) std::array<std::byte, limits::kMaxEventBytes> buffer_{};
};

}  // namespace lockstep
