#include "engine/perpetual/perpetual_reporter.h"

#include "engine/events/postings.h"
#include "engine/perpetual/liquidation/deleveraging.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/risk/margin.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/PricePosted.h"
#include "protocol/position_totals.h"

namespace lockstep {

void PerpetualReporter::WriteDefinition(SymbolSlot symbol) const {
  const SymbolRecord& record = engine_.symbols[symbol].record;
  const ContractRecord& contract = state_.Contract(symbol);
  auto event =
      events_.Begin<sbe::ContractDefinition>(events_.context().account, record.id, record.sequence);
  events_.FillReply(event, 0, true);
  event.fundAccount(engine_.accounts[contract.fund].id)
      .fundingInterest(contract.funding.interest)
      .fundingCap(contract.funding.cap)
      .closesNs(contract.closes_ns)
      .symbol(record.id)
      .liquidationFeePpm(state_.risk.Contract(symbol).spec.liquidation_ppm)
      .fundingHours(static_cast<std::uint16_t>(contract.funding.hours))
      .reserved16(0)
      .reserved32(0);
  event.putTiers(reinterpret_cast<const char*>(contract.tiers.data()));
  event.putFeeds(reinterpret_cast<const char*>(contract.feeds.data()));
  events_.Commit(event);
}

void PerpetualReporter::WriteMarkPrice(SymbolSlot symbol, const MarkUpdate& update) const {
  const FuturesState& risk = state_.risk;
  const SymbolRecord& record = engine_.symbols[symbol].record;
  const ContractPrices& prices = state_.Contract(symbol).prices;
  auto event = events_.Begin<sbe::MarkPrice>(0, record.id, record.sequence);
  event.mark(risk.Contract(symbol).mark)
      .index(prices.index())
      .fundingRate(prices.last_funding_rate())
      .nextFundingRate(update.next_funding_rate)
      .nextFundingNs(prices.next_funding_ns())
      .premium(update.premium.value_or(0))
      .openInterest(risk.Contract(symbol).long_lots)
      .fundEquity(EquityOfFund(risk, symbol))
      .fundQuantity(risk.PositionAt(risk.PositionOfFund(symbol)).lots)
      .isStale(prices.is_stale() ? 1 : 0)
      .isFunded(update.is_funded ? 1 : 0)
      .hasPremium(update.premium.has_value() ? 1 : 0)
      .isBehind(update.is_behind ? 1 : 0)
      .reserved32(0);
  events_.Commit(event);
}

void PerpetualReporter::WritePricePosted(std::uint64_t symbol_sequence,
                                         std::uint64_t number) const {
  const CommandContext& context = events_.context();
  auto event = events_.Begin<sbe::PricePosted>(context.account, context.symbol_id, symbol_sequence);
  events_.FillReply(event, 0, true);
  event.number(number);
  events_.Commit(event);
}

void PerpetualReporter::ReportPosition(AccountSlot account, SymbolSlot symbol, PositionSide side,
                                       const PositionChange& change) const {
  const FuturesState& risk = state_.risk;
  const std::uint32_t owner = state_.RiskAccount(account, symbol);
  const std::uint32_t contract_account = symbol == 0 ? 0 : risk.FindContractAccount(owner, symbol);
  const ContractAccount& settings = risk.ContractAccountAt(contract_account);
  const Position& position = settings.positions[side == PositionSide::kShort ? 1 : 0];
  const SymbolRecord& record = engine_.symbols[symbol].record;
  static_assert(sizeof(PositionTotals) <= limits::kMaxClientOrderIdBytes);
  auto event = events_.Begin<sbe::HoldingUpdate, 1>(
      engine_.accounts[account].id, symbol == 0 ? 0 : record.id, symbol == 0 ? 0 : record.sequence);
  events_.FillReply(event, 0, change.is_response);
  event.wallet(risk.Account(owner).wallet)
      .quantity(position.lots)
      .cost(position.cost)
      .isolatedMargin(position.isolated)
      .allIsolated(IsolatedMargins(risk, owner))
      .profit(change.profit)
      .amount(change.amount)
      .funding(change.funding)
      .closedQuantity(change.closed_lots)
      .closedNotional(change.closed_notional)
      .tradeId(change.trade_id)
      .leverage(symbol == 0 ? 0 : risk.LeverageOf(owner, symbol))
      .change(change.what)
      .side(static_cast<sbe::HoldingSide::Value>(side))
      .isIsolated(settings.is_isolated ? 1 : 0)
      .isHedged(risk.Account(owner).is_hedged ? 1 : 0);
  if (engine_.rules() >= kRulesOfSolvency && (change.what == sbe::HoldingChange::TAKEOVER ||
                                              change.what == sbe::HoldingChange::DELEVERAGING)) {
    event.header().flags(static_cast<std::uint16_t>(event.header().flags() | kEventForced));
  }
  if (change.is_haircut) {
    event.header().flags(static_cast<std::uint16_t>(event.header().flags() | kEventHaircut));
  }
  // Snapshots omit empty positions, so an empty one has a total only in the report that closes it.
  const bool is_booked = change.what == sbe::HoldingChange::TRADE || change.closed_lots != 0;
  PutTotals(event, {.realised = position.lots != 0 || is_booked ? position.realised : 0});
  events_.Commit(event);
}

void PerpetualReporter::ReportMarginCall(const MarginGroup& group) const {
  const FuturesState& risk = state_.risk;
  ForEachPosition(risk, group, [&](std::uint32_t position_slot) {
    const ContractAccount& contract_account = risk.ContractAccountOf(position_slot);
    const Position& position = risk.PositionAt(position_slot);
    const FuturesContract& contract = risk.Contract(contract_account.contract);
    const SymbolRecord& record =
        engine_.symbols[static_cast<SymbolSlot>(contract_account.contract)].record;
    auto event = events_.Begin<sbe::MarginCall>(engine_.accounts[AccountSlot{group.account}].id,
                                                record.id, record.sequence);
    events_.FillReply(event, 0, false);
    event.wallet(risk.Account(group.account).wallet)
        .quantity(position.lots)
        .isolatedMargin(position.isolated)
        .mark(contract.mark)
        .profit(UnrealisedPnl(contract, position))
        .maintenanceMargin(
            contract.spec.Maintenance(contract.spec.Value(position.lots, contract.mark)))
        .side(static_cast<sbe::HoldingSide::Value>(risk.SideOf(position_slot)))
        .isIsolated(contract_account.is_isolated ? 1 : 0)
        .reserved16(0)
        .reserved32(0);
    events_.Commit(event);
  });
}

void PerpetualReporter::PostWallet(sbe::LedgerReason::Value reason, AccountSlot account,
                                   std::int64_t amount) const {
  const FuturesState& risk = state_.risk;
  WritePosting(engine_, events_,
               {.reason = reason,
                .account = account,
                .book = sbe::LedgerBook::FUTURES,
                .asset = state_.asset(),
                .amount = amount,
                .balance = risk.Account(account).wallet + IsolatedMargins(risk, account)});
}

void PerpetualReporter::PostFund(sbe::LedgerReason::Value reason, SymbolSlot symbol,
                                 std::int64_t amount, std::int64_t unposted) const {
  WritePosting(
      engine_, events_,
      {.reason = reason,
       .account = state_.Contract(symbol).fund,
       .book = sbe::LedgerBook::INSURANCE,
       .counter_book = reason == sbe::LedgerReason::FUND_RESULT ? sbe::LedgerBook::SETTLEMENT
                       : reason == sbe::LedgerReason::FEE       ? sbe::LedgerBook::FUTURES_FEES
                                                                : sbe::LedgerBook::CLEARING,
       .asset = state_.asset(),
       .amount = amount,
       .balance = state_.FundBalance(symbol) - unposted,
       .symbol_id = engine_.symbols[symbol].record.id});
}

// ---- the positions query ----

QuerySummary PerpetualReporter::QueryPositions(AccountSlot account) const {
  const FuturesAccount& owner = state_.risk.Account(account);
  WriteWalletRow(account);
  QuerySummary summary{.rows = 1};
  for (std::uint32_t contract_account = owner.first_contract_account; contract_account != 0;
       contract_account = state_.risk.ContractAccountAt(contract_account).next) {
    for (std::uint32_t i = 0; i < (owner.is_hedged ? 2U : 1U); ++i) {
      WritePositionRow(2 * contract_account + i);
      ++summary.rows;
    }
  }
  return summary;
}

void PerpetualReporter::WriteWalletRow(AccountSlot account) const {
  const FuturesState& risk = state_.risk;
  auto event = events_.Begin<sbe::FuturesWalletRow>(events_.context().account, 0, 0);
  events_.FillReply(event, 0, true);
  event.wallet(risk.Account(account).wallet)
      .available(Available(risk, account))
      .withdrawable(Withdrawable(risk, account))
      .asset(engine_.assets[state_.asset()].id)
      .isHedged(risk.Account(account).is_hedged ? 1 : 0)
      .reserved8(0)
      .reserved16(0);
  events_.Commit(event);
}

void PerpetualReporter::WritePositionRow(std::uint32_t position_slot) const {
  const FuturesState& risk = state_.risk;
  const Position& position = risk.PositionAt(position_slot);
  const ContractAccount& contract_account = risk.ContractAccountOf(position_slot);
  const FuturesContract& contract = risk.Contract(contract_account.contract);
  const SymbolRecord& record =
      engine_.symbols[static_cast<SymbolSlot>(contract_account.contract)].record;
  const std::int64_t value = contract.spec.Value(position.lots, contract.mark);
  auto event =
      events_.Begin<sbe::HoldingRow>(events_.context().account, record.id, record.sequence);
  events_.FillReply(event, 0, true);
  event.quantity(position.lots)
      .cost(position.cost)
      .averagePrice(EntryPrice(contract.spec, position))
      .isolatedMargin(position.isolated)
      .mark(contract.mark)
      .value(value)
      .profit(UnrealisedPnl(contract, position))
      .initialMargin(PositionMargin(risk, position_slot))
      .orderMargin(OrderMargin(risk, position_slot))
      .maintenanceMargin(contract.spec.Maintenance(value))
      .liquidationPrice(LiquidationPrice(risk, position_slot))
      .openBuys(position.open_buys)
      .openSells(position.open_sells)
      .leverage(contract_account.leverage)
      .side(static_cast<sbe::HoldingSide::Value>(risk.SideOf(position_slot)))
      .isIsolated(contract_account.is_isolated ? 1 : 0)
      .deleveragingRank(DeleveragingRank(risk, position_slot))
      .reserved8(0);
  events_.Commit(event);
}

}  // namespace lockstep
