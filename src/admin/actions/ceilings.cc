#include "admin/actions/ceilings.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "base/power_of_ten.h"
#include "protocol/candle.h"
#include "protocol/contracts.h"
#include "protocol/decimal.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// The engine's margin check bounds a position together with its open orders.
constexpr ScaledAmount kContractNotionalCeiling = {PowerOfTen(18), kContractScale};

}  // namespace

double ScaledAmount::Estimate() const {
  return static_cast<double>(units) / static_cast<double>(PowerOfTen(scale));
}

std::string ScaledAmount::Text() const { return GroupedDecimal(DecimalText(units, scale)); }

std::string GroupedDecimal(std::string_view text) {
  std::string grouped(text);
  if (text.find_first_not_of("0123456789.") != std::string_view::npos) {
    return grouped;
  }
  const std::size_t point = std::min(text.find('.'), text.size());
  if (point < text.size()) {
    const std::size_t last = text.find_last_not_of('0');
    grouped.resize(last == point ? point : last + 1);
  }
  for (std::size_t digits = point; digits > 3; digits -= 3) {
    grouped.insert(digits - 3, 1, ',');
  }
  return grouped;
}

ScaledAmount AssetCeiling(int scale) { return {limits::kMaxAmount, scale}; }

SymbolCeilings CeilingsOf(const SymbolScales& scales, bool is_contract) {
  const int spare_decimals = scales.quote - scales.price - scales.quantity;
  // One lot must have a valid notional, and a contract's mark price has kContractScale decimals.
  const int price_divisor = is_contract ? kContractScale - scales.price : spare_decimals;
  const int quantity_divisor = is_contract ? 0 : scales.base - scales.quantity;
  return {.min_tick_size = {1, scales.price},
          .min_step_size = {1, scales.quantity},
          .max_price = {limits::kMaxAmount / PowerOfTen(std::max(price_divisor, 0)), scales.price},
          .max_quantity = {limits::kMaxAmount / PowerOfTen(quantity_divisor), scales.quantity},
          .max_notional = is_contract ? kContractNotionalCeiling : AssetCeiling(scales.quote),
          .max_volume = {kMaxVolume, scales.quantity},
          .rounds = spare_decimals < 0};
}

int MaxPriceScale(std::uint32_t rules, int quote_scale, int quantity_scale) {
  const int max_scale = rules >= kRulesOfFineTicks ? limits::kMaxPriceScale : limits::kMaxScale;
  return std::min(max_scale, quote_scale + max_scale - quantity_scale);
}

}  // namespace lockstep
