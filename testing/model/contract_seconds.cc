// docs/reference/futures-rules.md §6 and §8.
#include <algorithm>
#include <cstdlib>
#include <map>
#include <ranges>
#include <set>
#include <tuple>

#include "testing/model/contracts.h"
#include "testing/model/futures_prices.h"
#include "testing/model/futures_trial.h"

namespace lockstep::model {

std::vector<std::uint32_t> Contracts::InOrder() const {
  const auto known = std::views::keys(futures_.contracts);
  std::vector<std::uint32_t> ids(known.begin(), known.end());
  std::ranges::sort(ids, {}, [&](std::uint32_t id) { return engine_.symbols_.at(id).number; });
  return ids;
}

void Contracts::BeginEntry(bool is_new_second) {
  const bool marks_wait = futures_.holds_gains && futures_.funds_wait && !futures_.is_settled;
  for (const std::uint32_t id : is_new_second ? InOrder() : std::vector<std::uint32_t>()) {
    OnSecond(id, marks_wait);
  }
  if (is_new_second && !futures_.contracts.empty() && !marks_wait) {
    futures_.waiting.splice(futures_.waiting.end(), futures_.queued);
    futures_.waiting.splice(futures_.waiting.end(), futures_.scheduled);
    futures_.is_settled = false;
    futures_.thresholds_from = 0;
    futures_.funds_wait = true;
    futures_.has_work = true;
  }
  if (!futures_.has_work) {
    return;
  }
  bool is_done = ExpireOrders();
  for (const std::uint32_t id : InOrder()) {
    is_done = Visit(id) && is_done;
    is_done = (futures_.has_safeguards || Close(id)) && is_done;
  }
  const bool has_checked =
      futures_.has_safeguards ? Settle() && SendForcedOrders() : CheckMargins();
  if (has_checked && std::exchange(futures_.funds_wait, false)) {
    for (const std::uint32_t id : InOrder()) {
      if (!futures_.contracts.at(id).prices.is_stale) {
        RunFund(id);
        engine_.CheckTriggers(engine_.symbols_.at(id), 0, true);
      }
    }
    for (auto& [id, contract] : futures_.contracts) {
      contract.old_debt =
          HeldByFund(id) != 0 ? contract.old_debt : std::min(contract.old_debt, DebtOf(id));
    }
  }
  for (const std::uint32_t id : InOrder()) {
    is_done = (!futures_.has_safeguards || !has_checked || Close(id)) && is_done;
  }
  futures_.has_work = !is_done || !has_checked;
}

bool Contracts::IsHalted(const Symbol& symbol) const {
  const std::int64_t closes_ns = futures_.contracts.at(symbol.id).closes_ns;
  return futures_.has_safeguards && symbol.status != sbe::TradingStatus::TRADING &&
         (closes_ns == 0 || engine_.now_ns_ < closes_ns);
}

void Contracts::OnSecond(std::uint32_t id, bool marks_wait) {
  Contract& contract = futures_.contracts.at(id);
  const Symbol& symbol = engine_.symbols_.at(id);
  if (contract.is_closing || symbol.status == sbe::TradingStatus::CLOSED) {
    return;
  }
  // One trial per side, at the previous second's prices.
  std::map<bool, FuturesTrial> trials;
  for (const bool is_buy : {false, true}) {
    if (futures_.has_safeguards && IsSampleDue(contract, engine_.now_ns_)) {
      trials.try_emplace(is_buy, futures_, engine_.symbols_);
    }
  }
  const auto can_trade = [&](const Order& maker, std::int64_t lots) {
    FuturesTrial& trial = trials.at(maker.IsBuy());
    return !trial.HasCancelled(maker) && trial.CanAfford(BookingsOf(symbol, maker, {}, lots).maker);
  };
  const PriceUpdate update =
      marks_wait ? PriceUpdate{.premium = {}, .estimated_rate = EstimatedRate(contract, true)}
                 : UpdatePrices(contract, symbol, engine_.now_ns_,
                                {futures_.has_safeguards, IsHalted(symbol), can_trade,
                                 futures_.holds_gains && ExcessOf(id) > 0});
  if (update.is_funded && contract.prices.last_rate != 0) {
    contract.funding_index += Wide{contract.mark} * contract.prices.last_rate;
    contract.next_visit = ledger_.OpenedAfter(id, 0);
    if (futures_.has_safeguards) {
      ledger_.BookFunding({FundOf(id), id});
    }
  }
  MarkDetails details{.update = update,
                      .fund_equity = ledger_.HealthOf({FundOf(id)}).equity,
                      .fund_lots = ledger_.PositionOf({FundOf(id), id}).lots,
                      .is_behind = futures_.funds_wait};
  ledger_.ForEachPosition(id, [&](const PositionKey&, const Position& position) {
    details.long_lots += std::max<std::int64_t>(0, position.lots);
  });
  engine_.events_.MarkPrice(engine_.AddressOf(0, id), contract, details);
}

bool Contracts::Visit(std::uint32_t id) {
  Contract& contract = futures_.contracts.at(id);
  if (contract.is_closing) {
    return true;
  }
  std::uint32_t left = engine_.limits_.positions_in_entry;
  for (const PositionKey& key :
       contract.next_visit == 0 ? std::vector<PositionKey>() : ledger_.PositionsIn(id)) {
    if (ledger_.PositionOf(key).number < contract.next_visit) {
      continue;
    }
    if (left-- == 0) {
      contract.next_visit = ledger_.PositionOf(key).number;
      return false;
    }
    const Wide paid = ledger_.BookFunding(key);
    if (contract.is_reviewed) {
      ledger_.ScheduleCheck(ledger_.MarginGroupOf(key));
    }
    if (paid != 0) {
      ReportForced(key, {.what = sbe::HoldingChange::FUNDING, .funding = -paid});
    }
  }
  contract.next_visit = 0;
  contract.is_reviewed = false;
  EmptyPot(id);
  return true;
}

void Contracts::EmptyPot(std::uint32_t id) {
  ledger_.AddBalance(FundOf(id), std::exchange(futures_.contracts.at(id).pot, 0));
}

std::int64_t Contracts::MarkTicks(const Symbol& symbol, bool is_rising) const {
  const Wide tick = PowerOfTen(8 - symbol.price_scale);
  const Wide mark = futures_.contracts.at(symbol.id).mark;
  return Narrow(is_rising ? RoundDown(mark, tick) : RoundUp(mark, tick));
}

bool Contracts::ExpireOrders() {
  for (std::uint32_t ended = 0;; ++ended) {
    // The end of an opening order can make its exits due.
    std::map<std::tuple<std::int64_t, std::uint64_t, std::uint32_t>, const Order*> due;
    for (const auto& [contract, spec] : futures_.contracts) {
      const Symbol& symbol = engine_.symbols_.at(contract);
      for (const auto& [id, order] : symbol.orders) {
        const std::int64_t expires_s = ExpiryOf(symbol, order);
        if (expires_s != 0 && expires_s <= engine_.now_ns_ / 1'000'000'000) {
          due[{expires_s, id, contract}] = &order;
        }
      }
    }
    if (due.empty() || ended == engine_.limits_.positions_in_entry) {
      return due.empty();
    }
    if (const Order& order = *due.begin()->second; order.is_exit) {
      CancelUnsolicited(order, sbe::EndReason::HOLDING_REDUCED);
    } else {
      engine_.EndResting(engine_.symbols_.at(order.symbol), order.id, sbe::ExecType::EXPIRED,
                         sbe::OrderStatus::EXPIRED, sbe::EndReason::GOOD_TILL_DATE, {});
    }
  }
}

// ---- §8 ----

void Contracts::CloseOffBook(const PositionKey& key, Change change, std::int64_t lots,
                             Wide notional) {
  const std::int64_t held = ledger_.PositionOf(key).lots > 0 ? lots : -lots;
  const Booked booked = ledger_.Book({.key = key, .lots = -held, .notional = notional});
  if (change != sbe::HoldingChange::DELISTING) {
    const PositionKey fund{FundOf(key.contract), key.contract};
    const Wide opened = lots - std::min(lots, ledger_.Closable(fund, held > 0));
    ledger_.Book({.key = fund,
                  .lots = held,
                  .notional = notional,
                  .fee_credit = futures_.holds_gains ? 0 : booked.fee_credit});
    if (futures_.holds_gains && futures_.fees > 0) {
      const Wide paid = std::min(futures_.fees, booked.fee_credit * opened / lots);
      futures_.fees -= paid;
      ledger_.AddBalance(fund.holder, paid);
      ledger_.OpenContractAccount(fund.holder, key.contract).fee_credit += paid;
    }
  }
  ReportForced(key, {.what = change,
                     .profit = booked.profit,
                     .funding = -booked.funding,
                     .closed_lots = held,
                     .closed_notional = notional});
}

std::uint64_t Contracts::FirstToCancel(const Symbol& symbol) {
  for (const bool bids : {true, false}) {
    if (const std::vector<std::uint64_t> ids = symbol.InPriority(bids); !ids.empty()) {
      return ids.front();
    }
  }
  std::set<std::tuple<bool, bool, bool, std::int64_t, std::uint32_t, std::uint64_t>> waiting;
  for (const auto& [id, order] : symbol.orders) {
    if (order.stage == Stage::kUntriggered && order.extreme == 0) {
      waiting.emplace(false, order.on_mark, !order.TriggersOnRise(),
                      order.TriggersOnRise() ? order.trigger : -order.trigger, 0, id);
    } else if (order.stage == Stage::kUntriggered) {
      waiting.emplace(true, order.on_mark, order.IsBuy(),
                      order.IsBuy() ? -order.extreme : order.extreme, order.delta, id);
    }
  }
  const Queue& queue = symbol.next.empty() ? symbol.idle_exits : symbol.next;
  return !waiting.empty() ? std::get<5>(*waiting.begin()) : queue.empty() ? 0 : queue.front();
}

bool Contracts::Close(std::uint32_t id) {
  Contract& contract = futures_.contracts.at(id);
  Symbol& symbol = engine_.symbols_.at(id);
  if (contract.closes_ns == 0 || engine_.now_ns_ < contract.closes_ns ||
      symbol.status == sbe::TradingStatus::CLOSED) {
    return true;
  }
  const std::uint32_t max_items = engine_.limits_.positions_in_entry;
  for (std::uint32_t i = 0; i < max_items && !contract.is_closing; ++i) {
    symbol.status = sbe::TradingStatus::CANCEL_ONLY;
    const std::uint64_t order = FirstToCancel(symbol);
    contract.is_closing = order == 0;
    contract.prices.is_stale =
        contract.prices.is_stale && !(contract.is_closing && futures_.has_safeguards);
    if (order != 0) {
      engine_.CancelResting(symbol, order, sbe::EndReason::DELISTED, {});
    }
  }
  for (std::uint32_t i = 0;
       i < max_items && contract.is_closing && !ledger_.PositionsIn(id).empty(); ++i) {
    const PositionKey key = ledger_.PositionsIn(id).front();
    const std::int64_t lots = ledger_.PositionOf(key).lots;
    if (key.holder < kFirstFund && ledger_.HealthOf(ledger_.MarginGroupOf(key)).equity <= 0) {
      RunLiquidationStep(ledger_.MarginGroupOf(key));
    } else {
      const Wide value = RoundDown(Wide{lots} * contract.mark, ledger_.UnitOf(id));
      contract.pot -= value;
      CloseOffBook(key, sbe::HoldingChange::DELISTING, std::abs(lots), Absolute(value));
    }
  }
  if (!contract.is_closing || !ledger_.PositionsIn(id).empty()) {
    return false;
  }
  EmptyPot(id);
  symbol.status = sbe::TradingStatus::CLOSED;
  ++symbol.sequence;
  engine_.events_.SymbolDefinition(engine_.AddressOf(0, id), symbol, false);
  return true;
}

}  // namespace lockstep::model
