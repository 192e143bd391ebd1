// Orders of perpetual contracts: docs/futures-rules.md. They lock nothing in the ledger; what they need is
// margin, which perpetual/ calculates.
#include <algorithm>
#include <cstdint>
#include <cstdlib>

#include "base/power_of_ten.h"
#include "engine/contracts.h"
#include "engine/engine_core.h"
#include "engine/perpetual/futures_margin.h"
#include "engine/perpetual/futures_orders.h"
#include "engine/perpetual/futures_trades.h"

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
    case FuturesRefusal::kTooManyHoldings:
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
    case FuturesRefusal::kHasHolding:
      return RejectReason::HAS_HOLDING;
    case FuturesRefusal::kNoHolding:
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
  // The band is around the mark. An order without a price trades at the best one first.
  const LevelAt& best = symbol.BestOpposite(request.side);
  const std::int64_t price = request.price_ticks != 0 ? request.price_ticks : best.price_ticks;
  const std::int64_t mark = state_.Contract(engine_.symbol_).mark /
                            PowerOfTen(kContractScale - symbol.record.price_scale);
  return request.price_ticks == 0 && best.slot == 0
             ? RejectReason::NONE
             : CheckBandAround(symbol, request.side, price, mark);
}

RejectReason MatchingEngine::Impl::Contracts::CheckMargin(std::uint32_t account,
                                                          const Symbol& symbol,
                                                          const OrderRequest& request) const {
  const auto contract = static_cast<std::uint32_t>(&symbol - engine_.symbols_);
  const FuturesTerms& terms = state_.Contract(contract).terms;
  // What trades at once counts at the prices that it will get.
  const bool trades = request.price_ticks == 0 || symbol.Crosses(request.side, request.price_ticks);
  const Executable now =
      trades ? engine_.Probe(account, symbol, request) : Executable{.lots = 0, .quote = 0};
  const std::int64_t later = request.MayRest() ? request.quantity_lots - now.lots : 0;
  const Int128 notional = now.quote + terms.Notional(later, request.price_ticks);
  if (notional > limits::kMaxAmount) {
    return RejectReason::HOLDING_TOO_LARGE;
  }
  const FuturesVerdict verdict =
      lockstep::CheckOrder(state_, {.account = account,
                                    .contract = contract,
                                    .side = request.holding_side,
                                    .is_buy = request.side == kBuy,
                                    .is_reduce_only = request.is_reduce_only,
                                    .lots = now.lots + later,
                                    .notional = static_cast<std::int64_t>(notional)});
  return ReasonOf(verdict.refusal);
}

// ---- a new order ----

RejectReason MatchingEngine::Impl::Contracts::NewOrder(OrderRequest request) {
  const std::uint32_t account = engine_.account_;
  const std::uint32_t slot = engine_.symbol_;
  Symbol& symbol = engine_.symbols_[slot];
  RejectReason reason = CheckTerms(request);
  if (reason == RejectReason::NONE && request.HasTrigger()) {
    return NewWithTrigger(request);
  }
  if (reason == RejectReason::NONE) {
    reason = CheckForm(symbol, request);
  }
  if (reason == RejectReason::NONE && request.is_reduce_only) {
    const std::int64_t most =
        ReducibleLots(state_, account, slot, request.holding_side, request.side == kBuy);
    request.quantity_lots =
        most == 0 ? request.quantity_lots : std::min(request.quantity_lots, most);
  }
  if (reason == RejectReason::NONE) {
    reason = engine_.CheckPlacement(account, slot, engine_.pair_, request);
  }
  if (reason != RejectReason::NONE) {
    return engine_.Refuse(reason, request.client_id);
  }
  engine_.FollowTrades(Place(account, request));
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
  return engine_.Work(engine_.symbols_[engine_.symbol_], Take(account, request, other_id));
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
    const FuturesTerms& terms = state_.Contract(order.symbol).terms;
    ChangeOpenOrders(state_, WithoutAmounts(slot), terms.Notional(lots, order.price_ticks));
  }
}

