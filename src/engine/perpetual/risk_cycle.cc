// What time brings to perpetual contracts, before the commands of an entry: prices, funding,
// liquidations, and the end of a delisted contract.
#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "base/power_of_ten.h"
#include "engine/engine_core.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/HoldingChange.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kTrading = 1;  // TradingStatus
constexpr std::uint8_t kCancelOnly = 3;
constexpr std::uint8_t kClosed = 5;

sbe::HoldingChange::Value NameOf(HoldingChange change) {
  switch (change) {
    case HoldingChange::kFunding:
      return sbe::HoldingChange::FUNDING;
    case HoldingChange::kRest:
      return sbe::HoldingChange::REST;
    case HoldingChange::kTakeover:
      return sbe::HoldingChange::TAKEOVER;
    case HoldingChange::kDeleveraging:
      return sbe::HoldingChange::DELEVERAGING;
    case HoldingChange::kDelisting:
      return sbe::HoldingChange::DELISTING;
    case HoldingChange::kLiquidationFee:
      return sbe::HoldingChange::LIQUIDATION_FEE;
  }
  return sbe::HoldingChange::NONE;
}

}  // namespace

ContractBook MatchingEngine::Impl::Contracts::BookOf(std::uint32_t slot) const {
  const Symbol& symbol = engine_.symbols_[slot];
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
  if (contracts_[slot].prices.IsSampleDue(engine_.now_ns_)) {
    book.impact_bid = ImpactOf(slot, kBuy);
    book.impact_ask = ImpactOf(slot, kSell);
  }
  return book;
}

bool MatchingEngine::Impl::Contracts::IsHalted(std::uint32_t slot) const {
  const std::int64_t closes_ns = contracts_[slot].closes_ns;
  const bool closes = closes_ns != 0 && closes_ns <= engine_.now_ns_;
  return engine_.symbols_[slot].record.status != kTrading && !closes &&
         state_.Has(Safeguard::kHaltFreezes);
}

void MatchingEngine::Impl::Contracts::OpenEntry(bool is_new_second) {
  if (is_new_second) {
    for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
      if (IsContract(slot)) {
        OnSecond(slot, awaits_funds_);
      }
    }
    BeginMarginChecks(state_);
    awaits_funds_ = true;
    has_work_ = true;
  }
  if (!has_work_) {
    return;
  }
  // Since rules 8 a delisted contract closes last. Otherwise the winners would be paid before a fund
  // has recovered its deficit from them.
  const bool closes_last = state_.Has(Safeguard::kDeficitsFirst);
  bool is_done = true;
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot)) {
      is_done = ContinueFunding(state_, *this, slot, engine_.limits_.positions_in_entry) && is_done;
      is_done = (closes_last || ContinueClosing(slot)) && is_done;
    }
  }
  const bool has_looked = CheckMargins(state_, *this,
                                       {.max_steps = engine_.limits_.steps_in_entry,
                                        .calls_margin = engine_.rules() >= kRulesOfMarginCalls});
  if (has_looked && std::exchange(awaits_funds_, false)) {
    for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
      if (IsContract(slot)) {
        RunFund(state_, *this, slot);
        ReachByMark(slot);
      }
    }
    EndSecond(state_);
  }
  for (std::uint32_t slot = 1; has_looked && closes_last && slot <= engine_.symbol_count_; ++slot) {
    is_done = (!IsContract(slot) || ContinueClosing(slot)) && is_done;
  }
  has_work_ = !is_done || !has_looked;
}

