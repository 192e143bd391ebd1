#include "engine/perpetual/risk_cycle.h"

#include <algorithm>
#include <optional>

#include "base/power_of_ten.h"
#include "engine/events/session_reporter.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/state/order_visits.h"

namespace lockstep {
namespace {

sbe::HoldingChange::Value ToSbe(PositionChangeReason change) {
  switch (change) {
    case PositionChangeReason::kFunding:
      return sbe::HoldingChange::FUNDING;
    case PositionChangeReason::kRemainder:
      return sbe::HoldingChange::REST;
    case PositionChangeReason::kTakeover:
      return sbe::HoldingChange::TAKEOVER;
    case PositionChangeReason::kDeleveraging:
      return sbe::HoldingChange::DELEVERAGING;
    case PositionChangeReason::kDelisting:
      return sbe::HoldingChange::DELISTING;
    case PositionChangeReason::kLiquidationFee:
    case PositionChangeReason::kHaircut:  // older clients know no other payment to a fund
      return sbe::HoldingChange::LIQUIDATION_FEE;
  }
  return sbe::HoldingChange::NONE;
}

}  // namespace

void RiskCycle::Run(bool is_new_second) {
  if (is_new_second) {
    // Takeovers know only the loss between the settled marks and the current ones.
    const bool marks_wait =
        state_.awaits_funds && !state_.risk.is_settled && state_.risk.Has(Safeguard::kOneMove);
    for (const SymbolSlot slot : engine_.symbols.slots()) {
      if (state_.IsContract(slot)) {
        OnSecond(slot, marks_wait);
      }
    }
    if (!marks_wait) {
      BeginMarginChecks(state_.risk);
    }
    state_.awaits_funds = true;
    state_.has_work = true;
  }
  if (!state_.has_work) {
    return;
  }
  reports_ = 0;
  // Since rules 8 a delisted contract closes last. Otherwise the winners would be paid before a fund
  // has recovered its deficit from them.
  const bool closes_last = state_.risk.Has(Safeguard::kDeficitsFirst);
  bool is_done = orders_.ExpireOrders(engine_.engine_limits().positions_in_entry);
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    if (state_.IsContract(slot)) {
      is_done =
          ContinueFunding(state_.risk, *this, slot, engine_.engine_limits().positions_in_entry) &&
          is_done;
      is_done = (closes_last || ContinueClosing(slot)) && is_done;
    }
  }
  bool has_checked = CheckMargins(state_.risk, *this,
                                  {.max_steps = engine_.engine_limits().steps_in_entry,
                                   .calls_margin = engine_.rules() >= kRulesOfMarginCalls});
  if (has_checked && state_.awaits_funds) {
    has_checked = RunFunds();
    state_.awaits_funds = !has_checked;
  }
  if (has_checked && closes_last) {
    for (const SymbolSlot slot : engine_.symbols.slots()) {
      is_done = (!state_.IsContract(slot) || ContinueClosing(slot)) && is_done;
    }
  }
  state_.has_work = !is_done || !has_checked;
}

bool RiskCycle::RunFunds() {
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    if (state_.IsContract(slot) && !IsBusy()) {
      RunFund(state_.risk, *this, slot);
      orders_.TriggerByMark(slot);
    }
  }
  EndSecond(state_.risk);
  return !IsBusy();
}

ContractBook RiskCycle::ReadBook(SymbolSlot slot) {
  const Symbol& symbol = engine_.symbols[slot];
  const std::int64_t unit = PowerOfTen(kContractScale - symbol.record.price_scale);
  // A reducing order needs no margin, so its price may be beyond any amount.
  const auto cut = [&](std::int64_t ticks) { return std::min(ticks, limits::kMaxAmount / unit); };
  const LevelAt& bid = symbol.BestOpposite(kSell);
  const LevelAt& ask = symbol.BestOpposite(kBuy);
  ContractBook book{.top = {.bid = bid.slot == 0 ? 0 : cut(bid.price_ticks) * unit,
                            .ask = ask.slot == 0 ? 0 : cut(ask.price_ticks) * unit,
                            .last_trade = cut(symbol.record.last_price_ticks) * unit},
                    .impact_bid = 0,
                    .impact_ask = 0};
  if (state_.Contract(slot).prices.IsSampleDue(engine_.clock.now_ns)) {
    book.impact_bid = orders_.simulator().ImpactOf(slot, kBuy);
    book.impact_ask = orders_.simulator().ImpactOf(slot, kSell);
  }
  return book;
}

void RiskCycle::OnSecond(SymbolSlot slot, bool marks_wait) {
  const Symbol& symbol = engine_.symbols[slot];
  // All positions must close at one mark and after the same fundings, or the sums do not balance.
  if (state_.risk.Contract(slot).is_closing || symbol.IsClosed()) {
    return;
  }
  ContractPrices& prices = state_.Contract(slot).prices;
  const PriceGuards guards{.safeguards = state_.risk.safeguards(),
                           .is_halted = state_.IsHalted(slot),
                           .first_rate_ppm = state_.risk.Contract(slot).spec.tiers.front().rate_ppm,
                           .settled_mark = state_.risk.Contract(slot).settled_mark,
                           .is_fund_overloaded = ExcessOfFund(state_.risk, slot) != 0};
  if (marks_wait) {
    return positions_.WriteMarkPrice(slot,
                                     {.next_funding_rate = prices.estimated_funding_rate(guards),
                                      .premium = std::nullopt,
                                      .is_funded = false,
                                      .is_behind = true});
  }
  const bool is_sample_due = prices.IsSampleDue(engine_.clock.now_ns);
  const ContractBook book = ReadBook(slot);
  const std::optional<DueFunding> funding = prices.OnSecond(engine_.clock.now_ns, book, guards);
  if (prices.mark() != 0) {
    SetMark(state_.risk, slot, prices.mark());
  }
  SetStale(state_.risk, slot, prices.is_stale());
  if (funding.has_value() && funding->rate != 0) {
    BeginFunding(state_.risk, slot, funding->rate);
  }
  positions_.WriteMarkPrice(
      slot,
      {.next_funding_rate = prices.estimated_funding_rate(guards),
       .premium = is_sample_due && !prices.is_stale()
                      ? std::optional(PremiumOf(prices.index(), book.impact_bid, book.impact_ask))
                      : std::nullopt,
       .is_funded = funding.has_value(),
       .is_behind = state_.awaits_funds});
}

