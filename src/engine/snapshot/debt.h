// Money that a fund or a fee account has paid without having it.
#pragma once

#include <cstdint>
#include <string_view>

namespace lockstep {

// Lifetime: the names are valid until the engine applies another entry.
struct Debt {
  enum class Debtor : std::uint8_t { kSpotFees, kFuturesFees, kFund };

  Debtor debtor;
  std::string_view contract;  // of a fund
  std::string_view asset;
  int scale;            // of the asset
  std::int64_t amount;  // above 0, in the asset's smallest unit
  bool is_new;          // it has grown under rules 8
};

}  // namespace lockstep