void MatchingEngine::Impl::Contracts::OnSecond(std::uint32_t slot, bool is_behind) {
  const Symbol& symbol = engine_.symbols_[slot];
  // All holdings must be closed at one mark and after the same fundings, or the money does not balance.
  if (state_.Contract(slot).is_closing || symbol.record.status == kClosed) {
    return;
  }
  ContractPrices& prices = contracts_[slot].prices;
  const bool is_sample_due = prices.IsSampleDue(engine_.now_ns_);
  const ContractBook book = BookOf(slot);
  const PriceGuards guards{.safeguards = state_.safeguards(),
                           .is_halted = IsHalted(slot),
                           .first_rate_ppm = state_.Contract(slot).terms.tiers.front().rate_ppm,
                           .settled_mark = state_.Contract(slot).settled_mark};
  const std::optional<DueFunding> funding = prices.OnSecond(engine_.now_ns_, book, guards);
  if (prices.mark() != 0) {
    SetMark(state_, slot, prices.mark());
  }
  SetStale(state_, slot, prices.is_stale());
  if (funding.has_value() && funding->rate != 0) {
    BeginFunding(state_, slot, funding->rate);
  }
  engine_.events_.WriteMarkPrice(
      symbol,
      {.mark = state_.Contract(slot).mark,
       .index = prices.index(),
       .funding_rate = prices.last_funding_rate(),
       .next_funding_rate = prices.estimated_funding_rate(guards),
       .next_funding_ns = prices.next_funding_ns(),
       .premium = is_sample_due && !prices.is_stale()
                      ? std::optional(PremiumOf(prices.index(), book.impact_bid, book.impact_ask))
                      : std::nullopt,
       .open_lots = state_.Contract(slot).long_lots,
       .fund_equity = EquityOfFund(state_, slot),
       .fund_lots = state_.PositionAt(state_.PositionOfFund(slot)).lots,
       .is_stale = prices.is_stale(),
       .is_funded = funding.has_value(),
       .is_behind = is_behind});
}

// Orders go first, then all holdings.
bool MatchingEngine::Impl::Contracts::ContinueClosing(std::uint32_t slot) {
  Symbol& symbol = engine_.symbols_[slot];
  const std::int64_t closes_ns = contracts_[slot].closes_ns;
  if (closes_ns == 0 || closes_ns > engine_.now_ns_ || symbol.record.status == kClosed) {
    return true;
  }
  if (!state_.Contract(slot).is_closing) {
    engine_.SetStatus(symbol, kCancelOnly);
    for (std::uint32_t cancelled = 0; cancelled < engine_.limits_.positions_in_entry; ++cancelled) {
      const LevelAt& bid = symbol.Side(kBuy).best;
      const LevelAt& best = bid.slot != 0 ? bid : symbol.Side(kSell).best;
      const std::uint32_t order =
          best.slot != 0 ? engine_.book_.Level(best.slot).first : symbol.FirstWaiting();
      if (order == 0) {
        BeginClosing(state_, slot);
        break;
      }
      engine_.CancelResting(order, EndReason::DELISTED, {});
    }
  }
  if (!state_.Contract(slot).is_closing ||
      !lockstep::ContinueClosing(state_, *this, slot, engine_.limits_.positions_in_entry)) {
    return false;
  }
  engine_.SetStatus(symbol, kClosed);
  engine_.DefineSymbol(symbol);
  return true;
}

// ---- what the rules need from the order books ----

void MatchingEngine::Impl::Contracts::CancelOrders(const MarginGroup& scope) {
  const auto cancel_in = [&](std::uint32_t contract) {
    const std::uint32_t pair = engine_.FindAccountSymbol(scope.account, contract);
    std::uint32_t next = 0;
    for (std::uint32_t slot = pair == 0 ? 0 : engine_.account_symbols_[pair].oldest; slot != 0;
         slot = next) {
      next = engine_.book_.orders[slot].newer;
      if (scope.contract == 0 || orders_[slot].side == scope.side) {
        engine_.CancelResting(slot, EndReason::LIQUIDATION, {});
      }
    }
  };
  if (scope.contract != 0) {
    cancel_in(scope.contract);
    return;
  }
  // An account has no stake in a contract in which it has only orders with a trigger.
  for (std::uint32_t slot = 1; slot <= engine_.symbol_count_; ++slot) {
    if (IsContract(slot)) {
      const std::uint32_t contract_account = state_.FindContractAccount(scope.account, slot);
      if (contract_account == 0 || !state_.ContractAccountAt(contract_account).is_isolated) {
        cancel_in(slot);
      }
    }
  }
}

