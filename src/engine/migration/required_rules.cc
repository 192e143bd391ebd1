#include "engine/migration/required_rules.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "engine/book/records.h"
#include "protocol/rules.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

constexpr std::uint32_t RulesIf(bool is_used, std::uint32_t rules) { return is_used ? rules : 0; }

std::uint32_t RulesForFilters(const MigratedFilters& filters) {
  return RulesIf(filters.max_position != 0 || filters.max_trigger_orders != 0 ||
                     filters.max_icebergs != 0 || filters.max_order_lists != 0,
                 kRulesOfLimits);
}

std::uint32_t RulesForOrder(const MigratedOrder& order) {
  if (order.leaves_lots == 0) {
    return 0;
  }
  return std::max({RulesIf(order.type > kLimitMaker, kRulesOfTriggers),
                   RulesIf(IsMarketStop(order.type) && order.time_in_force == kImmediateOrCancel,
                           kRulesOfMarketStops),
                   RulesIf(order.trailing_delta != 0, kRulesOfTrails),
                   RulesIf(order.is_listed != 0, kRulesOfLists),
                   RulesIf(order.has_iceberg != 0, kRulesOfIcebergs),
                   RulesIf(order.stage == std::to_underlying(Stage::kDeferred), kRulesOfAuctions),
                   RulesIf(order.type == kMarket, kRulesOfMarketLegs),
                   RulesIf(order.self_trade_prevention == kTransfer, kRulesOfAccountProfiles)});
}

// The order's own part has already required kRulesOfIcebergs.
std::uint32_t RulesForModifiers(const MigratedIceberg& part) {
  return std::max(RulesIf(part.peg != 0, kRulesOfPegs),
                  RulesIf(part.strategy.IsSet(), kRulesOfLabels));
}

}  // namespace

std::uint32_t RequiredRules(std::span<const std::byte> part) {
  switch (KindOfPart(part)) {
    case SymbolPartKind::kFilters:
      return RulesForFilters(PartAs<MigratedFilters>(part));
    case SymbolPartKind::kOrder:
      return RulesForOrder(PartAs<MigratedOrder>(part));
    case SymbolPartKind::kIceberg:
      return RulesForModifiers(PartAs<MigratedIceberg>(part));
    case SymbolPartKind::kList:
      return PartAs<MigratedList>(part).working > 1 ? kRulesOfPayments : kRulesOfLists;
    case SymbolPartKind::kAuction:
      return kRulesOfAuctions;
    case SymbolPartKind::kCountdown:
      return kRulesOfOrderGuards;
    case SymbolPartKind::kSymbol:
    case SymbolPartKind::kRequest:
    case SymbolPartKind::kHistory:
      break;
  }
  return 0;
}

}  // namespace lockstep
