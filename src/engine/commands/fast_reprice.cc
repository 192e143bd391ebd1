// The most frequent command of real markets: an account moves its own order, which it names by id
// alone, to another price where the order does not meet any other.
//
// The result is the same as that of ReplaceOrder in order_commands.cc, which has all the rules. Here
// one condition covers everything that is usual; any other command takes the long way.
#include "engine/engine_core.h"
#include "lockstep_sbe/BookAction.h"

namespace lockstep {

const Order* MatchingEngine::Impl::RepriceFast(std::span<const std::byte> command) {
  constexpr std::uint8_t kActive = 1;  // AccountStatus
  const auto codec = Decode<sbe::ReplaceOrder>(command);
  const std::uint32_t slot = expected_order_;
  Order& order = book_.orders[slot];
  Symbol& symbol = symbols_[last_symbol_];
  const Account& account = accounts_[order.account];
  const std::int64_t price = codec.newPrice();
  const std::int64_t old_price = order.price_ticks;
  const std::int64_t lots = order.leaves_lots;
  // Slot 0 has no order, and no active account.
  if (order.id != codec.orderId() || order.symbol != last_symbol_ ||
      symbol.record.id != codec.symbol() || account.id != context_.account ||
      account.status != kActive || order.stage != Stage::kBook || order.is_extended ||
      codec.newQuantity() != 0 || price == old_price || !symbol.reprices_fast ||
      !symbol.IsWithinBounds(price, order.quantity_lots) || symbol.Crosses(order.side, price)) {
    return nullptr;
  }
  // A sell locks base units, whatever its price, so it locks 0 quote units more.
  const std::int64_t more_locked =
      (order.side & 1) * (price - old_price) * lots * symbol.notional_numerator;
  const std::uint32_t quote = symbol.record.quote_asset;
  if (more_locked > ledger_.Of(order.account, quote).free) {
    return nullptr;
  }

  ledger_.Lock(order.account, quote, more_locked);
  book_.Move(symbol, slot, price, lots);
  ReportOrder(symbol, order, {.type = ExecType::REPLACED, .status = OpenStatus(order)});
  ReportBook(symbol, sbe::BookAction::MOVE, order, old_price, order.leaves_lots);
  // Only the price has changed. At the end, when the processor's registers are free.
  digest_ += OrderDigest(order) - OrderDigest(order, old_price);
  return &order;
}

}  // namespace lockstep
