// The home of an account: the trading loop that decides what must be decided once for it. These are
// its repeated requests, with the commands in flight and the answers that were given, and the
// number of its orders.
//
// A request is read, authorized and answered on the loop of its connection. If that is not the
// account's home, the request visits the home in between (ApiCore::Run). Questions and private
// streams need no home: each loop has its own way to the engine and reads all events.
//
// Lifetime: outlives the loops' work.
// Threads: Add before the loops start; Of any.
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
  struct Home {
    IoThread* loop;
    ApiCore* core;
  };

  // Call once for each trading loop.
  void Add(const Home& home) { homes_.push_back(home); }

  [[nodiscard]] const Home& Of(AccountId account) const {
    // Accounts may be numbered in steps. Multiplying by the golden ratio spreads those as well.
    constexpr std::uint64_t kGoldenRatio = 0x9e37'79b9'7f4a'7c15;
    const std::uint64_t hash = (account.value() * kGoldenRatio) >> 32U;
    return homes_[(hash * homes_.size()) >> 32U];
  }

 private:
  std::vector<Home> homes_;
};

}  // namespace lockstep
