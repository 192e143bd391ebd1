#include "engine/matching/matcher.h"

#include <algorithm>

#include "engine/checks/book_probe.h"
#include "engine/matching/spot_settlement.h"
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/Liquidity.h"

namespace lockstep {
namespace {

bool IsBudgetSpent(const Taker& taker, std::int64_t last_price_ticks) {
  const LevelAt& next = taker.symbol->BestOpposite(taker.order->side);
  const std::int64_t price = next.slot != 0 ? next.price_ticks : last_price_ticks;
  return taker.symbol->AffordableLots(taker.budget, price) == 0;
}

// A MARKET order locks nothing. If it fills its owner's working order, that list's pending orders
// may lock the funds with which it was going to pay.
[[gnu::cold, gnu::noinline]] bool CanPay(const EngineState& state, const Taker& taker,
                                         OrderSlot maker, std::int64_t price_ticks,
                                         std::int64_t lots) {
  const Order& order = *taker.order;
  const Settlement s = PriceFill(state, taker, maker, price_ticks, lots);
  return order.price_ticks != 0 ||
         state.ledger.Of(taker.account, taker.symbol->LockedAsset(order.side)).free >=
             (order.side == kBuy ? s.cost : s.base_units);
}

// Why a FOK order expires; NONE if it is filled.
EndReason KillReason(const Executable& found, std::int64_t lots) {
  if (found.lots >= lots) {
    return EndReason::NONE;
  }
  return found.is_cut ? EndReason::FILL_LIMIT : EndReason::FILL_OR_KILL;
}

// Gives an unattached taker a row of attributes that holds only its labels.
[[gnu::cold, gnu::noinline]] void Label(EngineState& state, Symbol& symbol, OrderSlot slot,
                                        StrategyLabels labels) {
  state.orders.attributes.Add(symbol, slot, {.working_ns = state.clock.now_ns, .strategy = labels},
                              {});
}

// The TRADE report of one side of a fill. The side that receives a rebate reports it as its fee.
OrderReport FillReport(const AssetTable& assets, const Symbol& symbol, const Order& order,
                       const Settlement& s, std::uint8_t liquidity, bool is_done) {
  const SymbolRecord& record = symbol.record;
  const bool buys = order.side == kBuy;
  OrderReport report{.type = ExecType::TRADE,
                     .status = is_done ? DoneStatus(order) : OrderStatus::PARTIALLY_FILLED,
                     .liquidity = liquidity,
                     .fee_asset = assets[buys ? symbol.bought_asset : record.quote_asset].id,
                     .last_price_ticks = record.last_price_ticks,
                     .last_lots = s.lots,
                     .last_quote = buys ? s.cost : s.proceeds,
                     .fee = buys ? s.buyer_fee : s.seller_fee,
                     .trade_id = record.last_trade_id,
                     .ended = is_done};
  if (s.rebate != 0 && order.side == s.rebate_side) [[unlikely]] {
    report.fee = -s.rebate;
    report.fee_asset = assets[symbol.LockedAsset(order.side)].id;
  }
  return report;
}

}  // namespace

Matcher::Matcher(EngineState& state, CurrentCommand& current, EventWriter& events)
    : state_(state),
      current_(current),
      reporter_(state, current, events),
      stops_(*this, state, reporter_),
      lists_(*this, state, current, reporter_),
      auctions_(*this, state, reporter_),
      mass_cancels_(*this, state, reporter_) {}

// ---- new orders ----

void Matcher::Place(Symbol& symbol, OrderParties& parties, const OrderRequest& request) {
  EngineState& state = state_;
  const AccountSlot account = parties.account;
  // Most orders do not cross.
  const bool rests = request.MayRest() &&
                     (!symbol.Crosses(request.side, request.price_ticks) || symbol.IsInAuction());
  const EndReason killed =
      request.time_in_force == kFillOrKill
          ? KillReason(ProbeBook(state, account, symbol, request), request.quantity_lots)
          : EndReason::NONE;
  if (request.type != kMarket) {
    state.ledger.Lock(account, symbol.LockedAsset(request.side),
                      symbol.NewLock(request.side, request.price_ticks, request.quantity_lots));
  }
  const OrderSlot slot = state.CreateOrder(symbol, parties, request);
  Order& order = state.orders.MutableTaker(slot);
  if (request.attributes.strategy.IsSet()) [[unlikely]] {
    Label(state, symbol, slot, request.attributes.strategy);
  }
  reporter_.ReportOrder(symbol, order,
                        {.type = ExecType::NEW,
                         .status = OrderStatus::NEW,
                         .quote_quantity = request.quote_quantity,
                         .own_client_id = request.client_id});
  if (rests) [[likely]] {
    state.orders.AttachPlain(slot, request.client_id);
    Rest(symbol, slot);
    return;
  }
  Taker taker{.slot = slot,
              .order = &order,
              .symbol = &symbol,
              .account = account,
              .budget = request.quote_quantity,
              .is_budget = request.IsBudget(),
              .quote_quantity = request.quote_quantity};
  if (killed != EndReason::NONE) {
    ExpireTaker(taker, killed);
    return;
  }
  Match(taker);
  stops_.AfterTaker(taker);
}

void Matcher::PlaceExtended(OrderParties& parties, const OrderRequest& request) {
  Symbol& symbol = state_.symbols[parties.symbol];
  const OrderSlot slot = state_.CreateOrder(symbol, parties, request);
  const Order& order = state_.orders[slot];
  state_.ResizeLock(symbol, slot, 0, order.leaves_lots);
  state_.orders.Accept(slot, request.attributes,
                       order.HasTrigger() ? Stage::kWaiting : Stage::kBook, 0);
  if (order.HasTrigger()) {
    reporter_.ReportOrder(symbol, order, OrderReport::New());
    current_.outcome.RecordOrder(order, OrderStatus::NEW);
  } else {
    stops_.AfterTaker(Activate(symbol, slot));
  }
}

Taker Matcher::Activate(Symbol& symbol, OrderSlot slot) {
  state_.orders.Activate(symbol, slot, state_.clock.now_ns);
  return Submit(symbol, slot);
}

Taker Matcher::Submit(Symbol& symbol, OrderSlot slot) {
  const Order& order = state_.orders[slot];
  reporter_.ReportOrder(symbol, order, OrderReport::New());

  const auto probe = [&] {
    return symbol.is_contract && state_.rules() >= kRulesOfEquity
               ? perpetuals_->Probe(slot)
               : ProbeBook(state_, order.account, symbol, OrderRequest::From(order),
                           ProbeDepth::kWhole);
  };
  const EndReason killed =
      order.time_in_force == kFillOrKill ? KillReason(probe(), order.leaves_lots) : EndReason::NONE;
  Taker taker = Taker::Attached(state_.orders, symbol, slot);
  if (IsLevelFull(state_.orders, symbol, slot)) [[unlikely]] {
    ExpireTaker(taker, EndReason::REJECTED);
  } else if (order.time_in_force == kGoodTillCancel &&
             (!symbol.Crosses(order.side, order.price_ticks) || symbol.IsInAuction())) {
    Rest(symbol, slot);
  } else if (killed != EndReason::NONE) {
    ExpireTaker(taker, killed);
  } else {
    Match(taker);
  }
  return taker;
}

// ---- the loop ----

void Matcher::Match(Taker& taker) {
  const Order& order = *taker.order;
  Symbol& symbol = *taker.symbol;
  const std::int64_t limit_ticks = order.price_ticks == 0 && symbol.is_contract
                                       ? perpetuals_->MarketLimit(order.symbol, order.side)
                                       : order.price_ticks;
  std::uint64_t fills_left = symbol.is_contract ? perpetuals_->MaxFills() : state_.MaxFills();
  while (taker.is_budget ? !taker.done : order.leaves_lots > 0) {
    const LevelAt best = symbol.BestOpposite(order.side);
    if (best.slot == 0 || (limit_ticks != 0 && !symbol.Crosses(order.side, limit_ticks))) {
      break;
    }
    if (!symbol.trade_range.Has(best.price_ticks)) [[unlikely]] {
      auctions_.Interrupt(symbol);
      break;
    }
    const std::int64_t wanted =
        taker.is_budget ? symbol.AffordableLots(taker.budget, best.price_ticks) : order.leaves_lots;
    if (wanted == 0) {
      break;
    }
    if (fills_left-- == 0) [[unlikely]] {
      ExpireTaker(taker, EndReason::FILL_LIMIT);
      return;
    }
    const OrderSlot maker = state_.orders.book().Level(best.slot).first;
    if (state_.IsMarked(maker)) [[unlikely]] {
      mass_cancels_.CancelEarly(maker);
      continue;
    }
    if (order.self_trade_prevention != 0 && IsSelfTrade(state_, maker, taker.account)) {
      if (PreventSelfTrade(taker, maker)) {
        return;
      }
      continue;
    }
    const std::int64_t lots = std::min(wanted, state_.orders[maker].leaves_lots);
    if (symbol.is_contract) [[unlikely]] {
      const PerpetualHooks::Bankrupt bankrupt = perpetuals_->CheckMatch(taker, maker, lots);
      if (bankrupt == PerpetualHooks::Bankrupt::kTaker) {
        ExpireTaker(taker, EndReason::NO_EQUITY);
        return;
      }
      if (bankrupt == PerpetualHooks::Bankrupt::kMaker) {
        ExpireBankruptMaker(maker);
        continue;
      }
    } else if (taker.has_met_own_order && !CanPay(state_, taker, maker, best.price_ticks, lots))
        [[unlikely]] {
      break;
    }
    Fill(taker, maker, lots, best.price_ticks);
  }
  FinishTaker(taker);
}

void Matcher::Fill(Taker& taker, OrderSlot maker_slot, std::int64_t lots, std::int64_t price) {
  EngineState& state = state_;
  Symbol& symbol = *taker.symbol;
  Order& order = *taker.order;
  const Order& maker = state.orders[maker_slot];
  const bool taker_buys = order.side == kBuy;
  const bool is_extended = order.is_extended || maker.is_extended;

  Settlement s = PriceFill(state, taker, maker_slot, price, lots);
  if (is_extended && symbol.is_contract) [[unlikely]] {
    perpetuals_->Settle(taker, maker_slot, price, s);
  } else {
    const FeeRates rates{symbol.record.maker_fee_ppm, symbol.record.taker_fee_ppm};
    if (state.profiles.HasFees() || (rates.maker_ppm | rates.taker_ppm) < 0) [[unlikely]] {
      ChargeAccounts(state, taker, maker, s);
    } else {
      SetFees(rates, taker_buys, s);
    }
    SettleSpot(state.ledger, taker, maker, s);
    if (is_extended) [[unlikely]] {
      lists_.AfterSettlement(taker, maker_slot, s);
      taker.has_met_own_order |= maker.account == taker.account;
    }
    if (!symbol.IsExact()) [[unlikely]] {
      KeepCarries(state.orders, taker, maker_slot, s);
      // The budget falls as ProbeBook has predicted, whatever the fee account holds.
      taker.budget -= !taker_buys && s.is_unit_withheld ? 1 : 0;
    }
  }

  const bool maker_done =
      state.orders.Execute(symbol, maker_slot, lots, taker_buys ? s.proceeds : s.cost);
  const bool is_slice_filled = maker.leaves_lots == 0;
  order.leaves_lots -= lots;
  order.cumulative_quote += taker_buys ? s.cost : s.proceeds;
  taker.budget -= taker_buys ? s.cost : s.proceeds;
  if (taker.is_attached) {
    state.orders.CountBuyLots(taker.slot, -lots);
  }

  reporter_.ReportTrade(symbol, order, maker, price, lots, price != taker.last_fill_price_ticks);
  if (taker.first_fill_price_ticks == 0) {
    taker.first_fill_price_ticks = price;
  }
  taker.last_fill_price_ticks = price;
  reporter_.ReportOrder(
      symbol, maker, FillReport(state.assets, symbol, maker, s, sbe::Liquidity::MAKER, maker_done));

  // A fill that the budget limits is the last one, even if rounding leaves enough for another lot.
  taker.done =
      taker.is_budget ? !is_slice_filled || IsBudgetSpent(taker, price) : order.leaves_lots == 0;
  OrderReport report =
      FillReport(state.assets, symbol, order, s, sbe::Liquidity::TAKER, taker.done);
  report.quote_quantity = taker.quote_quantity;
  reporter_.ReportOrder(symbol, order, report);

  if (is_extended) [[unlikely]] {
    if (symbol.is_contract) {
      perpetuals_->AfterFill(taker, maker_slot);
    } else {
      lists_.AfterFill(maker_slot);
    }
  }
  if (maker_done) {
    Forget(maker_slot);
  } else if (is_slice_filled) [[unlikely]] {
    Replenish(symbol, maker_slot);
  }
}

void Matcher::ExpireBankruptMaker(OrderSlot slot) {
  reporter_.Unsolicited([&] { End(slot, 0, OrderReport::Expired(EndReason::NO_EQUITY)); });
}

void Matcher::Replenish(Symbol& symbol, OrderSlot slot) {
  state_.orders.Replenish(symbol, slot);
  reporter_.ReportBook(symbol, sbe::BookAction::ADD, state_.orders[slot], 0, 0);
}

// ---- the end of a taker ----

void Matcher::FinishTaker(const Taker& taker) {
  const Order& order = *taker.order;
  if (taker.is_budget ? taker.done : order.leaves_lots == 0) {
    EndTaker(taker, taker.is_budget ? OrderStatus::FILLED : DoneStatus(order));
  } else if (order.type == kMarket || order.time_in_force != kGoodTillCancel) {
    const bool found_nothing = order.type == kMarket && order.CumulativeLots() <= 0;
    ExpireTaker(taker, taker.symbol->IsInAuction() ? EndReason::PRICE_RANGE
                       : found_nothing             ? EndReason::NO_LIQUIDITY
                                                   : EndReason::IMMEDIATE_REMAINDER);
  } else {
    if (!taker.is_attached) {
      state_.orders.AttachPlain(taker.slot, order.ClientId());
    }
    Rest(*taker.symbol, taker.slot);
  }
}

void Matcher::Rest(Symbol& symbol, OrderSlot slot) {
  const Order& order = state_.orders[slot];
  state_.orders.Rest(symbol, slot);
  if (symbol.is_contract) [[unlikely]] {
    perpetuals_->AddRestingLots(slot, order.leaves_lots);
  }
  current_.outcome.RecordOrder(order, OpenStatus(order));
  reporter_.ReportBook(symbol, sbe::BookAction::ADD, order, 0, 0);
}

void Matcher::ExpireTaker(const Taker& taker, EndReason reason) {
  UnlockTaker(taker, taker.order->leaves_lots, 0);
  OrderReport report = OrderReport::Expired(reason);
  report.quote_quantity = taker.quote_quantity;
  reporter_.ReportOrder(*taker.symbol, *taker.order, report);
  EndTaker(taker, OrderStatus::EXPIRED);
}

void Matcher::EndTaker(const Taker& taker, OrderStatus status) {
  current_.outcome.RecordOrder(*taker.order, status);
  if (taker.is_attached) {
    Forget(taker.slot);
  } else {
    state_.orders.Discard(taker.slot);
  }
}

void Matcher::UnlockTaker(const Taker& taker, std::int64_t old_lots, std::int64_t new_lots) {
  if (taker.order->price_ticks != 0) {
    state_.ResizeLock(*taker.symbol, taker.slot, old_lots, new_lots);
  }
}

void Matcher::Forget(OrderSlot slot) {
  if (state_.orders[slot].is_extended) [[unlikely]] {
    ForgetExtended(slot);
  } else {
    state_.orders.Erase(slot);
  }
}

void Matcher::ForgetExtended(OrderSlot slot) {
  if (state_.symbols[state_.orders[slot].symbol].is_contract) {
    perpetuals_->Forget(slot);
  }
  if (state_.orders.attributes.ListOf(slot) != 0) {
    lists_.EraseAndResolve(slot);
  } else {
    state_.orders.Erase(slot);
  }
}

}  // namespace lockstep
