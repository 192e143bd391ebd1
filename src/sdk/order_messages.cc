#include "sdk/order_messages.h"

#include <algorithm>

#include "base/limits.h"
#include "client/wire.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/SessionReject.h"
#include "protocol/contracts.h"
#include "protocol/last_values.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

using sdk::Decimal;

// The SDK uses the schema's numbers. A value from a newer exchange becomes kUnknown.
sdk::OrderStatus ToStatus(std::uint8_t raw) {
  return raw <= static_cast<std::uint8_t>(sdk::OrderStatus::kPendingNew)
             ? static_cast<sdk::OrderStatus>(raw)
             : sdk::OrderStatus::kUnknown;
}

sdk::Side ToSide(std::uint8_t raw) {
  return raw == sbe::Side::SELL ? sdk::Side::kSell : sdk::Side::kBuy;
}

bool IsWaiting(const sbe::ExecutionReport& report, const OrderAttributes& attributes) {
  const bool may_be_pending =
      report.orderTypeRaw() > sbe::OrderType::LIMIT_MAKER || attributes.list_id != 0;
  return may_be_pending && attributes.working_ns == 0;
}

void ReadReport(std::span<const std::byte> message, const SymbolInfo& symbol,
                sdk::OrderResponse& response) {
  if (auto report = As<sbe::ExecutionReport, 2>(message)) {
    response.order_id = report->orderId();
    response.status = ToStatus(report->orderStatusRaw());
    response.executed_quantity = {report->cumulativeQuantity(), symbol.quantity_scale};
    response.executed_quote = {report->cumulativeQuote(), symbol.quote.scale};
  } else if (const auto list = As<sbe::OrderListReport, 4>(message)) {
    response.order_id = list->firstOrderId();
    response.list_id = list->orderListId();
    response.status = sdk::OrderStatus::kNew;
  } else if (auto cancelled = As<sbe::CancelAllReport>(message)) {
    response.cancelled_count = cancelled->cancelledCount();
    response.status = sdk::OrderStatus::kCanceled;
  }
}

void ReadReplay(std::span<const std::byte> message, const SymbolInfo& symbol,
                sdk::OrderResponse& response) {
  auto replayed = As<sbe::RequestReplayed>(message);
  if (!replayed) {
    return;
  }
  response.is_replayed = true;
  if (replayed->commandTemplateId() == sbe::CancelReplace::sbeTemplateId() &&
      replayed->cancelReason() == sbe::RejectReason::NONE &&
      replayed->orderStatusRaw() != sbe::OrderStatus::NONE) {
    response.cancelled_count = 1;
  }
  if (replayed->reasonRaw() != sbe::RejectReason::NONE) {
    response.outcome = sdk::Outcome::kRejected;
    response.reason = NameOfReason(replayed->reasonRaw());
    return;
  }
  if (replayed->commandTemplateId() == sbe::CancelAll::sbeTemplateId()) {
    response.cancelled_count = static_cast<std::uint64_t>(replayed->cumulativeQuantity());
    response.status = sdk::OrderStatus::kCanceled;
    return;
  }
  response.order_id = replayed->orderId();
  response.status = ToStatus(replayed->orderStatusRaw());
  response.executed_quantity = {replayed->cumulativeQuantity(), symbol.quantity_scale};
  response.executed_quote = {replayed->cumulativeQuote(), symbol.quote.scale};
}

// Handles the outcomes that commands and queries share.
void ReadFailure(Outcome outcome, std::span<const std::byte> message, const std::string& refusal,
                 sdk::Outcome& to, std::string& reason) {
  if (outcome == Outcome::kNeverExecuted) {
    to = sdk::Outcome::kNotExecuted;
    reason = "no node accepted the request before the deadline" +
             (refusal.empty() ? "" : " (" + refusal + ")");
    return;
  }
  if (outcome == Outcome::kMoved) {
    to = sdk::Outcome::kNotExecuted;
    reason = "another cluster has the symbol";
    return;
  }
  to = outcome == Outcome::kRefused ? sdk::Outcome::kInvalid : sdk::Outcome::kUnknown;
  reason = "no response before the deadline";
  if (auto reject = As<sbe::SessionReject, 1>(message)) {
    reason =
        NameOfError(reject->sessionErrorRaw()) + ": " + std::string(reject->getTextAsStringView());
  }
}

}  // namespace

std::optional<std::int64_t> ToUnits(const Decimal& value, int scale, std::string_view what,
                                    std::string& reason) {
  const auto units = value.UnitsAt(scale);
  if (!units) {
    reason = std::string(what) + (value.valid()
                                      ? " " + value.ToString() + " has more than " +
                                            std::to_string(scale) + " decimals, or is too large"
                                      : " is not a decimal number");
  }
  return units;
}

