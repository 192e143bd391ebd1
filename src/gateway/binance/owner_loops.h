// Assigns each account to an owner loop: the trading loop that holds the account's commands in
// flight, cached responses and order counts.
//
// A request is parsed, authorized and responded to on the loop of its connection. If that is not
// the owner loop, ApiCore::Run forwards the request there in between. Queries and user data streams
// need no owner loop, because each loop queries the engine and reads all events itself.
//
// Lifetime: outlives all work on the loops.
// Threads: call Add before the loops start, and Of from any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/strong_id.h"

namespace lockstep {

class ApiCore;
class IoThread;

class OwnerLoops {
 public:
  struct Owner {
    IoThread* loop;
    ApiCore* core;
  };

  // Call once for each trading loop.
  void Add(const Owner& owner) { owners_.push_back(owner); }
  [[nodiscard]] bool empty() const { return owners_.empty(); }

  [[nodiscard]] const Owner& Of(AccountId account) const {
    // Account ids may have a regular stride. Fibonacci hashing still spreads them evenly.
    constexpr std::uint64_t kGoldenRatio = 0x9e37'79b9'7f4a'7c15;
    const std::uint64_t hash = (account.value() * kGoldenRatio) >> 32U;
    return owners_[(hash * owners_.size()) >> 32U];
  }

 private:
  std::vector<Owner> owners_;
};

}  // namespace lockstep
