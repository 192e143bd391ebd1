// The limits that 64-bit amounts set for an asset or a symbol, once its scales are chosen.
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

// A number in units of 10^-scale.
struct ScaledAmount {
  std::int64_t units = 0;
  int scale = 0;

  [[nodiscard]] double Estimate() const;
  // Without trailing zeros, and with thousands separators.
  [[nodiscard]] std::string Text() const;
};

// Turns "1234.50" into "1,234.5". Returns anything but digits and a point unchanged.
[[nodiscard]] std::string GroupedDecimal(std::string_view text);

// The most that all accounts of a cluster, the operator's included, can hold together.
[[nodiscard]] ScaledAmount AssetCeiling(int scale);

struct SymbolScales {
  int base = 0;
  int quote = 0;
  int price = 0;
  int quantity = 0;
};

// No filter can be finer or wider than these.
struct SymbolCeilings {
  ScaledAmount min_tick_size;
  ScaledAmount min_step_size;
  ScaledAmount max_price;
  ScaledAmount max_quantity;  // of one order
  ScaledAmount max_notional;  // of one order
  ScaledAmount max_volume;    // of one candle or ticker; a higher volume shows as this value
  bool rounds = false;        // a fill's notional can have more decimals than the quote asset
};

// Requires scales that the engine accepts.
[[nodiscard]] SymbolCeilings CeilingsOf(const SymbolScales& scales, bool is_contract);

// The largest price scale that the engine accepts for a spot symbol under `rules`.
[[nodiscard]] int MaxPriceScale(std::uint32_t rules, int quote_scale, int quantity_scale);

}  // namespace lockstep
