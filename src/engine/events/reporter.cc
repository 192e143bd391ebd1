#include "engine/events/reporter.h"

#include "engine/events/session_reporter.h"
#include "lockstep_sbe/BookAction.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {

void Reporter::ReportOrder(Symbol& symbol, const Order& order, const OrderReport& report) const {
  EngineState& state = state_;
  const AccountSlot account = order.account;
  if (state.accounts[account].may_be_copied) [[unlikely]] {
    // The copy lets the original stay in registers.
    SessionReporter(state, events_).CopyToFirm(symbol, order, OrderReport(report));
  }
  const Balance* const balances = state.ledger.OfAccount(account);
  events_.WriteExecution(symbol, order,
                         {.account = state.accounts[account].id,
                          .private_sequence = state.accounts.NextPrivateSequence(account),
                          .execution_id = state.symbols.NextExecutionId(symbol),
                          .base = &balances[symbol.record.base_asset],
                          .quote = &balances[symbol.record.quote_asset]},
                         report);
}

void Reporter::ReportBook(Symbol& symbol, std::uint8_t action, const Order& order,
                          std::int64_t old_price_ticks, std::int64_t old_lots) const {
  const std::int64_t lots = order.leaves_lots;
  state_.symbols.SequenceBookUpdate(symbol, order.id, action, order.price_ticks, lots);
  events_.WriteBookUpdate(symbol, action, order.id, order.side, order.price_ticks, lots,
                          old_price_ticks, old_lots);
}

void Reporter::ReportRemoval(Symbol& symbol, const Order& order, std::int64_t old_price_ticks,
                             std::int64_t old_lots) const {
  state_.symbols.SequenceBookUpdate(symbol, order.id, sbe::BookAction::REMOVE, old_price_ticks, 0);
  events_.WriteBookUpdate(symbol, sbe::BookAction::REMOVE, order.id, order.side, old_price_ticks, 0,
                          old_price_ticks, old_lots);
}

void Reporter::ReportTrade(Symbol& symbol, const Order& taker, const Order& maker,
                           std::int64_t price_ticks, std::int64_t lots,
                           bool starts_aggregate) const {
  state_.symbols.RecordTrade(symbol, price_ticks, starts_aggregate);
  state_.symbols.SequenceTrade(symbol, taker.id, maker.id, lots);
  events_.WriteTrade(symbol, taker, maker, lots);
}

void Reporter::ReportList(std::uint32_t list, std::uint8_t status) const {
  const OrderList& reported = state_.orders.lists[list];
  const AccountSymbol& pair = state_.orders.pairs[reported.account_symbol];
  events_.WriteListReport(state_.symbols[pair.symbol], reported, state_.accounts[pair.account].id,
                          status);
}

RejectReason Reporter::RejectOrder(RejectReason reason, std::string_view client_id,
                                   OrderSlot order) const {
  const std::uint64_t order_id = order == 0 ? 0 : state_.orders[order].id;
  current_.outcome.order_id = order_id;
  if (current_.parties.symbol != 0 && state_.migrations.IsElsewhere(current_.context.symbol_id)) {
    reason = RejectReason::SYMBOL_MOVES;
  }
  events_.WriteReject(SymbolSequence(), reason, order_id,
                      IsWellFormedClientId(client_id) ? client_id : std::string_view());
  return reason;
}

RejectReason Reporter::RejectCommand(RejectReason reason) const {
  events_.WriteReject(SymbolSequence(), reason, 0, {});
  return reason;
}

void Reporter::PublishDefinition(Symbol& symbol) const {
  state_.symbols.SequenceDefinition(symbol);
  WriteDefinition(symbol);
}

void Reporter::WriteDefinition(const Symbol& symbol) const {
  events_.WriteSymbolDefinition(symbol, state_.assets[symbol.record.base_asset].id,
                                state_.assets[symbol.record.quote_asset].id);
}

void Reporter::ChangeBalance(const PostedChange& change, std::uint64_t source) const {
  const AccountSlot account = change.account;
  state_.ledger.AddFree(account, change.asset, change.amount);
  Post(change);
  events_.WriteBalanceUpdate(state_.accounts[account].id,
                             state_.accounts.NextPrivateSequence(account), source, change.reference,
                             state_.assets[change.asset].id, change.amount,
                             state_.ledger.Of(account, change.asset), false);
}

void Reporter::ReportAccount(AccountSlot account) const {
  events_.WriteAccountDefinition(state_.accounts[account].id, state_.accounts[account].status);
}

void Reporter::ReportProfile(AccountSlot account) const {
  const AccountProfileTable& profiles = state_.profiles;
  const AccountProfile& profile = profiles.Of(account);
  const std::uint32_t today = state_.clock.Today();
  const std::uint32_t tier = profiles.TierOf(account, today);
  const FeeRates rates = profile.has_own_fees != 0 ? profile.own
                         : tier != 0               ? profiles.Tier(tier).rates
                                                   : FeeRates{};
  events_.WriteAccountProfile(state_.accounts[account].id, profile,
                              profiles.VolumeBefore(account, today), tier, rates);
}

}  // namespace lockstep
