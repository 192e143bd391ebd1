#include "gateway/fix/binance/list_request.h"

#include <cstddef>
#include <cstdint>
#include <expected>
#include <span>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/spot/order_parameters.h"
#include "gateway/fix/binance/binance_values.h"
#include "gateway/fix/binance/rest_parameters.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep::fix::binance {
namespace {

// ListTriggerType
constexpr char kWhenActivated = '1';
constexpr char kWhenPartiallyFilled = '2';
constexpr char kWhenFilled = '3';
// ListTriggerAction
constexpr char kReleaseOrder = '1';
constexpr char kCancelOrder = '2';

bool HasInstruction(const Fields& order, char when, std::size_t other, char action) {
  for (const Fields instruction : order.Group(tag::kNoListTriggeringInstructions)) {
    if (instruction.Char(tag::kListTriggerType) == when &&
        instruction.Int(tag::kListTriggerTriggerIndex) == static_cast<std::int64_t>(other) &&
        instruction.Char(tag::kListTriggerAction) == action) {
      return true;
    }
  }
  return false;
}

// `first_leg` is 1 if the list starts with a working order, otherwise 0.
bool InstructionsFit(std::span<const Fields> orders, std::size_t first_leg, std::size_t index) {
  const Fields& order = orders[index];
  const std::size_t count = order.Group(tag::kNoListTriggeringInstructions).size();
  if (index < first_leg) {
    return count == 0;
  }
  const bool is_released = HasInstruction(order, kWhenFilled, 0, kReleaseOrder);
  if (orders.size() == first_leg + 1) {
    return count == 1 && is_released;
  }
  // Binance's table of list types prints the action CANCEL for the release of two legs.
  if (first_leg != 0 && !is_released && !HasInstruction(order, kWhenFilled, 0, kCancelOrder)) {
    return false;
  }
  const std::size_t other = index == first_leg ? index + 1 : first_leg;
  const char when = orders[other].Has(tag::kTriggerType) ? kWhenActivated : kWhenPartiallyFilled;
  return count == first_leg + 1 && HasInstruction(order, when, other, kCancelOrder);
}

// If `sells_proceeds`, the order is a leg of an OPO list, and the engine sets its quantity.
ApiResult<PlaceRequest> ReadListedOrder(const Fields& order, bool sells_proceeds,
                                        const ReferenceData& reference) {
  RestParameters parameters(order, reference);
  ParameterReader& reader = parameters.reader();
  parameters.AddOrder();
  reader.Forbid("quoteOrderQty");
  if (sells_proceeds) {
    reader.Forbid("quantity");
    parameters.Add("quantity", "1");  // ReadPlace needs one
  }
  PlaceRequest request = ReadPlace(reader, RequestId());
  if (reader.failed()) {
    return std::unexpected(*reader.error());
  }
  if (sells_proceeds) {
    request.quantity = 0;
  }
  return request;
}

}  // namespace

ApiResult<PlaceListRequest> ReadListRequest(const Message& message,
                                            const ReferenceData& reference) {
  std::vector<Fields> orders;
  for (const Fields order : message.Group(tag::kNoOrders)) {
    orders.push_back(order);
  }
  const std::size_t first_leg = message.Int(tag::kContingencyType) == kOneTriggersOther ? 1 : 0;
  const bool is_opo = message.Flag(tag::kOpo);
  RestParameters parameters(message, reference);
  parameters.AddField("listClientOrderId", tag::kClListId);
  ParameterReader& reader = parameters.reader();
  PlaceListRequest list;
  list.symbol = reader.Symbol();
  list.client_id = reader.ClientOrderId("listClientOrderId").value_or("");
  if (orders.size() < 2 || orders.size() > first_leg + 2 || (is_opo && first_leg == 0)) {
    reader.Fail(ErrorKind::kUnsupportedOrder);
  }
  for (std::size_t index = 0; index < orders.size() && !reader.failed(); ++index) {
    auto order = ReadListedOrder(orders[index], is_opo && index >= first_leg, reference);
    if (!order) {
      reader.Fail(order.error());
    } else if (order->symbol != list.symbol) {
      reader.Fail(ErrorKind::kUnsupportedOrder);
    } else if (!InstructionsFit(orders, first_leg, index)) {
      reader.Fail(ErrorKind::kInvalidParameter, "NoListTriggeringInstructions (25010)");
    } else if (index < first_leg) {
      list.working = std::move(*order);
    } else {
      const bool is_stop = order->type == sbe::OrderType::STOP_LOSS ||
                           order->type == sbe::OrderType::STOP_LOSS_LIMIT;
      list.legs.insert(is_stop ? list.legs.begin() : list.legs.end(), std::move(*order));
    }
  }
  if (reader.failed()) {
    return std::unexpected(*reader.error());
  }
  return list;
}

}  // namespace lockstep::fix::binance
