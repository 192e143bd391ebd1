// The next incoming sequence number, and the messages that wait behind a gap.
//
// The number runs ahead of the engine's by the steps in flight. All times are monotonic.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "base/time_units.h"

namespace lockstep::fix {

class InboundSequence {
 public:
  // Further messages are dropped; the client's resend brings them again.
  static constexpr std::size_t kMaxWaitingBytes = std::size_t{1} << 20U;
  // A resend that makes no progress for this long has lost a message, and is requested again.
  static constexpr std::int64_t kResendPatienceNs = 10 * kNsPerSecond;

  struct Waiting {
    std::string bytes;  // empty: the message was handled on arrival, and only needs counting
    std::int64_t arrived_ns = 0;
  };

  explicit InboundSequence(std::uint64_t next = 1) : next_(next) {}

  [[nodiscard]] std::uint64_t next() const { return next_; }
  // Returns the number for a message's step: `number` if it was the next one, otherwise 0.
  std::uint64_t Take(std::uint64_t number) { return number == next_ ? next_++ : 0; }
  void SkipTo(std::uint64_t next) { next_ = next; }

  // Keeps a message whose number is above next(). Returns whether a ResendRequest is due.
  [[nodiscard]] bool Hold(std::uint64_t number, std::string_view bytes, std::int64_t now_ns);
  // Returns the waiting message with the next number, or null. Valid until the next call.
  [[nodiscard]] const Waiting* Ready();

 private:
  std::uint64_t next_;
  std::map<std::uint64_t, Waiting> waiting_;
  std::size_t waiting_bytes_ = 0;
  std::uint64_t gap_end_ = 0;        // the message that caused the last ResendRequest
  std::uint64_t progress_next_ = 0;  // next_, as Hold last saw it
  std::int64_t progress_ns_ = 0;     // when Hold last saw it change, or asked for a resend
};

}  // namespace lockstep::fix
