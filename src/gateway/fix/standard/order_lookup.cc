#include "gateway/fix/standard/order_lookup.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <ranges>
#include <string>
#include <vector>

#include "base/strong_id.h"
#include "gateway/fix/standard/order_reports.h"
#include "gateway/fix/standard/request_note.h"
#include "history/api/history.h"

namespace lockstep::fix {
namespace {

// A customer can cause a scan with each cancel, so it must be short.
constexpr std::size_t kOrdersScanned = 128;

// Ignores orders that were placed after `time_ns`, and notes in `is_reused` if one has a client id.
std::optional<StoredOrder> FindPlacedBy(const HistoryView& view, const OrderName& name,
                                        std::int64_t time_ns, bool& is_reused) {
  std::optional<StoredOrder> order;
  if (!name.order_id.IsNone()) {
    order = view.Order(name.account, name.symbol, name.order_id);
  }
  const auto is_found = [&] { return order && order->created_ns <= time_ns; };
  for (const std::string* const id : {&name.client_id, &name.first_id}) {
    if (!is_found()) {
      order = view.OrderOnceNamed(name.account, name.symbol, *id);
      is_reused = is_reused || (order && !is_found());
    }
  }
  if (!is_found()) {
    return std::nullopt;
  }
  // In a contract, a triggered stop continues as another order.
  if (order->end_reason == sbe::EndReason::TRIGGERED && order->updated_ns <= time_ns) {
    return view.Order(name.account, name.symbol, OrderId(order->attributes.other_order_id));
  }
  return order;
}

OrderState StateAt(const HistoryView& view, const StoredOrder& order, std::int64_t time_ns) {
  OrderState state{.order_id = order.order_id.value(),
                   .status = static_cast<std::uint8_t>(order.status)};
  if (order.updated_ns <= time_ns || order.status == sbe::OrderStatus::PENDING_NEW) {
    return state;
  }
  const std::vector<StoredFill> first =
      view.Fills(order.account, order.symbol, order.order_id,
                 {.from_id = 0, .start_ns = std::nullopt, .end_ns = std::nullopt, .limit = 1});
  const bool was_pending = order.attributes.list_id != 0 && !order.HasTrigger() &&
                           (!order.IsWorking() || order.WorkingNs() > time_ns);
  state.status = !first.empty() && first[0].time_ns <= time_ns ? sbe::OrderStatus::PARTIALLY_FILLED
                 : was_pending                                 ? sbe::OrderStatus::PENDING_NEW
                                                               : sbe::OrderStatus::NEW;
  return state;
}

}  // namespace

OrderName::OrderName(AccountId owner, const RequestNote& note)
    : account(owner),
      symbol(note.target.symbol),
      order_id(note.target.order_id),
      client_id(note.type == RequestType::kStatus ? note.id : note.other_id),
      first_id(note.target.first_id) {}

std::optional<StoredOrder> FindNamedOrder(const HistoryView& view, const OrderName& name) {
  bool is_reused = false;
  return FindPlacedBy(view, name, INT64_MAX, is_reused);
}

OrderState FindOrderState(const HistoryView& view, const OrderName& name, std::int64_t time_ns,
                          bool& has_scanned) {
  bool is_reused = false;
  if (const std::optional<StoredOrder> order = FindPlacedBy(view, name, time_ns, is_reused)) {
    return StateAt(view, *order, time_ns);
  }
  if (!is_reused) {
    return {};
  }
  has_scanned = true;
  const std::vector<StoredOrder> earlier = view.Orders(name.account, name.symbol,
                                                       {.from_id = std::nullopt,
                                                        .start_ns = std::nullopt,
                                                        .end_ns = time_ns,
                                                        .limit = kOrdersScanned});
  for (const StoredOrder& order : std::views::reverse(earlier)) {
    const std::string& id = order.client_order_id;
    if (!id.empty() && (id == name.client_id || id == name.first_id)) {
      return StateAt(view, order, time_ns);
    }
  }
  return {.is_unavailable = earlier.size() == kOrdersScanned};
}

}  // namespace lockstep::fix
