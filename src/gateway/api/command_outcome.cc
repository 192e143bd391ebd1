#include "gateway/api/command_outcome.h"

#include <algorithm>  // IWYU pragma: keep
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <utility>

#include "base/limits.h"
#include "gateway/event_headers.h"
#include "history/api/history.h"
#include "history/folds/report_fields.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep {

StoredOrder ToStoredOrder(sbe::ExecutionReport& report) {
  auto& header = report.header();
  StoredOrder order;
  order.account = AccountId(header.account());
  order.symbol = SymbolId(header.symbol());
  order.order_id = OrderId(report.orderId());
  ReadState(report, order);
  // SBE data fields must be read in their order.
  order.client_order_id = report.getClientOrderIdAsStringView();
  order.cancel_client_order_id = report.getRequestClientOrderIdAsStringView();
  return order;
}

void CommandOutcome::AddReport(sbe::ExecutionReport& report) {
  // A later fill of the placed order changes neither its ids nor a list.
  if (report.execType() == sbe::ExecType::TRADE && !fills.empty() && !amended && placed &&
      placed->order_id.value() == report.orderId() && placed->attributes.list_id == 0) {
    constexpr std::size_t kManyFills = 512;
    if (fills.size() == kManyFills) {
      fills.reserve(limits::kMaxFillsPerOrder);
    }
    const OrderAttributes attributes = AttributesOf(report, 2);
    ReadState(report, attributes, *placed);
    fills.push_back(FillOf(report, attributes));
    return;
  }
  StoredOrder order = ToStoredOrder(report);
  if (order.attributes.list_id != 0) {
    const auto place = std::ranges::lower_bound(listed, order.order_id, {}, &StoredOrder::order_id);
    if (place != listed.end() && place->order_id == order.order_id) {
      *place = order;
    } else {
      listed.insert(place, order);
    }
  }
  switch (report.execType()) {
    case sbe::ExecType::NEW:
      placed = std::move(order);
      return;
    case sbe::ExecType::CANCELED:
      cancelled.push_back(std::move(order));
      return;
    case sbe::ExecType::REPLACED:
      amended = std::move(order);
      execution_id = report.executionId();
      return;
    default:
      break;
  }
  if (amended && amended->order_id == order.order_id) {
    amended = std::move(order);  // the order traded at its new price
    return;
  }
  // If the order matched a maker of the same account, the maker's reports share the request id.
  if (!placed || placed->order_id != order.order_id) {
    return;
  }
  if (report.execType() == sbe::ExecType::TRADE) {
    fills.push_back(FillOf(report));
  }
  placed = std::move(order);
}

void CommandOutcome::Add(std::uint16_t template_id, std::span<const std::byte> message) {
  if (template_id == sbe::ExecutionReport::sbeTemplateId()) {
    auto report = Decode<sbe::ExecutionReport>(message);
    AddReport(report);
  } else if (template_id == sbe::Reject::sbeTemplateId()) {
    rejects.push_back(Decode<sbe::Reject>(message).reason());
  } else if (template_id == sbe::OrderListReport::sbeTemplateId()) {
    auto report = Decode<sbe::OrderListReport>(message);
    StoredOrderList reported = OrderListOf(report);
    if (reported.is_done) {
      ended_lists.push_back(reported);
    }
    // A trade may have ended other lists of the account, too.
    if (!list || list->list_id == reported.list_id) {
      list = std::move(reported);
    }
  } else if (template_id == sbe::CancelAllReport::sbeTemplateId()) {
    cancelled_count = Decode<sbe::CancelAllReport>(message).cancelledCount();
  } else if (template_id == sbe::TransferReport::sbeTemplateId()) {
    auto report = Decode<sbe::TransferReport>(message);
    transfer = {.number = report.number(),
                .amount = report.amount(),
                .timeline_tag = static_cast<std::uint16_t>(report.nextNumber())};
  } else if (template_id == sbe::HoldingUpdate::sbeTemplateId()) {
    auto update = Decode<sbe::HoldingUpdate>(message);
    position_change = {.leverage = update.leverage(), .log_position = update.header().position()};
  } else if (template_id == sbe::PaymentReport::sbeTemplateId()) {
    payment_id = Decode<sbe::PaymentReport>(message).paymentId();
  } else if (template_id == sbe::AddressReport::sbeTemplateId()) {
    auto report = Decode<sbe::AddressReport>(message);
    address = std::make_shared<PaymentAddress>(TakePaymentAddress(report));
  } else if (template_id == sbe::PricePosted::sbeTemplateId()) {
    has_posted_price = true;
  } else if (template_id == sbe::RequestReplayed::sbeTemplateId()) {
    auto event = Decode<sbe::RequestReplayed>(message);
    replayed = {.id = RequestIdOfEvent(message),
                .first_position = event.firstPosition(),
                .first_command_index = event.firstCommandIndex(),
                .command_template_id = event.commandTemplateId(),
                .order_id = OrderId(event.orderId()),
                .cumulative_quantity = event.cumulativeQuantity(),
                .cumulative_quote = event.cumulativeQuote(),
                .reason = event.reason(),
                .status = event.orderStatus(),
                .cancel_reason = static_cast<sbe::RejectReason::Value>(event.cancelReason())};
  }
}

}  // namespace lockstep
