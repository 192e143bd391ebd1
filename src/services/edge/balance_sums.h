// Balances by asset name, as an edge reads them from JSON and adds them up.
//
// Threads: pure.
#pragma once

#include <rapidjson/document.h>

#include <map>
#include <string>

#include "base/int128.h"

namespace lockstep {

// In units of 10^-8. An asset with few decimals can have more of them than 64 bits hold.
struct BalanceSum {
  Int128 free = 0;
  Int128 locked = 0;

  BalanceSum& operator+=(const BalanceSum& other) {
    free += other.free;
    locked += other.locked;
    return *this;
  }
};
using BalanceSums = std::map<std::string, BalanceSum>;

// The names of the members of one balance.
struct BalanceMembers {
  const char* asset;
  const char* free = "free";
  const char* locked = "locked";
};

// Adds an array of balances to `sums`. `rows` may be null.
void AddBalances(const rapidjson::Value* rows, const BalanceMembers& members, BalanceSums& sums);

// "1.50000000"
[[nodiscard]] std::string FormatSum(Int128 units);

}  // namespace lockstep
