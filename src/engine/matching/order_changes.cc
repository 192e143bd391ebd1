// The Matcher's handling of replacements, amendments and cancels: §6 of docs/reference/matching.md.

#include <array>
#include <cstdint>
#include <string_view>
#include <utility>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/matching/taker.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/new_order.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_table.h"
#include "lockstep_sbe/BookAction.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

// Reports an amendment or a replacement. If `client_id` is new, the order takes it, and the report
// also has the previous id.
void ReportChange(EngineState& state, const Reporter& reporter, Symbol& symbol, OrderSlot slot,
                  OrderReport report, std::string_view client_id) {
  const Order& order = state.orders[slot];
  std::array<char, sizeof(order.client_id)> previous;
  if (!client_id.empty() && client_id != order.ClientId()) {
    previous = std::to_array(order.client_id);
    report.request_client_id = {previous.data(), order.client_id_length};
    state.orders.SetClientId(slot, client_id);
  }
  reporter.ReportOrder(symbol, order, report);
}

// An order from before rules 9 rounds once from its first replacement on.
void RenewLock(EngineState& state, const Symbol& symbol, OrderSlot slot,
               const Replacement& replacement) {
  const Order& order = state.orders[slot];
  if (symbol.rounds_once) [[unlikely]] {
    state.orders.carries.Set(slot, state.orders.carries.Of(slot));
  }
  state.ledger.Lock(order.account, symbol.LockedAsset(order.side), replacement.extra_lock);
}

}  // namespace

void Matcher::Requeue(Symbol& symbol, OrderSlot slot, const Replacement& replacement) {
  EngineState& state = state_;
  const Order& order = state.orders[slot];
  RenewLock(state, symbol, slot, replacement);
  const std::int64_t old_price = order.price_ticks;
  const std::int64_t old_leaves = order.leaves_lots;
  state.orders.CountBuyLots(slot, replacement.quantity_lots - replacement.old_quantity_lots);
  state.orders.Requeue(symbol, slot, replacement.price_ticks, replacement.leaves_lots,
                       replacement.quantity_lots);

  const OrderStatus status = OpenStatus(order);
  current_.outcome.RecordOrder(order, status);
  ReportChange(state, reporter_, symbol, slot, {.type = ExecType::REPLACED, .status = status},
               replacement.client_id);
  reporter_.ReportBook(symbol, sbe::BookAction::MOVE, order, old_price, old_leaves);
}

Taker Matcher::Resubmit(Symbol& symbol, OrderSlot slot, const Replacement& replacement) {
  EngineState& state = state_;
  state.orders.CountBuyLots(slot, replacement.quantity_lots - replacement.old_quantity_lots);
  const std::int64_t old_leaves = state.orders.Withdraw(symbol, slot);
  Order& order = state.orders.MutableTaker(slot);
  const std::int64_t old_price = std::exchange(order.price_ticks, replacement.price_ticks);
  order.quantity_lots = replacement.quantity_lots;
  order.leaves_lots = replacement.leaves_lots;
  RenewLock(state, symbol, slot, replacement);

  ReportChange(state, reporter_, symbol, slot,
               {.type = ExecType::REPLACED, .status = OpenStatus(order)}, replacement.client_id);
  reporter_.ReportRemoval(symbol, order, old_price, old_leaves);
  Taker taker = Taker::Attached(state.orders, symbol, slot);
  if (symbol.IsInAuction()) {
    Rest(symbol, slot);
  } else {
    Match(taker);
  }
  return taker;
}

void Matcher::Amend(OrderSlot slot, std::int64_t reduction, std::string_view client_id) {
  const Order& order = state_.orders[slot];
  if (SharesLock(state_.orders, slot)) [[unlikely]] {
    lists_.AmendLegs(slot, reduction, client_id);
  } else {
    const Symbol& symbol = state_.symbols[order.symbol];
    const std::int64_t old_lots = state_.orders.Shrink(slot, reduction);
    if (symbol.is_contract) {
      perpetuals_->AddRestingLots(slot, -reduction);
    }
    const std::int64_t open_lots = state_.orders.OpenLots(slot);
    state_.ResizeLock(symbol, slot, open_lots + reduction, open_lots);
    if (order.is_extended) [[unlikely]] {
      lists_.LockLegReserve(slot);
    }
    ReportAmended(slot, old_lots, reduction, client_id);
  }
  current_.outcome.RecordOrder(order, CurrentStatus(state_, order));
}

void Matcher::ReportAmended(OrderSlot slot, std::int64_t old_lots, std::int64_t reduction,
                            std::string_view client_id) {
  const Order& order = state_.orders[slot];
  Symbol& symbol = state_.symbols[order.symbol];
  ReportChange(state_, reporter_, symbol, slot,
               {.type = ExecType::REPLACED,
                .status = CurrentStatus(state_, order),
                .end_reason = EndReason::AMEND,
                .last_lots = state_.rules() >= kRulesOfReductions ? reduction : 0},
               client_id);
  if (order.stage == Stage::kBook && order.leaves_lots != old_lots) {
    reporter_.ReportBook(symbol, sbe::BookAction::REDUCE, order, order.price_ticks, old_lots);
  }
}

void Matcher::Cancel(OrderSlot slot, EndReason reason, std::string_view request_client_id) {
  EngineState& state = state_;
  const Order& order = state.orders[slot];
  current_.outcome.RecordOrder(order, OrderStatus::CANCELED);
  if (order.is_extended) [[unlikely]] {
    CancelExtended(slot, OrderReport::Canceled(reason, request_client_id));
    return;
  }
  Symbol& symbol = state.symbols[order.symbol];
  state.orders.Withdraw(symbol, slot);
  state.ResizeLock(symbol, slot, order.leaves_lots, 0);
  reporter_.ReportOrder(symbol, order, OrderReport::Canceled(reason, request_client_id));
  reporter_.ReportRemoval(symbol, order, order.price_ticks, order.leaves_lots);
  state.orders.Erase(slot);
}

void Matcher::CancelExtended(OrderSlot slot, const OrderReport& report) {
  const OrderTable& orders = state_.orders;
  const std::uint32_t list = orders.attributes.ListOf(slot);
  if (list != 0) {
    lists_.Unlock(list);
  }
  End(slot, OwnLock(orders, state_.symbols[orders[slot].symbol], slot), report);
  if (list != 0) {
    lists_.End(list, OrderReport::Canceled(report.end_reason, {}));
  }
}

void Matcher::End(OrderSlot slot, std::int64_t locked, const OrderReport& report) {
  const Order& order = state_.orders[slot];
  Symbol& symbol = state_.symbols[order.symbol];
  const bool was_resting = order.stage == Stage::kBook;
  if (was_resting && symbol.is_contract) {
    perpetuals_->AddRestingLots(slot, -order.leaves_lots);
  }
  const std::int64_t old_lots = state_.orders.Withdraw(symbol, slot);
  if (locked != 0) {
    state_.ledger.Lock(order.account, symbol.LockedAsset(order.side), -locked);
  }
  reporter_.ReportOrder(symbol, order, report);
  if (was_resting) {
    reporter_.ReportRemoval(symbol, order, order.price_ticks, old_lots);
  }
  if (symbol.is_contract) {
    perpetuals_->Forget(slot);
  }
  state_.orders.Erase(slot);
}

}  // namespace lockstep
