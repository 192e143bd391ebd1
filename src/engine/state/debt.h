// The negative balance of an insurance fund or a fee account.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

namespace lockstep {

// Lifetime: the names are valid until the engine applies another entry.
struct Debt {
  enum class Debtor : std::uint8_t { kSpotFees, kFuturesFees, kFund };

  Debtor debtor;
  std::string_view contract;  // set for an insurance fund
  std::string_view asset;
  int scale;            // of the asset
  std::int64_t amount;  // positive, in the asset's smallest unit
  bool is_new;          // the debt has grown under rules 8
};

inline std::string_view Unpadded(const char (&name)[16]) {
  return {name, std::ranges::find(name, '\0')};
}

}  // namespace lockstep