// Cancels the orders first, and then closes all positions.
bool RiskCycle::ContinueClosing(SymbolSlot slot) {
  Symbol& symbol = engine_.symbols[slot];
  const std::int64_t closes_ns = state_.Contract(slot).closes_ns;
  if (closes_ns == 0 || closes_ns > engine_.clock.now_ns || symbol.IsClosed()) {
    return true;
  }
  if (!state_.risk.Contract(slot).is_closing) {
    engine_.symbols.SetStatus(symbol, sbe::TradingStatus::CANCEL_ONLY);
    for (std::uint32_t cancelled = 0; cancelled < engine_.engine_limits().positions_in_entry;
         ++cancelled) {
      const OrderSlot order = FirstOpenOrder(engine_.orders, symbol);
      if (order == 0) {
        BeginClosing(state_.risk, slot);
        break;
      }
      matcher_.Cancel(order, EndReason::DELISTED);
    }
  }
  if (!state_.risk.Contract(slot).is_closing ||
      !lockstep::ContinueClosing(state_.risk, *this, slot,
                                 engine_.engine_limits().positions_in_entry)) {
    return false;
  }
  engine_.symbols.SetStatus(symbol, sbe::TradingStatus::CLOSED);
  reporter_.PublishDefinition(symbol);
  return true;
}

// ---- FuturesHost ----

void RiskCycle::CancelOrders(const MarginGroup& group) {
  const auto cancel_in = [&](SymbolSlot contract) {
    const std::uint32_t pair = engine_.orders.pairs.Find(AccountSlot{group.account}, contract);
    ForEachOfPair(engine_.orders, pair, [&](OrderSlot slot) {
      if (group.contract == 0 || state_.OrderAt(slot).side == group.side) {
        matcher_.Cancel(slot, EndReason::LIQUIDATION);
        ++reports_;
      }
    });
  };
  if (group.contract != 0) {
    cancel_in(static_cast<SymbolSlot>(group.contract));
    return;
  }
  // An account that has only stop orders on a contract has no contract account there.
  for (const SymbolSlot slot : engine_.symbols.slots()) {
    if (state_.IsContract(slot)) {
      const std::uint32_t contract_account = state_.risk.FindContractAccount(group.account, slot);
      if (contract_account == 0 || !state_.risk.ContractAccountAt(contract_account).is_isolated) {
        cancel_in(slot);
      }
    }
  }
}

void RiskCycle::CancelExcessOrders(std::uint32_t account) {
  const std::uint32_t before = engine_.orders.count();
  orders_.surplus().CancelExcess(AccountSlot{account});
  reports_ += before - engine_.orders.count();
}

void RiskCycle::Trade(const ForcedOrder& order, ForcedTrades& trades) {
  const SymbolRecord& record = engine_.symbols[static_cast<SymbolSlot>(order.contract)].record;
  const std::uint64_t before = record.last_execution_id;
  orders_.PlaceForced(order, trades);
  reports_ += record.last_execution_id - before;
}

void RiskCycle::Report(const PositionReport& report) {
  if (FuturesState::IsFund(report.account)) {
    return;
  }
  const AccountSlot account{report.account};
  const auto symbol = static_cast<SymbolSlot>(report.contract);
  const bool is_closed = report.lots != 0;
  const bool has_trade_id = is_closed && engine_.rules() >= kRulesOfClosingTradeIds;
  positions_.ReportPosition(
      account, symbol, report.side,
      {.what = ToSbe(report.change),
       .profit = report.profit,
       .amount = ToSbe(report.change) == sbe::HoldingChange::LIQUIDATION_FEE ? report.amount : 0,
       .funding = report.change == PositionChangeReason::kFunding ? report.amount : report.funding,
       .closed_lots = report.was_short ? -report.lots : report.lots,
       .closed_notional = is_closed ? report.amount : 0,
       .trade_id = has_trade_id ? engine_.symbols.NextTradeId(engine_.symbols[symbol]) : 0,
       .is_haircut = report.change == PositionChangeReason::kHaircut});
  if (is_closed) {
    SessionReporter(engine_, reporter_.events())
        .SendToAll(engine_.accounts[account].id,
                   {.bought_lots = report.was_short ? report.lots : -report.lots,
                    .notional = report.amount,
                    .symbol = engine_.symbols[symbol].record.id,
                    .cause = static_cast<std::uint8_t>(ToSbe(report.change))});
  }
  const std::uint32_t pair = engine_.orders.pairs.Find(account, symbol);
  orders_.surplus().CancelLarger(pair, kNoOrder);
  orders_.surplus().CancelUncovered(pair);
}

}  // namespace lockstep
