// Stops the replay of an operator's request on another route, if its signature covers no route.
//
// Shape: remembers the first route of each signature until its timestamp must have expired.
// Threads: any.
#pragma once

#include <atomic>
#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>

#include "base/strong_id.h"

namespace lockstep {

class SignedRoutes {
 public:
  struct Use {
    std::string_view route;  // empty: the trading API, whose routes share signatures, as on Binance
    // A read without parameters. Two of them, signed in one millisecond, have the same bytes.
    bool is_plain_read = false;
  };

  // Whether requests to the operators' routes must name their route.
  void SetRequired(bool is_required) { is_required_ = is_required; }
  [[nodiscard]] bool is_required() const { return is_required_; }

  // Returns false if `signature` has been used on another route.
  [[nodiscard]] bool Bind(const RequestId& signature, const Use& use, std::int64_t wall_ns);

 private:
  using Key = std::pair<std::uint64_t, std::uint64_t>;
  struct FirstUse {
    std::string route;
    bool is_plain_read;
  };

  std::atomic<bool> is_required_{false};
  std::mutex mutex_;  // guards the following members
  std::map<Key, FirstUse> uses_;
  std::deque<std::pair<std::int64_t, Key>> arrivals_;  // oldest first
};

}  // namespace lockstep
