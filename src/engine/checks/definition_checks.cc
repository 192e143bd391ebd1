#include "engine/checks/definition_checks.h"

#include <algorithm>
#include <cstdint>

#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/state/account_profiles.h"
#include "engine/state/engine_state.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// A `high` of 0 means no upper bound.
bool IsValidRange(std::int64_t low, std::int64_t high) {
  return low >= 0 && high >= 0 && (high == 0 || low <= high);
}

}  // namespace

bool IsValidPaddedName(const char (&name)[16]) {
  const char* const end = std::ranges::find(name, '\0');
  return end != name && std::all_of(name, end, [](char c) { return c > ' ' && c <= '~'; }) &&
         std::all_of(end, name + sizeof(name), [](char c) { return c == 0; });
}

bool IsKnownTradingStatus(std::uint32_t rules, std::uint8_t status) {
  return status >= sbe::TradingStatus::TRADING &&
         status <=
             (rules >= kRulesOfAuctions ? sbe::TradingStatus::AUCTION : sbe::TradingStatus::CLOSED);
}

bool AreValidSymbolRules(const Filters& filters, const FeeRates& fees) {
  return IsValidRange(filters.min_price_ticks, filters.max_price_ticks) &&
         IsValidRange(filters.min_quantity_lots, filters.max_quantity_lots) &&
         IsValidRange(filters.min_notional, filters.max_notional) && filters.tick_multiple >= 0 &&
         filters.lot_multiple >= 0 && filters.price_range_ppm < limits::kPpm && AreValid(fees);
}

bool IsValidSymbol(const EngineState& state, const SymbolRecord& record) {
  const std::uint8_t base_scale = state.assets[record.base_asset].scale;
  const std::uint8_t quote_scale = state.assets[record.quote_asset].scale;
  const int max_scale =
      state.rules() >= kRulesOfFineTicks ? limits::kMaxPriceScale : limits::kMaxScale;
  return IsValidPaddedName(record.name) && record.base_asset != record.quote_asset &&
         record.quantity_scale <= base_scale && record.price_scale <= max_scale &&
         record.price_scale + record.quantity_scale <= quote_scale + max_scale &&
         IsKnownTradingStatus(state.rules(), record.status) &&
         AreValidSymbolRules(record.filters, {record.maker_fee_ppm, record.taker_fee_ppm});
}

}  // namespace lockstep
