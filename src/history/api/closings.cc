#include "history/api/closings.h"

#include <cstdlib>
#include <string>

#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

// From the top: the bit that marks a closing, 32 bits of seconds, 19 bits of the number, and a 0.
constexpr std::uint64_t kFirstClosingId = std::uint64_t{1} << 52U;
constexpr unsigned kClosingNumberBits = 19;
constexpr unsigned kClosingSecondShift = kClosingNumberBits + 1;

std::string ClientIdOfClosing(const StoredClosing& closing) {
  switch (closing.kind) {
    case ClosingKind::kTakeover:
      return "autoclose-" + std::to_string(closing.id);
    case ClosingKind::kDeleveraging:
      return "adl_autoclose";
    case ClosingKind::kDelisting:
      return "settlement_autoclose-" + std::to_string(closing.id);
  }
  return {};
}

}  // namespace

std::uint64_t ClosingIdOf(std::int64_t time_ns, std::int64_t log_position, std::uint64_t number) {
  const std::uint64_t first_of_entry =
      static_cast<std::uint64_t>(log_position) * 0x9e37'79b9'7f4a'7c15U >>
      (64 - kClosingNumberBits);
  const std::uint64_t in_second =
      (first_of_entry + number) % (std::uint64_t{1} << kClosingNumberBits);
  return kFirstClosingId |
         static_cast<std::uint64_t>(time_ns / kNsPerSecond) << kClosingSecondShift |
         in_second << 1U;
}

bool IsClosingId(std::uint64_t id) {
  return id >= kFirstClosingId && id <= limits::kMaxClientVisibleId;
}

std::int64_t SecondOfClosingNs(std::uint64_t id) {
  return static_cast<std::int64_t>((id - kFirstClosingId) >> kClosingSecondShift) * kNsPerSecond;
}

StoredOrder OrderOfClosing(AccountId account, const StoredClosing& closing) {
  StoredOrder order;
  order.account = account;
  order.symbol = closing.symbol;
  order.order_id = OrderId(closing.id);
  order.client_order_id = ClientIdOfClosing(closing);
  order.side = closing.quantity > 0 ? sbe::Side::SELL : sbe::Side::BUY;
  order.type = sbe::OrderType::MARKET;
  order.status = sbe::OrderStatus::FILLED;
  order.quantity = order.cumulative_quantity = std::abs(closing.quantity);
  order.cumulative_quote = closing.notional;
  order.attributes.in_contract = 1;
  order.attributes.holding_side = closing.holding_side;
  order.attributes.is_forced = closing.kind == ClosingKind::kTakeover ? 1 : 0;
  order.created_ns = order.updated_ns = closing.time_ns;
  return order;
}

StoredFill FillOfClosing(AccountId account, const StoredClosing& closing) {
  StoredFill fill;
  fill.account = account;
  fill.symbol = closing.symbol;
  fill.order_id = OrderId(closing.id);
  fill.trade_id = TradeId(closing.trade_id != 0 ? closing.trade_id : closing.id);
  fill.quantity = std::abs(closing.quantity);
  fill.quote = closing.notional;
  fill.is_buyer = closing.quantity < 0;
  fill.time_ns = closing.time_ns;
  fill.holding_side = closing.holding_side;
  fill.profit = closing.profit;
  return fill;
}

}  // namespace lockstep
