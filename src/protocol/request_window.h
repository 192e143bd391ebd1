// Tracks the outstanding sequence numbers in one series of sequenced requests
// (docs/trade/protocol.md, "Exactly once").
//
// The engine remembers the last 128 numbers of a series, so a request can be retried only until a
// number 128 higher is used. The client and the gateway use this class to stay within that window.
#pragma once

#include <cstdint>

#include "base/int128.h"

namespace lockstep {

// CommandHeader flag: the high half of the request id identifies a series, and the low half is the
// sequence number within it.
inline constexpr std::uint16_t kCommandIsSequenced = 1;
// CommandHeader flag from client to gateway: this is the client's first message since it was
// redirected or chose this node. A client announces its use of the flag with countsRequests = 2 in
// Logon. After rejecting a sequenced request, the gateway accepts no more until it sees this flag,
// because a later request would execute out of order.
inline constexpr std::uint16_t kCommandResumes = 4;
inline constexpr std::uint8_t kSequencedWithResume = 2;

class RequestWindow {
 public:
  static constexpr std::uint64_t kNumbers = 128;

  [[nodiscard]] std::uint64_t highest() const { return highest_; }
  // Whether `number` can be used without pushing an outstanding request out of the window.
  [[nodiscard]] bool Allows(std::uint64_t number) const {
    if (number <= highest_ || open_ == 0) {
      return true;
    }
    const std::uint64_t distance = number - highest_;
    return distance < kNumbers && open_ >> (kNumbers - distance) == 0;
  }
  // Marks `number` as outstanding. Requires Allows(number).
  void Open(std::uint64_t number) {
    if (number > highest_) {
      const std::uint64_t distance = number - highest_;
      open_ = distance < kNumbers ? open_ << distance : 0;
      highest_ = number;
    }
    open_ |= BitOf(number);
  }
  // Call when the response for `number` has arrived.
  void Close(std::uint64_t number) { open_ &= ~BitOf(number); }
  // Whether no request is outstanding.
  [[nodiscard]] bool IsClosed() const { return open_ == 0; }

 private:
  [[nodiscard]] UInt128 BitOf(std::uint64_t number) const {
    const std::uint64_t behind = highest_ - number;
    return number <= highest_ && behind < kNumbers ? UInt128{1} << behind : UInt128{0};
  }

  std::uint64_t highest_ = 0;
  UInt128 open_ = 0;  // bit i: highest_ - i is outstanding
};

}  // namespace lockstep
