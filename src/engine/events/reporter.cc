// Reports of what happened to orders, the counters in them, and the parts of the digest that cover
// orders and counters.
#include <algorithm>

#include "engine/engine_core.h"
#include "engine/memory/hash.h"

namespace lockstep {

void MatchingEngine::Impl::ReportOrder(Symbol& symbol, const Order& order,
                                       const OrderReport& report) {
  Account& account = accounts_[order.account];
  const std::uint64_t private_sequence = ++account.private_sequence;
  const std::uint64_t execution_id = ++symbol.record.last_execution_id;
  digest_ += account.sequence_key + symbol.CounterKey(SymbolCounter::kExecutionId);
  const Balance* const balances = ledger_.OfAccount(order.account);
  events_.WriteExecution(symbol, order,
                         {.account = account.id,
                          .private_sequence = private_sequence,
                          .execution_id = execution_id,
                          .base = &balances[symbol.record.base_asset],
                          .quote = &balances[symbol.record.quote_asset]},
                         report);
}

void MatchingEngine::Impl::ReportBook(Symbol& symbol, std::uint8_t action, const Order& order,
                                      std::int64_t old_price_ticks, std::int64_t old_lots) {
  constexpr std::uint8_t kRemoved = 3;
  const std::int64_t lots = action == kRemoved ? 0 : order.leaves_lots;
  AddPublicEvent(
      symbol, Mix(order.id, action),
      Mix(static_cast<std::uint64_t>(order.price_ticks), static_cast<std::uint64_t>(lots)));
  events_.WriteBookUpdate(symbol, action, order.id, order.side, order.price_ticks, lots,
                          old_price_ticks, old_lots);
}

void MatchingEngine::Impl::ReportRemoval(Symbol& symbol, const Order& order,
                                         std::int64_t old_price_ticks, std::int64_t old_lots) {
  constexpr std::uint8_t kRemove = 3;
  AddPublicEvent(symbol, Mix(order.id, kRemove),
                 Mix(static_cast<std::uint64_t>(old_price_ticks), 0));
  events_.WriteBookUpdate(symbol, kRemove, order.id, order.side, old_price_ticks, 0,
                          old_price_ticks, old_lots);
}

// The history hash covers every change of the book in order. So the digests of two replicas differ
// even if only the order of their queues differs.
void MatchingEngine::Impl::AddPublicEvent(Symbol& symbol, std::uint64_t what,
                                          std::uint64_t detail) {
  SymbolRecord& record = symbol.record;
  ++record.sequence;
  const std::uint64_t before = record.history_hash;
  record.history_hash = Mix(before ^ what, detail);
  digest_ += symbol.CounterKey(SymbolCounter::kSequence) + record.history_hash - before;
}

std::uint64_t MatchingEngine::Impl::OrderDigest(const Order& order, std::int64_t price_ticks) {
  const std::uint64_t shape = order.Kind() | std::uint64_t{order.account_symbol} << 32;
  const std::uint64_t amounts = static_cast<std::uint64_t>(order.leaves_lots) ^
                                static_cast<std::uint64_t>(order.quantity_lots) << 21 ^
                                static_cast<std::uint64_t>(order.prevented_lots) << 42 ^
                                static_cast<std::uint64_t>(order.cumulative_quote) << 11;
  return Mix(Mix(order.id ^ shape, static_cast<std::uint64_t>(price_ticks)), amounts);
}

void MatchingEngine::Impl::RememberOrder(const Order& order, OrderStatus status) {
  outcome_.order_id = order.id;
  outcome_.order_status = status;
  outcome_.cumulative_lots = order.CumulativeLots();
  outcome_.cumulative_quote = order.cumulative_quote;
}

void MatchingEngine::Impl::UnlockResting(const Symbol& symbol, const Order& order,
                                         std::int64_t lots) {
  ledger_.Lock(order.account, symbol.LockedAsset(order.side),
               -symbol.Lock(order.side, order.price_ticks, lots));
}

void MatchingEngine::Impl::AttachOrder(std::uint32_t slot) {
  Order& order = book_.orders[slot];
  AccountSymbol& pair = account_symbols_[order.account_symbol];
  orders_by_id_.Insert(orders_by_id_.PlaceOf(order.symbol, order.id), slot);
  if (order.client_id_length != 0) {
    orders_by_client_id_.Insert(ClientIdHash(order.account_symbol, order.ClientId()), slot);
  }
  // A new order has the highest id of its symbol, so the list stays in order of id.
  order.older = pair.newest;
  order.newer = 0;
  (pair.newest != 0 ? book_.orders[pair.newest].newer : pair.oldest) = slot;
  pair.newest = slot;
  ++pair.open_count;
  NotePurchase(slot, OpenLots(slot));
}

void MatchingEngine::Impl::RemoveOrder(std::uint32_t slot) {
  NotePurchase(slot, -book_.orders[slot].leaves_lots);
  Order& order = book_.orders[slot];
  AccountSymbol& pair = account_symbols_[order.account_symbol];
  orders_by_id_.Erase(orders_by_id_.PlaceOf(order.symbol, order.id), slot);
  if (order.client_id_length != 0) {
    orders_by_client_id_.Erase(ClientIdHash(order.account_symbol, order.ClientId()), slot);
  }
  (order.older != 0 ? book_.orders[order.older].newer : pair.oldest) = order.newer;
  (order.newer != 0 ? book_.orders[order.newer].older : pair.newest) = order.older;
  --pair.open_count;
  FreeOrder(slot);
}

// Without its owner, nobody takes the slot for the order that was there (FindParties, RepriceFast).
void MatchingEngine::Impl::FreeOrder(std::uint32_t slot) {
  book_.orders[slot].account = 0;
  book_.orders.Free(slot);
}

void MatchingEngine::Impl::SetClientId(std::uint32_t slot, std::string_view client_id) {
  Order& order = book_.orders[slot];
  if (order.client_id_length != 0) {
    orders_by_client_id_.Erase(ClientIdHash(order.account_symbol, order.ClientId()), slot);
  }
  order.client_id_length = static_cast<std::uint8_t>(client_id.size());
  std::copy(client_id.begin(), client_id.end(), order.client_id);
  orders_by_client_id_.Insert(ClientIdHash(order.account_symbol, order.ClientId()), slot);
  if (const std::uint32_t at = ListOf(slot); at != 0) {
    OrderList& list = lists_[at];
    list.order_ids[list.PlaceOf(slot)].Set(client_id);
  }
}

void MatchingEngine::Impl::CancelResting(std::uint32_t slot, EndReason reason,
                                         std::string_view request_client_id) {
  Order& order = book_.orders[slot];
  if (order.is_extended) [[unlikely]] {
    CancelExtended(slot, reason, request_client_id);
    return;
  }
  Symbol& symbol = symbols_[order.symbol];
  constexpr std::uint8_t kRemove = 3;
  digest_ -= OrderDigest(order);
  book_.Remove(symbol, slot);
  UnlockResting(symbol, order, order.leaves_lots);
  ReportOrder(symbol, order,
              {.type = ExecType::CANCELED,
               .status = OrderStatus::CANCELED,
               .end_reason = reason,
               .ended = true,
               .request_client_id = request_client_id});
  ReportBook(symbol, kRemove, order, order.price_ticks, order.leaves_lots);
  RememberOrder(order, OrderStatus::CANCELED);
  RemoveOrder(slot);
}

}  // namespace lockstep
