// The checks of a new order, in the order of docs/matching.md §4.
#include <algorithm>
#include <span>

#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {
namespace {

bool IsClientIdCharacter(char c) {
  return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' ||
         c == '_' || c == '.' || c == ':' || c == '/';
}

bool IsTimeInForceOf(std::uint8_t type, std::uint8_t time_in_force) {
  switch (type) {
    case kLimit:
      return time_in_force >= kGoodTillCancel && time_in_force <= kFillOrKill;
    case kMarket:
      return time_in_force == kImmediateOrCancel;
    default:
      return time_in_force == kGoodTillCancel;
  }
}

// Whether exactly those amounts are given that the order's type needs.
bool HasAmountsOf(const OrderRequest& request) {
  if (std::max(request.quantity_lots, request.quote_quantity) > limits::kMaxAmount) {
    return false;
  }
  if (request.type == kMarket) {
    return (request.quantity_lots > 0 && request.quote_quantity == 0) ||
           (request.quantity_lots == 0 && request.quote_quantity > 0);
  }
  return request.quantity_lots > 0 && request.quote_quantity == 0;
}

constexpr auto kTrading = static_cast<std::uint8_t>(1);
constexpr auto kPostOnly = static_cast<std::uint8_t>(2);

}  // namespace

bool MatchingEngine::Impl::IsValidClientId(std::string_view client_id) {
  return client_id.size() <= limits::kMaxClientOrderIdBytes &&
         std::all_of(client_id.begin(), client_id.end(), IsClientIdCharacter);
}

RejectReason MatchingEngine::Impl::CheckAmendedQuantity(const Symbol& symbol, std::int64_t price,
                                                        std::int64_t quantity) {
  const Filters& filters = symbol.record.filters;
  if (quantity < filters.min_quantity_lots) {
    return RejectReason::QUANTITY_TOO_SMALL;
  }
  if (filters.lot_multiple > 1 && quantity % filters.lot_multiple != 0) {
    return RejectReason::QUANTITY_NOT_ON_LOT;
  }
  return symbol.FloorNotional128(price, quantity) < filters.min_notional
             ? RejectReason::NOTIONAL_TOO_SMALL
             : RejectReason::NONE;
}

// Checks 4 to 21.
RejectReason MatchingEngine::Impl::CheckForm(const Symbol& symbol,
                                             const OrderRequest& request) const {
  const std::uint8_t status = symbol.record.status;
  if (!symbol.IsOpenForOrders()) {
    return RejectReason::MARKET_CLOSED;
  }
  if (request.side != kBuy && request.side != kSell) {
    return RejectReason::INVALID_SIDE;
  }
  if (request.type < kLimit || request.type > kLimitMaker) {
    return RejectReason::INVALID_ORDER_TYPE;
  }
  if (!IsTimeInForceOf(request.type, request.time_in_force)) {
    return RejectReason::INVALID_TIME_IN_FORCE;
  }
  if (!IsSelfTradeMode(request.self_trade_prevention)) {
    return RejectReason::INVALID_SELF_TRADE_PREVENTION;
  }
  if (status != kTrading) [[unlikely]] {
    if (status == kPostOnly && request.type != kLimitMaker) {
      return RejectReason::POST_ONLY_MARKET;
    }
    if (symbol.IsCollecting() && request.time_in_force != kGoodTillCancel) {
      return RejectReason::NOT_IN_THIS_PHASE;
    }
  }
  if (!IsValidClientId(request.client_id)) {
    return RejectReason::INVALID_CLIENT_ORDER_ID;
  }
  const bool has_price = request.type != kMarket;
  if (has_price ? request.price_ticks <= 0 : request.price_ticks != 0) {
    return RejectReason::INVALID_PRICE;
  }
  if (!HasAmountsOf(request)) {
    return RejectReason::INVALID_QUANTITY;
  }
  if (has_price && symbol.IsWithinBounds(request.price_ticks, request.quantity_lots)) [[likely]] {
    return CheckBand(symbol, request.side, request.price_ticks);
  }
  RejectReason reason = RejectReason::NONE;
  if (has_price) {
    reason = CheckPriceFilters(symbol, request.price_ticks);
  }
  if (reason == RejectReason::NONE && request.quantity_lots > 0) {
    reason = CheckQuantityFilters(symbol, request.quantity_lots);
  }
  if (reason != RejectReason::NONE) {
    return reason;
  }
  if (has_price) {
    reason = CheckNotional(symbol, request.side, request.price_ticks, request.quantity_lots);
    return reason != RejectReason::NONE ? reason
                                        : CheckBand(symbol, request.side, request.price_ticks);
  }
  if (request.quote_quantity > 0) {
    reason = CheckMinimumNotional(symbol, request.quote_quantity);
    return reason != RejectReason::NONE ? reason : CheckBudgetLots(symbol, request);
  }
  if (symbol.record.last_price_ticks > 0) {
    return CheckMinimumNotional(
        symbol, symbol.FloorNotional128(symbol.record.last_price_ticks, request.quantity_lots));
  }
  return RejectReason::NONE;
}

