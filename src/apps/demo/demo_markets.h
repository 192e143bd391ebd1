// The markets of the demo. All are quoted in USDT.
#pragma once

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "base/power_of_ten.h"
#include "protocol/contracts.h"

namespace lockstep {

struct DemoMarket {
  std::string_view name;
  std::string_view base;
  std::uint8_t price_scale;
  std::uint8_t quantity_scale;
  double price;              // where the generated past ends
  double daily_volatility;   // as a fraction of the price
  double orders_per_second;  // taker orders, at normal activity
  double order_notional;     // the mean of a taker order, in USDT

  [[nodiscard]] constexpr bool is_contract() const { return IsContractName(name); }
  [[nodiscard]] double Ticks(double usdt) const {
    return usdt * static_cast<double>(PowerOfTen(price_scale));
  }
  [[nodiscard]] double Price(std::int64_t ticks) const {
    return static_cast<double>(ticks) / static_cast<double>(PowerOfTen(price_scale));
  }
  [[nodiscard]] double Quantity(std::int64_t lots) const {
    return static_cast<double>(lots) / static_cast<double>(PowerOfTen(quantity_scale));
  }
  // The lots that are worth `notional`, and always enough to pass the minimum notional of 5 USDT.
  [[nodiscard]] std::int64_t Lots(double notional, double at_price) const {
    return std::llround(std::ceil(std::max(notional, 6.0) / at_price / Quantity(1)));
  }
};

// The first two are the symbols of `--dev`, in the order of their ids and with the same scales.
inline constexpr std::array<DemoMarket, 6> kDemoMarkets = {{
    {"BTCUSDT", "BTC", 2, 5, 60'000, 0.020, 2.0, 400},
    {"ETHUSDT", "ETH", 2, 4, 3'140, 0.026, 1.2, 320},
    {"BTCUSDT.P", "BTC", 2, 3, 60'000, 0.020, 1.6, 800},
    {"SOLUSDT", "SOL", 2, 3, 147, 0.036, 0.8, 240},
    {"XRPUSDT", "XRP", 4, 1, 1.38, 0.031, 0.6, 180},
    {"DOGEUSDT", "DOGE", 5, 0, 0.163, 0.042, 0.5, 140},
}};
// The spot market that the perpetual follows, and the perpetual, as indexes into kDemoMarkets.
inline constexpr std::size_t kDemoUnderlying = 0;
inline constexpr std::size_t kDemoPerpetual = 2;

// Every asset of the demo has eight decimals.
inline constexpr std::uint8_t kDemoAssetScale = 8;
[[nodiscard]] inline std::int64_t DemoAmount(double whole_units) {
  return std::llround(whole_units) * PowerOfTen(kDemoAssetScale);
}

}  // namespace lockstep
