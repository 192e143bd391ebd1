// Orders of perpetual contracts: docs/futures-rules.md. They lock nothing in the ledger; what they need is
// margin, which perpetual/ calculates.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "base/power_of_ten.h"
#include "engine/engine_core.h"
#include "engine/perpetual/liquidation/liquidation.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {

RejectReason MatchingEngine::Impl::Contracts::ReasonOf(FuturesRefusal refusal) {
  switch (refusal) {
    case FuturesRefusal::kNone:
      return RejectReason::NONE;
    case FuturesRefusal::kWrongSide:
      return RejectReason::WRONG_HOLDING_SIDE;
    case FuturesRefusal::kInLiquidation:
      return RejectReason::IN_LIQUIDATION;
    case FuturesRefusal::kOnlyReducing:
      return RejectReason::ONLY_REDUCING;
    case FuturesRefusal::kNothingToReduce:
      return RejectReason::NOTHING_TO_REDUCE;
    case FuturesRefusal::kTooManyPositions:
      return RejectReason::TOO_MANY_HOLDINGS;
    case FuturesRefusal::kTooLarge:
      return RejectReason::HOLDING_TOO_LARGE;
    case FuturesRefusal::kNotEnoughMargin:
      return RejectReason::MARGIN_INSUFFICIENT;
    case FuturesRefusal::kMarginForLeverage:
      return RejectReason::MARGIN_FOR_LEVERAGE;
    case FuturesRefusal::kBadLeverage:
      return RejectReason::INVALID_LEVERAGE;
    case FuturesRefusal::kLowerIsolated:
      return RejectReason::LOWER_ISOLATED_LEVERAGE;
    case FuturesRefusal::kNoChange:
      return RejectReason::NOTHING_TO_CHANGE;
    case FuturesRefusal::kHasOrders:
      return RejectReason::HAS_OPEN_ORDERS;
    case FuturesRefusal::kHasPosition:
      return RejectReason::HAS_HOLDING;
    case FuturesRefusal::kNoPosition:
      return RejectReason::NO_HOLDING;
  }
  return RejectReason::INVALID_DEFINITION;
}

// ---- checks ----