void MatchingEngine::Impl::Contracts::Trade(const ForcedOrder& order, ForcedTrades& trades) {
  Symbol& symbol = engine_.symbols_[order.contract];
  const std::uint8_t side = order.is_buy ? kBuy : kSell;
  const std::uint32_t account =
      FuturesState::IsFund(order.account) ? contracts_[order.contract].fund : order.account;
  const std::uint32_t pair = engine_.FindAccountSymbol(account, order.contract);
  const bool has_place = state_.Has(Safeguard::kFreePlace) ||
                         engine_.book_.orders.in_use() < engine_.SizeOf(Pool::kOrders);
  // It is tried again in the next second.
  if (symbol.record.status != kTrading || !symbol.Crosses(side, order.limit_ticks) || pair == 0 ||
      !has_place) {
    return;
  }
  // Clients know liquidations by this beginning.
  constexpr std::string_view kPrefix = "autoclose-";
  std::array<char, limits::kMaxClientOrderIdBytes> id{};
  std::ranges::copy(kPrefix, id.begin());
  const char* const end = std::to_chars(id.data() + kPrefix.size(), id.data() + id.size(),
                                        symbol.record.last_order_id + 1)
                              .ptr;
  engine_.pair_ = pair;
  engine_.symbol_ = order.contract;
  forced_ = &trades;
  const Taker taker =
      Place(account, {.price_ticks = order.limit_ticks,
                      .quantity_lots = order.lots,
                      .quote_quantity = 0,
                      .side = side,
                      .type = kLimit,
                      .time_in_force = kImmediateOrCancel,
                      .self_trade_prevention = 0,
                      .client_id = {id.data(), static_cast<std::size_t>(end - id.data())},
                      .holding_side = order.side});
  forced_ = nullptr;
  // Those whose triggers it has reached trade later in this entry.
  if (taker.last_fill_price_ticks != 0) {
    engine_.ReachByTrades(taker);
  }
}

void MatchingEngine::Impl::Contracts::CallMargin(const MarginGroup& scope) {
  ForEachPosition(state_, scope, [&](std::uint32_t holding) {
    const ContractAccount& contract_account = state_.ContractAccountOf(holding);
    const Position& one = state_.PositionAt(holding);
    const FuturesContract& contract = state_.Contract(contract_account.contract);
    engine_.events_.WriteMarginCall(
        engine_.accounts_[scope.account].id, engine_.symbols_[contract_account.contract], one,
        {.wallet = state_.Account(scope.account).wallet,
         .mark = contract.mark,
         .profit = ProfitOf(contract, one),
         .maintenance = contract.terms.Maintenance(contract.terms.Value(one.lots, contract.mark)),
         .side = state_.SideOf(holding),
         .is_isolated = contract_account.is_isolated});
  });
}

void MatchingEngine::Impl::Contracts::Report(const PositionReport& report) {
  if (FuturesState::IsFund(report.account)) {
    return;
  }
  const bool is_closed = report.lots != 0;
  ReportPosition(
      report.account, report.contract, report.side,
      {.what = NameOf(report.change),
       .profit = report.profit,
       .amount = report.change == HoldingChange::kLiquidationFee ? report.amount : 0,
       .funding = report.change == HoldingChange::kFunding ? report.amount : report.funding,
       .closed_lots = report.was_short ? -report.lots : report.lots,
       .closed_notional = is_closed ? report.amount : 0});
  const std::uint32_t pair = engine_.FindAccountSymbol(report.account, report.contract);
  CancelLarger(pair, 0);
  CancelUncovered(pair);
}

}  // namespace lockstep
