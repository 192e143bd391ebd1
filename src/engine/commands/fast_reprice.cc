#include "engine/commands/fast_reprice.h"

#include <cstdint>

#include "engine/events/reporter.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {

const Order* RepriceFast(EngineState& state, CurrentCommand& current, EventWriter& events,
                         std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ReplaceOrder>(command);
  const OrderSlot slot = current.expected_order;
  const Order& order = state.orders[slot];
  Symbol& symbol = state.symbols[state.symbols.recent()];
  const Account& account = state.accounts[order.account];
  const std::int64_t price = codec.newPrice();
  const std::int64_t old_price = order.price_ticks;
  // Slot 0 has no order and no active account.
  if (!order.Is(state.symbols.recent(), codec.orderId()) || symbol.record.id != codec.symbol() ||
      account.id != current.context.account || !account.IsActive() || order.stage != Stage::kBook ||
      order.is_extended || codec.newQuantity() != 0 || price == old_price ||
      !symbol.reprices_fast || !symbol.IsWithinBounds(price, order.quantity_lots) ||
      symbol.Crosses(order.side, price)) {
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
  // A local Reporter's references stay in registers.
  const Reporter reporter(state, current, events);
  reporter.ReportOrder(symbol, order, {.type = ExecType::REPLACED, .status = OpenStatus(order)});
  reporter.ReportBook(symbol, sbe::BookAction::MOVE, order, old_price, order.leaves_lots);
  return &order;
}

}  // namespace lockstep
