#include "apps/bots/order_session.h"

#include <utility>

#include "client/wire.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

// A healthy exchange responds within milliseconds. After this time, treat it as down or stuck.
constexpr std::int64_t kResponseTimeoutMs = 30'000;

OrderEvent::Kind ToEventKind(sbe::ExecType::Value exec_type) {
  switch (exec_type) {
    case sbe::ExecType::NEW:
      return OrderEvent::Kind::kNew;
    case sbe::ExecType::TRADE:
      return OrderEvent::Kind::kTrade;
    case sbe::ExecType::CANCELED:
      return OrderEvent::Kind::kCanceled;
    case sbe::ExecType::REPLACED:
      return OrderEvent::Kind::kReplaced;
    case sbe::ExecType::EXPIRED:
      return OrderEvent::Kind::kExpired;
    default:
      return OrderEvent::Kind::kOther;
  }
}

}  // namespace

OrderSession::OrderSession(std::unique_ptr<SbeClient> client, const LogonResponse& logon,
                           std::size_t window)
    : client_(std::move(client)),
      account_(logon.account),
      session_(logon.session),
      window_(window),
      handler_([](const OrderEvent&) {}) {}

Result<std::unique_ptr<OrderSession>> OrderSession::Open(const std::string& address,
                                                         const Credentials& credentials,
                                                         std::size_t window) {
  LogonResponse logon;
  LOCKSTEP_ASSIGN_OR_RETURN(auto client, SbeClient::ConnectAs(address, credentials, &logon));
  return std::unique_ptr<OrderSession>(new OrderSession(std::move(client), logon, window));
}

Status OrderSession::Send(std::span<const std::byte> command, Expected expected) {
  if (expected == Expected::kUntilEnd) {
    // Reports of this order could be confused with those of other orders, so no other command may
    // be in flight.
    LOCKSTEP_RETURN_IF_ERROR(Drain());
    awaiting_end_ = true;
  }
  ++outstanding_;
  ++sent_count_;
  LOCKSTEP_RETURN_IF_ERROR(client_->Queue(command));
  if (outstanding_ < window_) {
    return Status::Ok();
  }
  // Wait until half the window is free, so that commands travel in few large packets.
  while (outstanding_ > window_ / 2) {
    LOCKSTEP_RETURN_IF_ERROR(ReceiveOne(kResponseTimeoutMs));
  }
  return Status::Ok();
}

Status OrderSession::CancelAll(std::uint32_t symbol) {
  // Its reports look like those of a single cancel, so no other command may be in flight.
  LOCKSTEP_RETURN_IF_ERROR(Drain());
  cancel_all_done_ = false;
  is_cancelling_all_ = true;
  ++sent_count_;
  Status status = client_->Queue(commands_.CancelAll(symbol));
  if (status.ok()) {
    status = AwaitEvents([this] { return cancel_all_done_; });
  }
  is_cancelling_all_ = false;
  return status;
}

Status OrderSession::Drain() {
  return AwaitEvents([this] { return outstanding_ == 0; });
}

Status OrderSession::AwaitEvents(const std::function<bool()>& done) {
  while (!done()) {
    LOCKSTEP_RETURN_IF_ERROR(ReceiveOne(kResponseTimeoutMs));
  }
  return Status::Ok();
}

Status OrderSession::Barrier() {
  barrier_passed_ = false;
  // The query names no order, so its response is a single message, which arrives after all earlier
  // events.
  LOCKSTEP_RETURN_IF_ERROR(client_->Queue(commands_.Query(QueryKind::kOrder)));
  return AwaitEvents([this] { return barrier_passed_; });
}

Status OrderSession::Idle(std::int64_t timeout_ms) {
  Status status = ReceiveOne(timeout_ms);
  while (status.ok()) {
    status = ReceiveOne(0);
  }
  return status.code() == StatusCode::kUnavailable ? Status::Ok() : status;
}

Status OrderSession::ReceiveOne(std::int64_t timeout_ms) {
  const auto message = client_->Receive(timeout_ms);
  return message ? Handle(*message) : message.error();
}

Status OrderSession::Handle(std::span<const std::byte> message) {
  switch (TemplateIdOf(message)) {
    case sbe::ExecutionReport::sbeTemplateId():
      HandleReport(message);
      break;
    case sbe::Reject::sbeTemplateId():
      HandleReject(message);
      break;
    case sbe::QueryEnd::sbeTemplateId():
      barrier_passed_ = true;
      break;
    case sbe::CancelAllReport::sbeTemplateId():
      cancel_all_done_ = true;
      break;
    case sbe::SessionReject::sbeTemplateId(): {
      auto reject = As<sbe::SessionReject>(message);
      const char* reason = reject ? sbe::SessionError::c_str(reject->sessionError()) : "malformed";
      return {StatusCode::kInvalidArgument,
              std::string("the gateway rejected a message: ") + reason};
    }
    default:
      break;  // balances and definitions: a replay does not need them
  }
  return Status::Ok();
}

void OrderSession::HandleReport(std::span<const std::byte> message) {
  auto report = As<sbe::ExecutionReport, 2>(message);
  if (!report || report->execType() == sbe::ExecType::STATUS) {
    return;
  }
  OrderEvent event;
  event.kind = ToEventKind(report->execType());
  event.is_own = report->reply().originSession() == session_ &&
                 report->reply().requestIdHigh() == commands_.last_request_id().high;
  event.symbol = report->header().symbol();
  event.order_id = report->orderId();
  event.last_quantity_lots = report->lastQuantity();
  event.leaves_lots = report->leavesQuantity();
  event.quantity_lots = report->quantity();
  const auto status = report->orderStatus();
  event.is_order_end =
      status != sbe::OrderStatus::NEW && status != sbe::OrderStatus::PARTIALLY_FILLED;
  event.client_order_id = report->getClientOrderIdAsStringView();
  if (event.is_own && !is_cancelling_all_) {
    if (awaiting_end_ ? event.is_order_end : event.kind != OrderEvent::Kind::kTrade) {
      awaiting_end_ = false;
      --outstanding_;
    }
  }
  handler_(event);
}

void OrderSession::HandleReject(std::span<const std::byte> message) {
  auto reject = As<sbe::Reject, 1>(message);
  if (!reject) {
    return;
  }
  ++reject_count_;
  if (first_reject_.empty()) {
    first_reject_ = std::string(sbe::RejectReason::c_str(reject->reason())) + " for template " +
                    std::to_string(reject->commandTemplateId());
  }
  OrderEvent event;
  event.kind = OrderEvent::Kind::kRejected;
  event.is_own = true;
  event.order_id = reject->orderId();
  event.client_order_id = reject->getClientOrderIdAsStringView();
  if (is_cancelling_all_) {
    cancel_all_done_ = true;
  } else {
    awaiting_end_ = false;
    --outstanding_;
  }
  handler_(event);
}

}  // namespace lockstep
