// The numbers of one series of counted requests that have no answer yet (docs/protocol.md, "Exactly
// once").
//
// The engine remembers the last 128 numbers of a series. So a request can only be repeated until a
// number 128 above it is used. The client and the gateway both use this class to prevent that.
#pragma once

#include <cstdint>

#include "base/int128.h"

namespace lockstep {

// Flag of CommandHeader: the low half of the request id counts the requests of the series that the
// high half names.
inline constexpr std::uint16_t kCommandIsSequenced = 1;
// Flag of CommandHeader from a client to a gateway: this is the first message since the client was
// redirected, or since it has chosen this node. Logon's countsRequests = 2 says that the client does
// this. Until such a message comes, the gateway takes no counted request after one that it has
// refused, because the later one would be executed first.
inline constexpr std::uint16_t kCommandBeginsAgain = 4;
inline constexpr std::uint8_t kCountsAndBeginsAgain = 2;

class RequestWindow {
 public:
  static constexpr std::uint64_t kNumbers = 128;

  [[nodiscard]] std::uint64_t highest() const { return highest_; }
  // Whether no number has lost its answer by this one: the number may be used.
  [[nodiscard]] bool Allows(std::uint64_t number) const {
    if (number <= highest_ || open_ == 0) {
      return true;
    }
    const std::uint64_t numbers = number - highest_;
    return numbers < kNumbers && open_ >> (kNumbers - numbers) == 0;
  }
  // The number is used. Requires Allows(number).
  void Open(std::uint64_t number) {
    if (number > highest_) {
      const std::uint64_t numbers = number - highest_;
      open_ = numbers < kNumbers ? open_ << numbers : 0;
      highest_ = number;
    }
    open_ |= BitOf(number);
  }
  // It has its answer.
  void Close(std::uint64_t number) { open_ &= ~BitOf(number); }
  // Whether all numbers have an answer.
  [[nodiscard]] bool IsClosed() const { return open_ == 0; }

 private:
  [[nodiscard]] UInt128 BitOf(std::uint64_t number) const {
    const std::uint64_t behind = highest_ - number;
    return number <= highest_ && behind < kNumbers ? UInt128{1} << behind : UInt128{0};
  }

  std::uint64_t highest_ = 0;
  UInt128 open_ = 0;  // bit i: highest_ - i has no answer
};

}  // namespace lockstep
