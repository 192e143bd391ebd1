// The matching loop, the settlement, and the end of an order: §5 of docs/matching.md.
#include "engine/matching/spot_settlement.h"

#include <algorithm>
#include <utility>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/BookAction.h"
#include "lockstep_sbe/Liquidity.h"

namespace lockstep {

std::uint32_t MatchingEngine::Impl::TakeOrder(std::uint32_t account, std::uint32_t symbol_slot,
                                              const OrderRequest& request) {
  Symbol& symbol = symbols_[symbol_slot];
  if (pair_ == 0) {
    pair_ = CreateAccountSymbol(account, symbol_slot);
  }
  const std::uint32_t slot = book_.orders.Take();
  Order& order = book_.orders[slot];
  order.account = account;
  order.stage = Stage::kBook;
  order.is_extended = false;
  order.symbol = static_cast<std::uint16_t>(symbol_slot);
  order.cumulative_quote = 0;
  order.prevented_lots = 0;
  order.account_symbol = pair_;
  order.id = ++symbol.record.last_order_id;
  digest_ += symbol.CounterKey(SymbolCounter::kOrderId);
  order.price_ticks = request.price_ticks;
  order.leaves_lots = request.quantity_lots;
  order.quantity_lots = request.quantity_lots;
  order.side = request.side;
  order.type = request.type;
  order.time_in_force = request.time_in_force;
  order.self_trade_prevention = request.self_trade_prevention;
  order.client_id_length = static_cast<std::uint8_t>(request.client_id.size());
  std::copy(request.client_id.begin(), request.client_id.end(), order.client_id);
  order.created_ns = now_ns_;
  return slot;
}

void MatchingEngine::Impl::Place(std::uint32_t account, std::uint32_t symbol_slot,
                                 const OrderRequest& request) {
  Symbol& symbol = symbols_[symbol_slot];
  const std::uint32_t slot = TakeOrder(account, symbol_slot, request);
  Order& order = book_.orders[slot];
  const std::int64_t unit_lock =
      request.type == kMarket ? 0 : symbol.Lock(request.side, request.price_ticks, 1);
  const bool killed = request.time_in_force == kFillOrKill &&
                      Probe(account, symbol, request).lots < request.quantity_lots;
  if (unit_lock != 0) {
    ledger_.Lock(account, symbol.LockedAsset(order.side), unit_lock * order.leaves_lots);
  }
  ReportOrder(symbol, order,
              {.type = ExecType::NEW,
               .status = OrderStatus::NEW,
               .quote_quantity = request.quote_quantity});
  // Most orders meet no other.
  if (request.MayRest() &&
      (!symbol.Crosses(request.side, request.price_ticks) || symbol.IsCollecting())) {
    RestOrder(symbol, slot, false);
    return;
  }
  Taker taker{.slot = slot,
              .order = &order,
              .symbol = &symbol,
              .account = account,
              .budget = request.quote_quantity,
              .is_budget = request.IsBudget(),
              .quote_quantity = request.quote_quantity,
              .unit_lock = unit_lock};
  if (killed) {
    ExpireTaker(taker, EndReason::FILL_OR_KILL);
    return;
  }
  Match(taker);
  if (trigger_count_ != 0) [[unlikely]] {
    FollowTrades(taker);
  }
}

void MatchingEngine::Impl::Match(Taker& taker) {
  Order& order = *taker.order;
  const std::int64_t limit_ticks = order.price_ticks == 0 && taker.symbol->is_contract
                                       ? contracts_->MarketLimit(order.symbol, order.side)
                                       : order.price_ticks;
  while (taker.is_budget ? !taker.done : order.leaves_lots > 0) {
    const LevelAt best = taker.symbol->BestOpposite(order.side);
    if (best.slot == 0) {
      break;
    }
    if (limit_ticks != 0 && !taker.symbol->Crosses(order.side, limit_ticks)) {
      break;
    }
    if (!taker.symbol->trade_range.Has(best.price_ticks)) [[unlikely]] {
      CallByTrade(*taker.symbol);
      break;
    }
    const std::int64_t wanted = taker.is_budget
                                    ? taker.symbol->AffordableLots(taker.budget, best.price_ticks)
                                    : order.leaves_lots;
    if (wanted == 0) {
      break;
    }
    const std::uint32_t maker = book_.Level(best.slot).first;
    if (order.self_trade_prevention != 0 && IsOwn(maker, taker.account)) {
      if (PreventSelfTrade(taker, maker)) {
        return;
      }
      continue;
    }
    const std::int64_t lots = std::min(wanted, book_.orders[maker].leaves_lots);
    if (taker.symbol->is_contract) [[unlikely]] {
      const Contracts::Bankrupt bankrupt = contracts_->CheckMatch(taker, maker, lots);
      if (bankrupt == Contracts::Bankrupt::kTaker) {
        return;
      }
      if (bankrupt == Contracts::Bankrupt::kMaker) {
        continue;
      }
    }
    Fill(taker, maker, lots, best.price_ticks);
  }
  FinishTaker(taker);
}

void MatchingEngine::Impl::Settle(const Taker& taker, const Order& maker, const Settlement& s) {
  Symbol& symbol = *taker.symbol;
  const std::uint32_t base = symbol.record.base_asset;
  const std::uint32_t quote = symbol.record.quote_asset;
  const std::uint32_t maker_account = maker.account;
  const bool taker_buys = taker.order->side == kBuy;
  const std::uint32_t buyer = taker_buys ? taker.account : maker_account;
  const std::uint32_t seller = taker_buys ? maker_account : taker.account;

  const auto pay_from_lock = [&](std::uint32_t account, std::uint32_t asset, std::int64_t released,
                                 std::int64_t paid) {
    ledger_.AddLocked(account, asset, -released);
    if (released != paid) {
      ledger_.AddFree(account, asset, released - paid);
    }
  };
  const auto taker_pays = [&](std::uint32_t asset, std::int64_t paid) {
    if (taker.unit_lock != 0) {
      pay_from_lock(taker.account, asset, taker.unit_lock * s.lots, paid);
    } else {
      ledger_.AddFree(taker.account, asset, -paid);
    }
  };
  if (taker_buys) {
    taker_pays(quote, s.cost);
    pay_from_lock(seller, base, s.base_units, s.base_units);
  } else {
    taker_pays(base, s.base_units);
    pay_from_lock(buyer, quote, symbol.Lock(kBuy, maker.price_ticks, s.lots), s.cost);
  }
  ledger_.AddFree(buyer, base, s.base_units - s.buyer_fee);
  ledger_.AddFree(seller, quote, s.proceeds - s.seller_fee);
  ledger_.AddFee(base, s.buyer_fee);
  ledger_.AddFee(quote, s.seller_fee + s.cost - s.proceeds);
}

void MatchingEngine::Impl::Fill(Taker& taker, std::uint32_t maker_slot, std::int64_t lots,
                                std::int64_t price) {
  Symbol& symbol = *taker.symbol;
  SymbolRecord& record = symbol.record;
  Order& order = *taker.order;
  Order& maker = book_.orders[maker_slot];
  const bool taker_buys = order.side == kBuy;

  Settlement s = SettlementOf(symbol, price, lots, taker_buys);
  if (terms_.HasFees() || (record.maker_fee_ppm | record.taker_fee_ppm) < 0) [[unlikely]] {
    ChargeAccounts(taker, maker, s);
  }
  const bool is_extended = order.is_extended || maker.is_extended;
  if (is_extended) [[unlikely]] {
    SettleExtended(taker, maker_slot, price, s);
  } else {
    Settle(taker, maker, s);
  }

  digest_ -= OrderDigest(maker);
  book_.Reduce(symbol, maker_slot, lots);
  maker.cumulative_quote += taker_buys ? s.proceeds : s.cost;
  const bool is_used_up = maker.leaves_lots == 0;
  const bool shows_next = is_used_up && HiddenLots(maker_slot) != 0;
  const bool maker_done = is_used_up && !shows_next;
  if (maker_done) {
    book_.Remove(symbol, maker_slot);
  } else {
    digest_ += OrderDigest(maker);
  }
  order.leaves_lots -= lots;
  if (counts_purchases_) [[unlikely]] {
    CountPurchase(maker_slot, -lots);
    CountPurchase(taker.slot, taker.attached ? -lots : 0);
  }
  order.cumulative_quote += taker_buys ? s.cost : s.proceeds;
  taker.budget -= taker_buys ? s.cost : s.proceeds;

  ++record.last_trade_id;
  digest_ += symbol.CounterKey(SymbolCounter::kTradeId);
  if (price != taker.last_fill_price_ticks) {
    ++record.last_aggregate_trade_id;
    digest_ += symbol.CounterKey(SymbolCounter::kAggregateTradeId);
  }
  if (taker.first_fill_price_ticks == 0) {
    taker.first_fill_price_ticks = price;
  }
  taker.last_fill_price_ticks = price;
  record.last_price_ticks = price;
  AddPublicEvent(symbol, Mix(order.id, maker.id),
                 Mix(static_cast<std::uint64_t>(price), static_cast<std::uint64_t>(lots)));
  events_.WriteTrade(symbol, {.trade_id = record.last_trade_id,
                              .aggregate_trade_id = record.last_aggregate_trade_id,
                              .taker_order_id = order.id,
                              .maker_order_id = maker.id,
                              .price_ticks = price,
                              .lots = lots,
                              .maker_leaves_lots = maker.leaves_lots,
                              .taker_side = order.side});

  const std::uint32_t bought_id = assets_[symbol.bought_asset].id;
  const std::uint32_t quote_id = assets_[record.quote_asset].id;
  const OrderReport trade{.type = ExecType::TRADE,
                          .status = OrderStatus::PARTIALLY_FILLED,
                          .last_price_ticks = price,
                          .last_lots = lots,
                          .trade_id = record.last_trade_id};
  OrderReport maker_report = trade;
  maker_report.status = maker_done ? DoneStatus(maker) : OrderStatus::PARTIALLY_FILLED;
  maker_report.liquidity = sbe::Liquidity::MAKER;
  maker_report.last_quote = taker_buys ? s.proceeds : s.cost;
  maker_report.fee = taker_buys ? s.seller_fee : s.buyer_fee;
  maker_report.fee_asset = taker_buys ? quote_id : bought_id;
  maker_report.ended = maker_done;
  if (s.rebate != 0) [[unlikely]] {
    NameRebate(symbol, maker, s, maker_report);
  }
  ReportOrder(symbol, maker, maker_report);

  // A fill limited by the budget is the last one, even if rounding down leaves enough for another
  // lot.
  taker.done =
      taker.is_budget ? !is_used_up || BudgetIsSpent(taker, price) : order.leaves_lots == 0;
  OrderReport taker_report = trade;
  taker_report.status = taker.done ? DoneStatus(order) : OrderStatus::PARTIALLY_FILLED;
  taker_report.liquidity = sbe::Liquidity::TAKER;
  taker_report.last_quote = taker_buys ? s.cost : s.proceeds;
  taker_report.fee = taker_buys ? s.buyer_fee : s.seller_fee;
  taker_report.fee_asset = taker_buys ? bought_id : quote_id;
  taker_report.ended = taker.done;
  taker_report.quote_quantity = taker.quote_quantity;
  if (s.rebate != 0) [[unlikely]] {
    NameRebate(symbol, order, s, taker_report);
  }
  ReportOrder(symbol, order, taker_report);
  if (is_extended) [[unlikely]] {
    EndFill(taker, maker_slot);
  }
  if (maker_done) {
    ForgetOrder(maker_slot);
  } else if (shows_next) [[unlikely]] {
    ShowNext(maker_slot);
  }
}

bool MatchingEngine::Impl::PreventSelfTrade(Taker& taker, std::uint32_t maker_slot) {
  Order& order = *taker.order;
  Order& maker = book_.orders[maker_slot];
  const std::uint64_t maker_id = maker.id;
  const std::int64_t price = maker.price_ticks;
  const bool taker_buys = order.side == kBuy;
  const std::uint8_t wanted = std::min(order.self_trade_prevention, kDecrement);
  const std::uint8_t mode = wanted == kDecrement && taker.is_budget ? kExpireTaker : wanted;
  const std::int64_t prevented =
      mode == kDecrement ? std::min(order.leaves_lots, maker.leaves_lots) : OpenLots(maker_slot);
  PreventedMatch match{.maker_lots = prevented};
  if (rules_ >= kRulesOfPreventions) {
    match.id = taker.symbol->record.last_execution_id + 1;  // that of its first report
  }
  if (maker.account != taker.account) {
    match.trade_group = terms_.Of(taker.account).trade_group;
    if (!taker.is_budget && ListOf(taker.slot) == 0 &&
        ExchangesWith(maker_slot, taker.account, order.self_trade_prevention)) {
      match.transfer = SettlementOf(*taker.symbol, price, prevented, taker_buys);
      match.transfer.buyer_fee = 0;
      match.transfer.seller_fee = 0;
      Settle(taker, maker, match.transfer);
    }
  }
  if (mode != kExpireTaker) {
    PreventMaker(taker, maker_slot, match);
  }
  if (mode == kExpireMaker) {
    return false;
  }
  const std::int64_t lost = taker.is_budget      ? 0
                            : mode == kDecrement ? prevented
                                                 : order.leaves_lots;
  order.leaves_lots -= lost;
  order.prevented_lots += lost;
  NotePurchase(taker.slot, taker.attached ? -lost : 0);
  UnlockTaker(taker, lost - match.transfer.lots);
  const bool ended = mode != kDecrement || order.leaves_lots == 0;
  const OrderStatus status = ended ? OrderStatus::EXPIRED_IN_MATCH : OpenStatus(order);
  ReportOrder(*taker.symbol, order,
              {.type = ExecType::TRADE_PREVENTION,
               .status = status,
               .end_reason = EndReason::SELF_TRADE,
               .liquidity = static_cast<std::uint8_t>(match.id == 0 ? sbe::Liquidity::NONE
                                                                    : sbe::Liquidity::TAKER),
               .last_price_ticks = price,
               .last_lots = lost,
               .last_quote = taker_buys ? match.transfer.cost : match.transfer.proceeds,
               .trade_id = match.id,
               .counter_order_id = maker_id,
               .quote_quantity = taker.quote_quantity,
               .ended = ended});
  events_.NameTradeGroup(match.trade_group);
  if (ended) {
    EndTaker(taker, status);
  }
  return ended;
}

bool MatchingEngine::Impl::ExchangesWith(std::uint32_t maker_slot, std::uint32_t account,
                                         std::uint8_t mode) const {
  const Order& maker = book_.orders[maker_slot];
  // Orders of a list share their lock with others.
  return mode == kTransfer && maker.self_trade_prevention == kTransfer &&
         maker.account != account && ListOf(maker_slot) == 0;
}

// The maker's part of a prevented match: it may lose all that it has.
void MatchingEngine::Impl::PreventMaker(const Taker& taker, std::uint32_t maker_slot,
                                        const PreventedMatch& match) {
  Symbol& symbol = *taker.symbol;
  Order& maker = book_.orders[maker_slot];
  const std::int64_t lots = match.maker_lots;
  const std::int64_t old_lots = maker.leaves_lots;
  const bool ended = lots == OpenLots(maker_slot);
  const bool is_used_up = lots >= old_lots;
  const bool shares = SharesLock(maker_slot);
  digest_ -= OrderDigest(maker);
  if (ended) {
    ShowAll(maker_slot);
  }
  book_.Reduce(symbol, maker_slot, lots);
  maker.prevented_lots += lots;
  NotePurchase(maker_slot, -lots);
  if (ended) {
    book_.Remove(symbol, maker_slot);
  } else {
    digest_ += OrderDigest(maker);
  }
  if (symbol.is_contract) {
    contracts_->CountOpen(maker_slot, -lots);
  }
  if (shares) {
    UnlockPrevented(maker_slot, lots);
  } else if (match.transfer.lots == 0) {
    UnlockResting(symbol, maker, lots);
  }
  ReportOrder(symbol, maker,
              {.type = ExecType::TRADE_PREVENTION,
               .status = ended ? OrderStatus::EXPIRED_IN_MATCH : OpenStatus(maker),
               .end_reason = EndReason::SELF_TRADE,
               .liquidity = static_cast<std::uint8_t>(match.id == 0 ? sbe::Liquidity::NONE
                                                                    : sbe::Liquidity::MAKER),
               .last_price_ticks = maker.price_ticks,
               .last_lots = lots,
               .last_quote = maker.side == kBuy ? match.transfer.cost : match.transfer.proceeds,
               .trade_id = match.id,
               .counter_order_id = taker.order->id,
               .ended = ended});
  events_.NameTradeGroup(match.trade_group);
  ReportBook(symbol, is_used_up ? sbe::BookAction::REMOVE : sbe::BookAction::REDUCE, maker,
             maker.price_ticks, old_lots);
  if (ended) {
    ForgetOrder(maker_slot);
    return;
  }
  if (shares) {
    ReportPreventedPair(taker, maker_slot, lots);
  }
  if (is_used_up) {
    ShowNext(maker_slot);
  }
}

bool MatchingEngine::Impl::BudgetIsSpent(const Taker& taker, std::int64_t last_price_ticks) const {
  const LevelAt& next = taker.symbol->BestOpposite(taker.order->side);
  const std::int64_t price = next.slot != 0 ? next.price_ticks : last_price_ticks;
  return taker.symbol->AffordableLots(taker.budget, price) == 0;
}

// After the loop: the taker is done, rests, or its remainder expires.
void MatchingEngine::Impl::FinishTaker(Taker& taker) {
  Order& order = *taker.order;
  const bool executed = order.CumulativeLots() > 0;
  const auto expire = [&] {
    ExpireTaker(taker, taker.symbol->IsCollecting()         ? EndReason::PRICE_RANGE
                       : order.type == kMarket && !executed ? EndReason::NO_LIQUIDITY
                                                            : EndReason::IMMEDIATE_REMAINDER);
  };
  if (taker.is_budget) {
    if (taker.done) {
      EndTaker(taker, OrderStatus::FILLED);
    } else {
      expire();
    }
    return;
  }
  if (order.leaves_lots == 0) {
    EndTaker(taker, DoneStatus(order));
    return;
  }
  if (order.type == kMarket || order.time_in_force != kGoodTillCancel) {
    expire();
    return;
  }
  RestOrder(*taker.symbol, taker.slot, taker.attached);
}

void MatchingEngine::Impl::RestOrder(Symbol& symbol, std::uint32_t slot, bool is_attached) {
  const Order& order = book_.orders[slot];
  book_.Rest(symbol, slot);
  if (order.is_extended) [[unlikely]] {
    HideRest(slot, triggers_[slot].display_lots);
    if (symbol.is_contract) {
      contracts_->CountOpen(slot, order.leaves_lots);
    }
  }
  if (!is_attached) {
    AttachOrder(slot);
  }
  digest_ += OrderDigest(order);
  RememberOrder(order, OpenStatus(order));
  ReportBook(symbol, sbe::BookAction::ADD, order, 0, 0);
}

void MatchingEngine::Impl::ExpireTaker(Taker& taker, EndReason reason) {
  UnlockTaker(taker, taker.is_budget ? 0 : taker.order->leaves_lots);
  ReportOrder(*taker.symbol, *taker.order,
              {.type = ExecType::EXPIRED,
               .status = OrderStatus::EXPIRED,
               .end_reason = reason,
               .quote_quantity = taker.quote_quantity,
               .ended = true});
  EndTaker(taker, OrderStatus::EXPIRED);
}

void MatchingEngine::Impl::EndTaker(Taker& taker, OrderStatus status) {
  RememberOrder(*taker.order, status);
  if (taker.attached) {
    ForgetOrder(taker.slot);
  } else {
    FreeOrder(taker.slot);
  }
}

void MatchingEngine::Impl::UnlockTaker(const Taker& taker, std::int64_t lots) {
  if (taker.unit_lock != 0 && lots != 0) {
    ledger_.Lock(taker.account, taker.symbol->LockedAsset(taker.order->side),
                 -taker.unit_lock * lots);
  }
}

Executable MatchingEngine::Impl::Probe(std::uint32_t account, const Symbol& symbol,
                                       const OrderRequest& request) const {
  Executable found;
  const std::uint32_t account_symbol =
      FindAccountSymbol(account, static_cast<std::uint32_t>(&symbol - symbols_));
  const bool has_own = account_symbol != 0 && account_symbols_[account_symbol].open_count != 0;
  const bool may_meet_own =
      request.self_trade_prevention != 0 && (has_own || terms_.Of(account).trade_group != 0);
  // If no single order matters, a whole level is counted at once.
  const bool by_level = symbol.IsExact() && !may_meet_own && !request.IsBudget();
  const bool buys = request.side == kBuy;
  std::int64_t leaves = request.quantity_lots;
  Int128 budget = request.quote_quantity;
  const BookHalf& half = symbol.Side(buys ? kSell : kBuy);
  for (LevelAt at = half.best; at.slot != 0; at = book_.NextWorse(half, at)) {
    const PriceLevel& level = book_.Level(at.slot);
    if ((request.price_ticks != 0 &&
         (buys ? at.price_ticks > request.price_ticks : at.price_ticks < request.price_ticks)) ||
        !symbol.trade_range.Has(at.price_ticks)) {
      break;
    }
    if (by_level) {
      const std::int64_t lots = std::min(leaves, level.total_lots);
      found.lots += lots;
      found.quote += symbol.FloorNotional128(at.price_ticks, lots);
      leaves -= lots;
      if (leaves == 0) {
        return found;
      }
      continue;
    }
    // False: nothing more is executed.
    const auto meet = [&](std::uint32_t slot, std::int64_t shown) {
      const std::int64_t wanted =
          request.IsBudget()
              ? symbol.AffordableLots(static_cast<std::int64_t>(budget), at.price_ticks)
              : leaves;
      if (wanted == 0) {
        return false;
      }
      if (may_meet_own && IsOwn(slot, account)) {
        const bool shrinks = request.self_trade_prevention >= kDecrement && !request.IsBudget();
        const std::int64_t lost = shrinks ? std::min(leaves, shown) : 0;
        if (lost != 0 && ExchangesWith(slot, account, request.self_trade_prevention)) {
          found.quote += symbol.CeilNotional128(at.price_ticks, lost);
        }
        leaves -= lost;
        return shrinks || request.self_trade_prevention == kExpireMaker;
      }
      const std::int64_t lots = std::min(wanted, shown);
      const Int128 quote = buys ? symbol.CeilNotional128(at.price_ticks, lots)
                                : symbol.FloorNotional128(at.price_ticks, lots);
      found.lots += lots;
      found.quote += quote;
      leaves -= lots;
      budget -= quote;
      return !request.IsBudget() || lots == shown;
    };
    std::uint32_t icebergs = 0;
    for (std::uint32_t slot = level.first; slot != 0; slot = book_.orders[slot].next) {
      if (!meet(slot, book_.orders[slot].leaves_lots)) {
        return found;
      }
      if (HiddenLots(slot) != 0) [[unlikely]] {
        scratch_[icebergs++] = slot;
      }
    }
    // What they show next is behind all others, in the same order.
    for (std::int64_t part = 0; icebergs != 0; ++part) {
      const std::uint32_t count = std::exchange(icebergs, 0);
      for (std::uint32_t i = 0; i < count; ++i) {
        const std::uint32_t slot = scratch_[i];
        const Trigger& iceberg = triggers_[slot];
        const std::int64_t hidden = iceberg.hidden_lots - part * iceberg.display_lots;
        if (!meet(slot, std::min(hidden, iceberg.display_lots))) {
          return found;
        }
        if (hidden > iceberg.display_lots) {
          scratch_[icebergs++] = slot;
        }
      }
    }
  }
  return found;
}

}  // namespace lockstep
