#include "engine/commands/fast_reprice.h"

#include <cstdint>
#include <string_view>

#include "engine/commands/command_shape.h"
#include "engine/events/reporter.h"
#include "lockstep_sbe/BookAction.h"
#include "protocol/rules.h"
#include "protocol/text/client_order_id.h"

namespace lockstep {
namespace {

// `new_id` is empty, or free and well formed. `old_id` is then the order's id.
const Order* RepriceOrder(EngineState& state, CurrentCommand& current, EventWriter& events,
                          const sbe::ReplaceOrder& codec, OrderSlot slot,
                          std::string_view old_id = {}, std::string_view new_id = {}) {
  const Order& order = state.orders[slot];
  Symbol& symbol = state.symbols[order.symbol];
  const Account& account = state.accounts[order.account];
  const std::int64_t price = codec.newPrice();
  const std::int64_t old_price = order.price_ticks;
  // Slot 0 has no order and no active account.
  if (symbol.record.id != codec.symbol() || account.id != current.context.account ||
      !account.IsActive() || order.stage != Stage::kBook || order.is_extended ||
      codec.newQuantity() != 0 || price == old_price || !symbol.reprices_fast ||
      !symbol.IsWithinBounds(price, order.quantity_lots) || symbol.Crosses(order.side, price) ||
      state.IsMarked(slot)) {
    return nullptr;
  }
  // A sell order locks base units at any price, so its extra lock is 0.
  const std::int64_t extra_lock =
      (order.side & 1) * (price - old_price) * order.leaves_lots * symbol.notional_numerator;
  const std::uint32_t quote = symbol.record.quote_asset;
  if (extra_lock > state.ledger.Of(order.account, quote).free) {
    return nullptr;
  }

  state.ledger.Lock(order.account, quote, extra_lock);
  state.orders.Reprice(symbol, slot, price);
  if (!new_id.empty()) {
    state.orders.SetClientId(slot, new_id);
  }
  // A local Reporter's references stay in registers.
  const Reporter reporter(state, current, events);
  reporter.ReportOrder(
      symbol, order,
      {.type = ExecType::REPLACED, .status = OpenStatus(order), .request_client_id = old_id});
  reporter.ReportBook(symbol, sbe::BookAction::MOVE, order, old_price, order.leaves_lots);
  return &order;
}

}  // namespace

const Order* RepriceFast(EngineState& state, CurrentCommand& current, EventWriter& events,
                         std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ReplaceOrder>(command);
  const OrderSlot slot = current.expected_order;
  return state.orders[slot].Is(state.symbols.recent(), codec.orderId())
             ? RepriceOrder(state, current, events, codec, slot)
             : nullptr;
}

const Order* RepriceByClientId(EngineState& state, CurrentCommand& current, EventWriter& events,
                               std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ReplaceOrder>(command);
  const std::string_view old_id = FirstTextOf<sbe::ReplaceOrder>(command);
  if (codec.orderId() != 0 || codec.reduceOnly() != 0) {
    return nullptr;
  }
  const OrderTable& orders = state.orders;
  // RepriceOrder checks the order's account and symbol, so guesses are enough.
  const std::uint32_t pair = orders.pairs.Guess(state.accounts.Guess(current.context.account),
                                                state.symbols.Find(codec.symbol()));
  const OrderSlot slot = orders.FindByClientId(pair, old_id);
  if (codec.sideRaw() != 0 && codec.sideRaw() != orders[slot].side) {
    return nullptr;
  }
  const std::string_view new_id = TrailingField(command, 1);
  if (new_id.empty() || IsSameClientId(new_id, old_id) || state.rules() < kRulesOfSessions) {
    return RepriceOrder(state, current, events, codec, slot);
  }
  return IsWellFormedClientId(new_id) && orders.FindByClientId(pair, new_id) == 0
             ? RepriceOrder(state, current, events, codec, slot, old_id, new_id)
             : nullptr;
}

}  // namespace lockstep