// Since rules 8, the largest quantity also limits an order that names its budget instead.
RejectReason MatchingEngine::Impl::CheckBudgetLots(const Symbol& symbol,
                                                   const OrderRequest& request) const {
  const std::int64_t max_lots = symbol.record.filters.max_quantity_lots;
  return rules_ >= kRulesOfSolvency && max_lots > 0 &&
                 Probe(account_, symbol, request).lots > max_lots
             ? RejectReason::QUANTITY_TOO_LARGE
             : RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckReplacementFilters(const Symbol& symbol, const Order& order,
                                                           const Replacement& replacement) {
  const std::int64_t price = replacement.price_ticks;
  const std::int64_t quantity = replacement.quantity_lots;
  const bool price_changes = price != order.price_ticks;
  RejectReason reason = RejectReason::NONE;
  if (!symbol.IsWithinBounds(price, quantity)) [[unlikely]] {
    if (price_changes) {
      reason = CheckPriceFilters(symbol, price);
    }
    if (reason == RejectReason::NONE && quantity != replacement.old_quantity_lots) {
      reason = CheckQuantityFilters(symbol, quantity);
    }
    if (reason == RejectReason::NONE) {
      reason = CheckNotional(symbol, order.side, price, quantity);
    }
  }
  return reason == RejectReason::NONE && price_changes ? CheckBand(symbol, order.side, price)
                                                       : reason;
}

RejectReason MatchingEngine::Impl::CheckPriceFilters(const Symbol& symbol, std::int64_t price) {
  const Filters& filters = symbol.record.filters;
  if (price < filters.min_price_ticks) {
    return RejectReason::PRICE_TOO_LOW;
  }
  if (filters.max_price_ticks > 0 && price > filters.max_price_ticks) {
    return RejectReason::PRICE_TOO_HIGH;
  }
  if (filters.tick_multiple > 1 && price % filters.tick_multiple != 0) {
    return RejectReason::PRICE_NOT_ON_TICK;
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckQuantityFilters(const Symbol& symbol,
                                                        std::int64_t quantity) {
  const Filters& filters = symbol.record.filters;
  if (quantity < filters.min_quantity_lots) {
    return RejectReason::QUANTITY_TOO_SMALL;
  }
  if (filters.max_quantity_lots > 0 && quantity > filters.max_quantity_lots) {
    return RejectReason::QUANTITY_TOO_LARGE;
  }
  if (filters.lot_multiple > 1 && quantity % filters.lot_multiple != 0) {
    return RejectReason::QUANTITY_NOT_ON_LOT;
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckMinimumNotional(const Symbol& symbol, Int128 notional) {
  const Filters& filters = symbol.record.filters;
  if (notional < filters.min_notional) {
    return RejectReason::NOTIONAL_TOO_SMALL;
  }
  if (filters.max_notional > 0 && notional > filters.max_notional) {
    return RejectReason::NOTIONAL_TOO_LARGE;
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckNotional(const Symbol& symbol, std::uint8_t side,
                                                 std::int64_t price, std::int64_t quantity) {
  std::int64_t exact = 0;
  std::int64_t base_units = 0;
  if (symbol.ExactNotional(price, quantity, exact) &&
      !__builtin_mul_overflow(symbol.base_units_per_lot, quantity, &base_units)) {
    const Filters& filters = symbol.record.filters;
    if (exact < filters.min_notional) {
      return RejectReason::NOTIONAL_TOO_SMALL;
    }
    const bool too_large = (filters.max_notional > 0 && exact > filters.max_notional) ||
                           (base_units > limits::kMaxAmount && side == kSell);
    return too_large ? RejectReason::NOTIONAL_TOO_LARGE : RejectReason::NONE;
  }
  const Int128 notional = symbol.FloorNotional128(price, quantity);
  const RejectReason reason = CheckMinimumNotional(symbol, notional);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  if (notional > limits::kMaxAmount) {
    return RejectReason::NOTIONAL_TOO_LARGE;
  }
  // If nothing is rounded, a buy locks and pays exactly the notional.
  const bool fits = symbol.IsExact() && side == kBuy
                        ? true
                        : symbol.CeilNotional128(price, quantity) <= limits::kMaxAmount &&
                              symbol.Lock128(side, price, quantity) <= limits::kMaxAmount;
  return fits ? RejectReason::NONE : RejectReason::NOTIONAL_TOO_LARGE;
}

RejectReason MatchingEngine::Impl::CheckBand(const Symbol& symbol, std::uint8_t side,
                                             std::int64_t price) {
  if (!symbol.has_band) {
    return RejectReason::NONE;
  }
  const Filters& filters = symbol.record.filters;
  const std::uint32_t up = side == kBuy ? filters.bid_up_ppm : filters.ask_up_ppm;
  const std::uint32_t down = side == kBuy ? filters.bid_down_ppm : filters.ask_down_ppm;
  const Int128 last = symbol.record.last_price_ticks;
  if (last == 0 || (up | down) == 0) {
    return RejectReason::NONE;
  }
  const Int128 scaled = static_cast<Int128>(price) * limits::kPpm;
  if ((up != 0 && scaled > last * up) || (down != 0 && scaled < last * down)) {
    return RejectReason::PRICE_OUTSIDE_BAND;
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CheckPlacement(std::uint32_t account, std::uint32_t symbol_slot,
                                                  std::uint32_t account_symbol,
                                                  const OrderRequest& request) const {
  const Symbol& symbol = symbols_[symbol_slot];
  const Filters& filters = symbol.record.filters;
  if (symbol.has_limits) [[unlikely]] {
    const RejectReason reason =
        CheckLimits(account, symbol, open_counts_[account_symbol], std::span(&request, 1));
    if (reason != RejectReason::NONE) {
      return reason;
    }
  }
  if (account_symbol != 0) {
    if (request.MayRest() && filters.max_open_orders != 0 &&
        account_symbols_[account_symbol].open_count >= filters.max_open_orders) {
      return RejectReason::TOO_MANY_OPEN_ORDERS;
    }
    if (!request.client_id.empty() && FindOrderByClientId(account_symbol, request.client_id) != 0) {
      return RejectReason::DUPLICATE_CLIENT_ORDER_ID;
    }
  }
  if (request.type == kLimitMaker && symbol.Crosses(request.side, request.price_ticks)) {
    return RejectReason::WOULD_TAKE_LIQUIDITY;
  }
  const RejectReason reason = CheckFunds(account, symbol, request);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  const SymbolRecord& record = symbol.record;
  const auto needs_place = [&] {
    return request.MayRest() || !symbol.is_contract || !safeguards().Has(Safeguard::kFreePlace);
  };
  if ((book_.orders.in_use() >= SizeOf(Pool::kOrders) && needs_place()) ||
      (account_symbol == 0 && account_symbols_.in_use() >= SizeOf(Pool::kAccountSymbols)) ||
      std::max({record.last_order_id, record.last_trade_id, record.last_execution_id,
                record.sequence}) >= limits::kMaxClientVisibleId - SizeOf(Pool::kOrders) * 4ULL) {
    return RejectReason::EXCHANGE_FULL;
  }
  return RejectReason::NONE;
}

Int128 MatchingEngine::Impl::FundsFor(std::uint32_t account, const Symbol& symbol,
                                      const OrderRequest& request) const {
  const bool is_buy = request.side == kBuy;
  if (request.type != kMarket) {
    return symbol.Lock128(request.side, request.price_ticks, request.quantity_lots);
  }
  if (is_buy) {
    return request.quote_quantity > 0 ? Int128{request.quote_quantity}
                                      : Probe(account, symbol, request).quote;
  }
  const std::int64_t lots =
      request.quote_quantity > 0 ? Probe(account, symbol, request).lots : request.quantity_lots;
  return static_cast<Int128>(lots) * symbol.base_units_per_lot;
}

RejectReason MatchingEngine::Impl::CheckFunds(std::uint32_t account, const Symbol& symbol,
                                              const OrderRequest& request) const {
  if (symbol.is_contract) [[unlikely]] {
    return request.HasTrigger() ? RejectReason::NONE
                                : contracts_->CheckMargin(account, symbol, request);
  }
  return ledger_.Of(account, symbol.LockedAsset(request.side)).free >=
                 FundsFor(account, symbol, request)
             ? RejectReason::NONE
             : RejectReason::INSUFFICIENT_BALANCE;
}

}  // namespace lockstep
