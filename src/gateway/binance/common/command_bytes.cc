#include "gateway/binance/common/command_bytes.h"

#include <string>

#include "protocol/commands.h"
#include "protocol/order_attributes.h"

namespace lockstep {

namespace {

void PutListed(const PlaceRequest& request, sbe::ListedOrder& order) {
  order.price(request.price)
      .quantity(request.quantity)
      .stopPrice(request.attributes.stop_price)
      .displayQuantity(request.attributes.display_quantity)
      .trailingDelta(request.attributes.trailing_delta)
      .side(static_cast<std::uint8_t>(request.side))
      .orderType(static_cast<std::uint8_t>(request.type))
      .timeInForce(static_cast<std::uint8_t>(request.time_in_force))
      .selfTradePrevention(static_cast<std::uint8_t>(request.self_trade_prevention));
}

}  // namespace

CommandBytes CommandBytes::Place(const PlaceRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::NewOrder>(id);
  codec.price(request.price).quantity(request.quantity).quoteQuantity(request.quote_quantity);
  codec.symbol(request.symbol->id.value()).side(request.side).orderType(request.type);
  codec.timeInForce(request.time_in_force).selfTradePrevention(request.self_trade_prevention);
  codec.putClientOrderId(request.client_order_id);
  AppendAttributes(request.attributes, codec);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::Cancel(const CancelRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::CancelOrder>(id);
  codec.orderId(request.order.order_id.value()).symbol(request.symbol->id.value());
  codec.reserved(request.only_in_status);
  codec.putOrigClientOrderId(request.order.client_order_id);
  codec.putClientOrderId(request.client_order_id);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::CancelAll(SymbolId symbol, sbe::Side::Value side, const RequestId& id,
                                     OrderGroup group) {
  CommandBytes command;
  auto codec = command.Begin<sbe::CancelAll>(id);
  codec.symbol(symbol.value()).reason(sbe::EndReason::CANCEL_ALL).side(side);
  codec.reserved16(static_cast<std::uint16_t>(group));
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::Replace(const ReplaceRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::ReplaceOrder>(id);
  codec.orderId(request.order.order_id.value())
      .newPrice(request.price)
      .newQuantity(request.quantity);
  codec.peg(request.peg).side(request.side).reduceOnly(request.must_reduce ? 1 : 0);
  codec.symbol(request.symbol->id.value());
  codec.putOrigClientOrderId(request.order.client_order_id);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::CancelAllAfter(std::uint32_t countdown_ms, const RequestId& id,
                                          SymbolId contract) {
  CommandBytes command;
  auto codec = command.Begin<sbe::CancelAllAfter>(id);
  codec.countdownMs(countdown_ms).symbol(contract.value());
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::Amend(const AmendRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::AmendOrder>(id);
  codec.orderId(request.order.order_id.value()).newQuantity(request.quantity);
  codec.symbol(request.symbol->id.value());
  codec.putOrigClientOrderId(request.order.client_order_id);
  codec.putClientOrderId(request.client_order_id);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::CancelReplace(const CancelReplaceRequest& request, const RequestId& id) {
  const PlaceRequest& place = request.place;
  CommandBytes command;
  auto codec = command.Begin<sbe::CancelReplace>(id);
  codec.cancelOrderId(request.cancel.order.order_id.value());
  codec.price(place.price).quantity(place.quantity).quoteQuantity(place.quote_quantity);
  codec.symbol(place.symbol->id.value()).side(place.side).orderType(place.type);
  codec.timeInForce(place.time_in_force).selfTradePrevention(place.self_trade_prevention);
  codec.mode(request.mode).reserved8(request.cancel.only_in_status);
  codec.putCancelClientOrderId(request.cancel.order.client_order_id);
  codec.putClientOrderId(place.client_order_id);
  AppendAttributes(place.attributes, codec);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::PlaceList(const PlaceListRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::PlaceOrderList>(id);
  codec.symbol(request.symbol->id.value());
  std::string working_id;
  std::string second_id;
  ListLabels labels{};
  if (request.working) {
    PutListed(*request.working, codec.working());
    codec.workingPeg(request.working->attributes.peg);
    labels[0] = request.working->attributes.strategy;
    working_id = request.working->client_order_id;
  }
  PutListed(request.legs.front(), codec.first());
  codec.firstPeg(request.legs.front().attributes.peg);
  labels[1] = request.legs.front().attributes.strategy;
  if (request.legs.size() > 1) {
    PutListed(request.legs.back(), codec.second());
    codec.secondPeg(request.legs.back().attributes.peg);
    labels[2] = request.legs.back().attributes.strategy;
    second_id = request.legs.back().client_order_id;
  }
  codec.putListClientOrderId(request.client_id)
      .putWorkingClientOrderId(working_id)
      .putFirstClientOrderId(request.legs.front().client_order_id)
      .putSecondClientOrderId(second_id);
  AppendLabels(labels, codec);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::CancelList(const CancelListRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::CancelOrderList>(id);
  codec.orderListId(request.list.list_id).symbol(request.symbol->id.value());
  codec.putOrigListClientOrderId(request.list.client_id);
  codec.putClientOrderId(request.client_order_id);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::TransferOut(const TransferRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::TransferOut>(id);
  codec.amount(request.amount).asset(request.asset.value()).mayBeLess(request.may_be_less ? 1 : 0);
  codec.putTarget(request.to);
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::PostPrice(const PriceRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::PostPrice>(id);
  codec.number(request.number).feedTimeNs(request.feed_time_ns).price(request.price);
  codec.symbol(request.symbol.value());
  command.End(codec);
  return command;
}

CommandBytes CommandBytes::ChangeHolding(const PositionRequest& request, const RequestId& id) {
  CommandBytes command;
  auto codec = command.Begin<sbe::ChangeHolding>(id);
  codec.value(request.value).symbol(request.symbol.value()).change(request.change);
  codec.side(request.side);
  command.End(codec);
  return command;
}

}  // namespace lockstep