std::optional<NewOrderFields> ToFields(const sdk::NewOrder& order, const SymbolInfo& symbol,
                                       std::string& reason) {
  const auto price = ToUnits(order.price, symbol.price_scale, "price", reason);
  const auto quantity = ToUnits(order.quantity, symbol.quantity_scale, "quantity", reason);
  const auto quote = ToUnits(order.quote_quantity, symbol.quote.scale, "quote_quantity", reason);
  const auto trigger = ToUnits(order.trigger, symbol.price_scale, "trigger", reason);
  const auto shown =
      ToUnits(order.display_quantity, symbol.quantity_scale, "display_quantity", reason);
  if (!price || !quantity || !quote || !trigger || !shown) {
    return std::nullopt;
  }
  if (order.client_order_id.size() > limits::kMaxClientOrderIdBytes) {
    reason = "client_order_id is longer than 36 bytes";
    return std::nullopt;
  }
  if (order.peg_offset > Peg::kMaxOffset) {
    reason = "peg_offset is above 100";
    return std::nullopt;
  }
  const bool is_for_contract = order.holding_side != sdk::PositionSide::kBoth ||
                               order.reduce_only || order.trigger_on_mark || order.closes_holding;
  if (is_for_contract && !symbol.perpetual) {
    reason =
        "holding_side, reduce_only, trigger_on_mark and closes_holding need a perpetual contract";
    return std::nullopt;
  }
  if (order.closes_holding && (*trigger == 0 || *quantity != 0)) {
    reason = "closes_holding needs a trigger, and no quantity";
    return std::nullopt;
  }
  const std::int64_t expires_s = order.expire_time.time_since_epoch().count();
  const bool has_date = order.time_in_force == sdk::TimeInForce::kGoodTillDate;
  if (has_date != (expires_s != 0) || (has_date && !symbol.perpetual)) {
    reason = "kGoodTillDate and expire_time need each other, and a perpetual contract";
    return std::nullopt;
  }
  const Peg peg{.is_opposite = order.peg == sdk::PegPrice::kOtherSide,
                .offset = static_cast<std::uint8_t>(order.peg_offset)};
  const bool is_limit = order.type == sdk::OrderType::kLimit ||
                        order.type == sdk::OrderType::kStopLossLimit ||
                        order.type == sdk::OrderType::kTakeProfitLimit;
  return NewOrderFields{
      .symbol = symbol.id.value(),
      .side = static_cast<sbe::Side::Value>(order.side),
      .order_type = static_cast<sbe::OrderType::Value>(order.type),
      .time_in_force = is_limit && !has_date
                           ? static_cast<sbe::TimeInForce::Value>(order.time_in_force)
                       : order.type == sdk::OrderType::kMarket ? sbe::TimeInForce::IOC
                                                               : sbe::TimeInForce::GTC,
      .price_ticks = *price,
      .quantity_lots = order.closes_holding ? kWholePosition : *quantity,
      .quote_quantity = *quote,
      .self_trade_prevention =
          static_cast<sbe::SelfTradePrevention::Value>(order.self_trade_prevention),
      .client_order_id = order.client_order_id,
      .stop_price_ticks = *trigger,
      .trailing_delta = order.trailing_delta,
      .display_lots = *shown,
      .peg = order.peg == sdk::PegPrice::kNone ? std::uint8_t{0} : peg.Byte(),
      .holding_side = static_cast<sbe::HoldingSide::Value>(order.holding_side),
      .reduce_only = order.reduce_only ||
                     (order.closes_holding && order.holding_side == sdk::PositionSide::kBoth),
      .on_mark = order.trigger_on_mark,
      .expires_s = expires_s};
}

std::optional<OrderListFields> ToFields(const sdk::OrderList& list, const SymbolInfo& symbol,
                                        std::string& reason) {
  const std::size_t orders = list.orders.size();
  const bool has_one_symbol = std::ranges::all_of(
      list.orders, [&](const sdk::NewOrder& order) { return order.symbol == symbol.name; });
  if (orders == 0 || orders > 2 || (orders == 1 && !list.working) || !has_one_symbol ||
      (list.working && list.working->symbol != symbol.name)) {
    reason = "an order list needs two orders, or one and a working order, all on one symbol";
    return std::nullopt;
  }
  if (list.client_list_id.size() > limits::kMaxClientOrderIdBytes) {
    reason = "client_list_id is longer than 36 bytes";
    return std::nullopt;
  }
  OrderListFields fields{.symbol = symbol.id.value(), .client_id = list.client_list_id};
  const auto first = ToFields(list.orders.front(), symbol, reason);
  fields.second = orders == 2 ? ToFields(list.orders.back(), symbol, reason) : std::nullopt;
  fields.working = list.working ? ToFields(*list.working, symbol, reason) : std::nullopt;
  if (!first || (orders == 2 && !fields.second) || (list.working && !fields.working)) {
    return std::nullopt;
  }
  fields.first = *first;
  return fields;
}

bool NeverRests(const sdk::NewOrder& order) {
  return order.type == sdk::OrderType::kMarket ||
         (order.type == sdk::OrderType::kLimit &&
          order.time_in_force != sdk::TimeInForce::kGoodTillCancel &&
          order.time_in_force != sdk::TimeInForce::kGoodTillDate);
}