RejectReason MatchingEngine::Impl::Contracts::CheckTerms(const OrderRequest& request) {
  if (request.trailing_delta != 0 || request.display_lots != 0 || request.peg != 0) {
    return RejectReason::INVALID_ORDER_TYPE;
  }
  if (request.IsBudget()) {
    return RejectReason::INVALID_QUANTITY;
  }
  if (request.self_trade_prevention == kTransfer) {
    return RejectReason::INVALID_SELF_TRADE_PREVENTION;
  }
  const HoldingSide side = request.holding_side;
  if (side > HoldingSide::kShort || (request.is_reduce_only && side != HoldingSide::kBoth)) {
    return RejectReason::WRONG_HOLDING_SIDE;
  }
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::Contracts::CheckForm(const Symbol& symbol,
                                                        const OrderRequest& request) const {
  const RejectReason reason = engine_.CheckForm(symbol, request);
  if (reason != RejectReason::NONE &&
      !(IsReducing(request) && reason == RejectReason::NOTIONAL_TOO_SMALL)) {
    return reason;
  }
  // Before the first trade, check 19 has no price for a MARKET order.
  const FuturesContract& contract = state_.Contract(engine_.symbol_);
  if (request.price_ticks == 0 && symbol.record.last_price_ticks == 0 && !IsReducing(request) &&
      engine_.rules() >= kRulesOfSolvency &&
      contract.terms.Value(request.quantity_lots, contract.mark) <
          contract.terms.smallest_notional) {
    return RejectReason::NOTIONAL_TOO_SMALL;
  }
  // The band is around the mark. An order without a price trades at the best one first.
  const LevelAt& best = symbol.BestOpposite(request.side);
  const std::int64_t price = request.price_ticks != 0 ? request.price_ticks : best.price_ticks;
  const std::int64_t mark = contract.mark / PowerOfTen(kContractScale - symbol.record.price_scale);
  if (request.price_ticks == 0) {
    if (best.slot == 0) {
      return RejectReason::NONE;
    }
    const std::int64_t limit = MarketLimit(engine_.symbol_, request.side);
    if (limit != 0 && !symbol.Crosses(request.side, limit)) {
      return RejectReason::PRICE_OUTSIDE_BAND;
    }
  }
  return CheckBandAround(symbol, request.side, price, mark);
}

std::int64_t MatchingEngine::Impl::Contracts::MarketLimit(std::uint32_t symbol,
                                                          std::uint8_t side) const {
  return state_.Has(Safeguard::kMarketBound)
             ? std::max<std::int64_t>(
                   1, BandLimit(state_.Contract(symbol), side == kBuy, kMarketBoundPpm))
             : 0;
}

RejectReason MatchingEngine::Impl::Contracts::CheckAmounts(std::uint32_t account,
                                                           std::uint32_t symbol,
                                                           const OrderRequest& request,
                                                           const Executable& all,
                                                           std::int64_t slippage) const {
  if (all.quote > limits::kMaxAmount) {
    return RejectReason::HOLDING_TOO_LARGE;
  }
  const bool is_post_only = engine_.symbols_[symbol].record.status == sbe::TradingStatus::POST_ONLY;
  const FuturesOrder order{.account = account,
                           .contract = symbol,
                           .side = request.holding_side,
                           .is_buy = request.side == kBuy,
                           .is_reduce_only = request.is_reduce_only,
                           .lots = all.lots,
                           .notional = static_cast<std::int64_t>(all.quote),
                           .slippage = slippage,
                           .ignores_stale = is_post_only && state_.Has(Safeguard::kHaltFreezes)};
  return ReasonOf(lockstep::CheckOrder(state_, order).refusal);
}

// A buy needs most at its limit. A sell needs most margin at the best bid, and loses most at its limit.
bool MatchingEngine::Impl::Contracts::PassesAtWorst(std::uint32_t account, std::uint32_t symbol,
                                                    const OrderRequest& request,
                                                    std::int64_t limit_ticks) const {
  const FuturesContract& contract = state_.Contract(symbol);
  const std::int64_t lots = request.quantity_lots;
  const std::int64_t at_limit = contract.terms.Notional(lots, limit_ticks);
  if (request.side == kBuy) {
    return CheckAmounts(account, symbol, request, {lots, at_limit}) == RejectReason::NONE;
  }
  const std::int64_t best = engine_.symbols_[symbol].BestOpposite(kSell).price_ticks;
  const std::int64_t loss = contract.terms.Value(lots, contract.mark) - at_limit;
  return CheckAmounts(account, symbol, request, {lots, contract.terms.Notional(lots, best)},
                      std::max<std::int64_t>(0, loss)) == RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::Contracts::CheckMargin(std::uint32_t account,
                                                          const Symbol& symbol,
                                                          const OrderRequest& request) const {
  const auto contract = static_cast<std::uint32_t>(&symbol - engine_.symbols_);
  const bool is_dry_run = state_.Has(Safeguard::kDryRun);
  if (is_dry_run && IsReducing(request)) {
    return CheckAmounts(account, contract, request, {.lots = request.quantity_lots, .quote = 0});
  }
  OrderRequest limited = request;
  if (request.price_ticks == 0) {
    limited.price_ticks = MarketLimit(contract, request.side);
  }
  // What trades at once counts at the prices that it will get.
  Executable all;
  if (limited.price_ticks == 0 || symbol.Crosses(request.side, limited.price_ticks)) {
    if (is_dry_run && limited.price_ticks != 0 &&
        PassesAtWorst(account, contract, request, limited.price_ticks)) {
      return RejectReason::NONE;
    }
    all = is_dry_run ? DryRun(account, contract, limited, false)
                     : engine_.Probe(account, symbol, limited);
  }
  const std::int64_t later = request.MayRest() ? request.quantity_lots - all.lots : 0;
  all.lots += later;
  all.quote += state_.Contract(contract).terms.Notional(later, request.price_ticks);
  return CheckAmounts(account, contract, request, all);
}

// ---- a new order ----

// Check i refuses an order that closes nothing, and in hedge mode one that is larger than the holding.
RejectReason MatchingEngine::Impl::Contracts::CutToPosition(OrderRequest& request) const {
  const std::int64_t held = ReducibleLots(state_, engine_.account_, engine_.symbol_,
                                          request.holding_side, request.side == kBuy);
  if (held == 0 || (!request.is_reduce_only && request.quantity_lots > held)) {
    return RejectReason::NONE;
  }
  request.quantity_lots =
      std::min(request.quantity_lots, held - LotsAhead(engine_.pair_, request, 0));
  return request.quantity_lots > 0 ? RejectReason::NONE : RejectReason::NOTHING_TO_REDUCE;
}

RejectReason MatchingEngine::Impl::Contracts::CheckPlacement(const OrderRequest& request) const {
  const std::uint32_t account = engine_.account_;
  if (request.MayRest() && state_.Has(Safeguard::kOrderAllowance) &&
      open_orders_[account] >= OrderAllowance(state_, account)) {
    return RejectReason::TOO_MANY_OPEN_ORDERS;
  }
  return engine_.CheckPlacement(account, engine_.symbol_, engine_.pair_, request);
}

RejectReason MatchingEngine::Impl::Contracts::NewOrder(OrderRequest request) {
  const Symbol& symbol = engine_.symbols_[engine_.symbol_];
  RejectReason reason = CheckTerms(request);
  if (reason == RejectReason::NONE && request.HasTrigger()) {
    return NewWithTrigger(request);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckForm(symbol, request);
  }
  if (reason == RejectReason::NONE && IsReducing(request)) {
    reason = CutToPosition(request);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckPlacement(request);
  }
  if (reason != RejectReason::NONE) {
    return engine_.Refuse(reason, request.client_id);
  }
  engine_.FollowTrades(Place(engine_.account_, request));
  return RejectReason::NONE;
}

std::uint32_t MatchingEngine::Impl::Contracts::Take(std::uint32_t account,
                                                    const OrderRequest& request,
                                                    std::uint64_t other_id) {
  const std::uint32_t order = engine_.TakeOrder(account, engine_.symbol_, request);
  orders_[order] = {.profit = 0,
                    .funding = 0,
                    .other_id = other_id,
                    .side = request.holding_side,
                    .is_reducing = IsReducing(request),
                    .is_forced = forced_ != nullptr};
  reducing_[engine_.pair_] += orders_[order].is_reducing ? 1U : 0U;
  ++open_orders_[account];
  const bool waits = request.HasTrigger();
  engine_.AddTerms(order, {.stop_ticks = request.stop_ticks,
                           .stage = waits ? Stage::kWaiting : Stage::kBook,
                           .is_on_mark = waits && request.is_on_mark});
  engine_.AttachOrder(order);
  engine_.digest_ += OrderDigest(engine_.book_.orders[order]);
  return order;
}

Taker MatchingEngine::Impl::Contracts::Place(std::uint32_t account, const OrderRequest& request,
                                             std::uint64_t other_id) {
  const Taker taker =
      engine_.Work(engine_.symbols_[engine_.symbol_], Take(account, request, other_id));
  EndMatches(engine_.pair_);
  return taker;
}

// ---- the margin of open orders ----

FuturesOrder MatchingEngine::Impl::Contracts::WithoutAmounts(std::uint32_t slot) const {
  const Order& order = engine_.book_.orders[slot];
  return {.account = order.account,
          .contract = order.symbol,
          .side = orders_[slot].side,
          .is_buy = order.side == kBuy,
          .is_reduce_only = orders_[slot].is_reducing,
          .lots = 0,
          .notional = 0};
}

void MatchingEngine::Impl::Contracts::CountOpen(std::uint32_t slot, std::int64_t lots) {
  const Order& order = engine_.book_.orders[slot];
  if (!orders_[slot].is_reducing && !order.HasTrigger() && lots != 0) {
    const ContractSpec& terms = state_.Contract(order.symbol).terms;
    ChangeOpenOrders(state_, WithoutAmounts(slot), terms.Notional(lots, order.price_ticks));
  }
}

void MatchingEngine::Impl::Contracts::Forget(std::uint32_t slot) {
  reducing_[engine_.book_.orders[slot].account_symbol] -= orders_[slot].is_reducing ? 1U : 0U;
  --open_orders_[engine_.book_.orders[slot].account];
}

RejectReason MatchingEngine::Impl::Contracts::BeginReplacement(std::uint32_t slot,
                                                               std::int64_t price_ticks,
                                                               std::int64_t lots) {
  const Order& order = engine_.book_.orders[slot];
  const Symbol& symbol = engine_.symbols_[order.symbol];
  const std::int64_t mark =
      state_.Contract(order.symbol).mark / PowerOfTen(kContractScale - symbol.record.price_scale);
  RejectReason reason = CheckBandAround(symbol, order.side, price_ticks, mark);
  if (reason != RejectReason::NONE) {
    return reason;
  }
  OrderRequest request = RequestOf(order);
  request.price_ticks = price_ticks;
  request.quantity_lots = lots;
  request.holding_side = orders_[slot].side;
  request.is_reduce_only = orders_[slot].is_reducing && orders_[slot].side == HoldingSide::kBoth;
  if (orders_[slot].is_reducing &&
      lots > Reducible(slot) - LotsAhead(order.account_symbol, request, slot)) {
    return RejectReason::NOTHING_TO_REDUCE;
  }
  CountOpen(slot, -order.leaves_lots);
  reason = CheckMargin(order.account, symbol, request);
  if (reason != RejectReason::NONE) {
    CountOpen(slot, order.leaves_lots);
  }
  return reason;
}

// ---- a match ----

void MatchingEngine::Impl::Contracts::Settle(const Taker& taker, std::uint32_t maker_slot,
                                             std::int64_t price_ticks, Settlement& s) {
  const Order& maker = engine_.book_.orders[maker_slot];
  const bool taker_buys = taker.order->side == kBuy;
  const FuturesParty party{.account = maker.account, .side = orders_[maker_slot].side};
  const FeeRates rates = RatesOf(maker, taker.account);
  const TradeResult result =
      forced_ != nullptr
          ? forced_->Book(party, s.lots, price_ticks, rates.maker_ppm)
          : BookTrade(state_,
                      {.contract = maker.symbol,
                       .maker = party,
                       .taker = {.account = taker.account, .side = orders_[taker.slot].side},
                       .is_taker_buying = taker_buys,
                       .lots = s.lots,
                       .price_ticks = price_ticks,
                       .rates = rates});
  CountOpen(maker_slot, -s.lots);
  orders_[maker_slot].profit = result.maker.profit;
  orders_[taker.slot].profit = result.taker.profit;
  orders_[maker_slot].funding = -result.maker.funding;
  orders_[taker.slot].funding = -result.taker.funding;
  fees_ = {result.maker.fee, result.taker.fee};
  s.buyer_fee = taker_buys ? result.taker.fee : result.maker.fee;
  s.seller_fee = taker_buys ? result.maker.fee : result.taker.fee;
}

void MatchingEngine::Impl::Contracts::EndFill(const Taker& taker, std::uint32_t maker_slot) {
  const Order& maker = engine_.book_.orders[maker_slot];
  for (const std::uint32_t slot : {maker_slot, taker.slot}) {
    const Order& order = engine_.book_.orders[slot];
    ReportPosition(order.account, order.symbol, orders_[slot].side,
                   {.what = sbe::HoldingChange::TRADE,
                    .profit = orders_[slot].profit,
                    .amount = -fees_[slot == maker_slot ? 0 : 1],
                    .funding = orders_[slot].funding,
                    .trade_id = engine_.symbols_[order.symbol].record.last_trade_id});
    orders_[slot].profit = 0;
  }
  CancelLarger(maker.account_symbol, taker.slot);
  if (taker.account != maker.account) {
    CancelLarger(taker.order->account_symbol, taker.slot);
  }
  if (reducing_[maker.account_symbol] > 1 && state_.Has(Safeguard::kReduceSum)) {
    met_[met_count_++] = maker.account_symbol;
  }
}

std::int64_t MatchingEngine::Impl::Contracts::Reducible(std::uint32_t slot) const {
  const Order& order = engine_.book_.orders[slot];
  return ReducibleLots(state_, order.account, order.symbol, orders_[slot].side, order.side == kBuy);
}

void MatchingEngine::Impl::Contracts::ReportPosition(std::uint32_t account, std::uint32_t symbol,
                                                     HoldingSide side, const Change& change) const {
  const std::uint32_t holder = HolderOf(account, symbol);
  const std::uint32_t contract_account =
      symbol == 0 ? 0 : state_.FindContractAccount(holder, symbol);
  const std::uint32_t holding =
      contract_account == 0 ? 0 : state_.FindPosition(holder, symbol, side);
  engine_.events_.WritePositionUpdate(
      engine_.accounts_[account].id, symbol == 0 ? nullptr : &engine_.symbols_[symbol],
      holding == 0 ? Position{} : state_.PositionAt(holding),
      {.wallet = state_.Account(holder).wallet,
       .all_isolated = IsolatedMargins(state_, holder),
       .profit = change.profit,
       .amount = change.amount,
       .funding = change.funding,
       .is_forced =
           engine_.rules() >= kRulesOfSolvency && (change.what == sbe::HoldingChange::TAKEOVER ||
                                                   change.what == sbe::HoldingChange::DELEVERAGING),
       .closed_lots = change.closed_lots,
       .closed_notional = change.closed_notional,
       .trade_id = change.trade_id,
       .leverage = symbol == 0 ? 0 : state_.LeverageOf(holder, symbol),
       .change = change.what,
       .side = side,
       .is_isolated =
           contract_account != 0 && state_.ContractAccountAt(contract_account).is_isolated,
       .is_hedged = state_.Account(holder).is_hedged,
       .is_response = change.is_response});
}

}  // namespace lockstep