void MatchingEngine::Impl::Contracts::Forget(std::uint32_t slot) {
  reducing_[engine_.book_.orders[slot].account_symbol] -= orders_[slot].is_reducing ? 1U : 0U;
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
  if (orders_[slot].is_reducing && lots > Reducible(slot)) {
    return RejectReason::NOTHING_TO_REDUCE;
  }
  CountOpen(slot, -order.leaves_lots);
  reason = CheckMargin(
      order.account, symbol,
      {.price_ticks = price_ticks,
       .quantity_lots = lots,
       .quote_quantity = 0,
       .side = order.side,
       .type = order.type,
       .time_in_force = order.time_in_force,
       .self_trade_prevention = order.self_trade_prevention,
       .client_id = {},
       .holding_side = orders_[slot].side,
       .is_reduce_only = orders_[slot].is_reducing && orders_[slot].side == HoldingSide::kBoth});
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
  const TradeResult result =
      forced_ != nullptr
          ? forced_->Book(party, s.lots, price_ticks)
          : BookTrade(state_,
                      {.contract = maker.symbol,
                       .maker = party,
                       .taker = {.account = taker.account, .side = orders_[taker.slot].side},
                       .is_taker_buying = taker_buys,
                       .lots = s.lots,
                       .price_ticks = price_ticks});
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
    ReportHolding(order.account, order.symbol, orders_[slot].side,
                  {.what = sbe::HoldingChange::TRADE,
                   .profit = orders_[slot].profit,
                   .amount = -fees_[slot == maker_slot ? 0 : 1],
                   .funding = orders_[slot].funding,
                   .trade_id = engine_.symbols_[order.symbol].record.last_trade_id});
    orders_[slot].profit = 0;
  }
  const std::uint32_t owner = maker.account;
  CancelLarger(owner, maker.symbol, taker.slot);
  if (taker.account != owner) {
    CancelLarger(taker.account, maker.symbol, taker.slot);
  }
}

std::int64_t MatchingEngine::Impl::Contracts::Reducible(std::uint32_t slot) const {
  const Order& order = engine_.book_.orders[slot];
  return ReducibleLots(state_, order.account, order.symbol, orders_[slot].side, order.side == kBuy);
}

// An account has few open orders on a symbol (Filters::max_open_orders), and most have none that only
// reduce.
void MatchingEngine::Impl::Contracts::CancelLarger(std::uint32_t account, std::uint32_t symbol,
                                                   std::uint32_t taker) {
  const std::uint32_t pair = engine_.FindAccountSymbol(account, symbol);
  if (pair == 0 || reducing_[pair] == 0) {
    return;
  }
  const CommandContext* const answered = engine_.events_.AnswerNobody();
  std::uint32_t next = 0;
  for (std::uint32_t slot = engine_.account_symbols_[pair].oldest; slot != 0; slot = next) {
    const Order& order = engine_.book_.orders[slot];
    next = order.newer;
    if (slot != taker && orders_[slot].is_reducing && !order.HasTrigger() &&
        order.leaves_lots > Reducible(slot)) {
      engine_.CancelResting(slot, EndReason::HOLDING_REDUCED, {});
    }
  }
  engine_.events_.AnswerAgain(answered);
}

void MatchingEngine::Impl::Contracts::ReportHolding(std::uint32_t account, std::uint32_t symbol,
                                                    HoldingSide side, const Change& change) const {
  const std::uint32_t holder = HolderOf(account, symbol);
  const std::uint32_t stake = symbol == 0 ? 0 : state_.FindStake(holder, symbol);
  const std::uint32_t holding = stake == 0 ? 0 : state_.FindHolding(holder, symbol, side);
  engine_.events_.WriteHoldingUpdate(
      engine_.accounts_[account].id, symbol == 0 ? nullptr : &engine_.symbols_[symbol],
      holding == 0 ? Holding{} : state_.HoldingAt(holding),
      {.wallet = state_.Account(holder).wallet,
       .all_isolated = IsolatedMargins(state_, holder),
       .profit = change.profit,
       .amount = change.amount,
       .funding = change.funding,
       .closed_lots = change.closed_lots,
       .closed_notional = change.closed_notional,
       .trade_id = change.trade_id,
       .leverage = symbol == 0 ? 0 : state_.LeverageOf(holder, symbol),
       .change = change.what,
       .side = side,
       .is_isolated = stake != 0 && state_.StakeAt(stake).is_isolated,
       .is_hedged = state_.Account(holder).is_hedged,
       .is_answer = change.is_answer});
}

}  // namespace lockstep