void ReadOutcome(Outcome outcome, std::span<const std::byte> message, const SymbolInfo& symbol,
                 const std::string& refusal, sdk::OrderResponse& response) {
  response.outcome = sdk::Outcome::kDone;
  if (outcome == Outcome::kExecuted) {
    ReadReport(message, symbol, response);
  } else if (outcome == Outcome::kReplayed) {
    ReadReplay(message, symbol, response);
  } else if (auto reject = As<sbe::Reject, 1>(message)) {
    response.outcome = sdk::Outcome::kRejected;
    response.reason = NameOfReason(reject->reasonRaw());
    response.order_id = reject->orderId();
  } else {
    ReadFailure(outcome, message, refusal, response.outcome, response.reason);
  }
}

void ReadQueryOutcome(Outcome outcome, std::span<const std::byte> message,
                      const std::string& refusal, sdk::Outcome& to, std::string& reason) {
  const auto end = As<sbe::QueryEnd>(message);
  if (!end) {
    return ReadFailure(outcome, message, refusal, to, reason);
  }
  to = end->reasonRaw() == sbe::RejectReason::NONE ? sdk::Outcome::kDone : sdk::Outcome::kRejected;
  reason = to == sdk::Outcome::kDone ? "" : NameOfReason(end->reasonRaw());
}

sdk::Execution ToExecution(sbe::ExecutionReport& report, const SymbolInfo& symbol) {
  const int price_scale = symbol.price_scale;
  const int quantity_scale = symbol.quantity_scale;
  const bool is_trade = report.execType() == sbe::ExecType::TRADE;
  const AssetInfo& fee_asset =
      report.feeAsset() == symbol.base.id.value() ? symbol.base : symbol.quote;
  sdk::Execution execution;
  execution.sequence = report.reply().privateSequence();
  execution.type = static_cast<sdk::ExecutionType>(report.execTypeRaw());
  execution.symbol = symbol.name;
  execution.order_id = report.orderId();
  execution.request_id = {report.reply().requestIdHigh(), report.reply().requestIdLow()};
  execution.side = ToSide(report.sideRaw());
  execution.status = ToStatus(report.orderStatusRaw());
  if (report.orderStatusRaw() == sbe::OrderStatus::EXPIRED &&
      report.endReasonRaw() <= kLastEndReason) {
    execution.expiry_reason = sbe::EndReason::c_str(report.endReason());
  }
  if (report.orderStatusRaw() == sbe::OrderStatus::CANCELED &&
      report.endReasonRaw() <= kLastEndReason) {
    execution.cancel_reason = sbe::EndReason::c_str(report.endReason());
  }
  execution.price = {report.price(), price_scale};
  execution.quantity = {report.quantity(), quantity_scale};
  execution.open_quantity = {report.leavesQuantity(), quantity_scale};
  execution.executed_quantity = {report.cumulativeQuantity(), quantity_scale};
  execution.executed_quote = {report.cumulativeQuote(), symbol.quote.scale};
  if (is_trade) {
    execution.trade_id = report.tradeId();
    execution.last_price = {report.lastPrice(), price_scale};
    execution.last_quantity = {report.lastQuantity(), quantity_scale};
    execution.fee = {report.fee(), fee_asset.scale};
    execution.fee_asset = fee_asset.name;
    execution.is_maker = report.liquidityRaw() == sbe::Liquidity::MAKER;
  }
  execution.time_ns = report.header().timestampNs();
  const OrderAttributes attributes = AttributesOf(report, 2);
  execution.trigger = {attributes.stop_price, price_scale};
  execution.is_waiting = IsWaiting(report, attributes);
  execution.list_id = attributes.list_id;
  execution.holding_side = static_cast<sdk::PositionSide>(attributes.holding_side);
  execution.is_liquidation = attributes.is_forced != 0;
  execution.profit = {attributes.profit, symbol.quote.scale};
  execution.client_order_id = report.getClientOrderIdAsString();
  return execution;
}

sdk::OpenOrder ToOpenOrder(sbe::ExecutionReport& report, const SymbolInfo& symbol) {
  sdk::OpenOrder order;
  order.symbol = symbol.name;
  order.order_id = report.orderId();
  order.side = ToSide(report.sideRaw());
  order.status = ToStatus(report.orderStatusRaw());
  order.price = {report.price(), symbol.price_scale};
  order.quantity = {report.quantity(), symbol.quantity_scale};
  order.executed_quantity = {report.cumulativeQuantity(), symbol.quantity_scale};
  const OrderAttributes attributes = AttributesOf(report, 2);
  order.trigger = {attributes.stop_price, symbol.price_scale};
  order.is_waiting = IsWaiting(report, attributes);
  order.list_id = attributes.list_id;
  order.display_quantity = {attributes.display_quantity, symbol.quantity_scale};
  order.holding_side = static_cast<sdk::PositionSide>(attributes.holding_side);
  order.reduce_only = attributes.reduce_only != 0;
  order.client_order_id = report.getClientOrderIdAsString();
  return order;
}

}  // namespace lockstep
