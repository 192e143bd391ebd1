// The terms with which a market opens.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep::setup {

inline constexpr int kNewAssetScale = 8;

struct MarketTerms {
  std::string base;
  std::string quote;
  std::uint64_t price_scale = 0;
  std::uint64_t quantity_scale = 0;
  std::string min_notional = "0";
  std::string maker_fee = "0";
  std::string taker_fee = "0";

  [[nodiscard]] std::string Symbol() const { return base + quote; }
  friend bool operator==(const MarketTerms&, const MarketTerms&) = default;
};

// Assets cannot be removed, so call this before creating any. kInvalidArgument.
[[nodiscard]] Status CheckTerms(const MarketTerms& terms);

}  // namespace lockstep::setup
