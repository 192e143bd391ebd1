#include "gateway/fix/binance/binance_session.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <random>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/counter.h"
#include "base/strong_id.h"
#include "gateway/api/api_error.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/order_request.h"
#include "gateway/binance/spot/order_responses.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/event_headers.h"
#include "gateway/fix/binance/binance_reports.h"
#include "gateway/fix/binance/request_echo.h"
#include "gateway/fix/binance/request_translator.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/plain_session.h"
#include "gateway/fix/session/rejection.h"
#include "gateway/funding/funded_commands.h"
#include "gateway/ingress_adapter.h"
#include "gateway/shares/demand.h"
#include "gateway/shares/order_allowance.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"

namespace lockstep::fix {
namespace binance {
namespace {

struct PendingRequest : WrittenCommand {
  std::uint64_t number = 0;     // in the session's series
  bool owes_cancel = false;     // an XCN whose cancel has no response yet
  bool allows_failure = false;  // an XCN whose new order does not depend on the cancel
  bool is_placed = false;       // the new order or list has been reported
  // Set for an XCN of which only the cancel was submitted, because of the order limit.
  std::optional<ApiError> order_error;
  RequestEcho echo;
};

// Before kRulesOfCancelRestrictions, a query checks the order's status first, as for REST.
struct StatusQuery {
  std::uint64_t message_number = 0;  // MsgSeqNum of the request that waits; 0: none
  std::uint64_t read_index = 0;      // see base/leadership.h
  bool is_submitted = false;
  bool is_answered = false;
  sbe::OrderStatus::Value status = sbe::OrderStatus::NONE;  // NONE: the order is not open
};

std::uint64_t RandomSeries() {
  std::random_device device;
  return std::uniform_int_distribution<std::uint64_t>(1)(device);
}

// Binance responds with Reject to a syntax error, a missing field and an unknown symbol.
std::optional<Rejection> AsRejection(const ApiError& error) {
  Rejection rejection{.code = error.code, .text = error.message};
  switch (error.kind) {
    case ErrorKind::kInvalidSymbol:
      rejection.reason = SessionRejectReason::kValueIncorrect;
      rejection.tag = tag::kSymbol;
      return rejection;
    case ErrorKind::kMandatoryParameter:
    case ErrorKind::kOneOfParameters:
      rejection.reason = SessionRejectReason::kRequiredTagMissing;
      return rejection;
    case ErrorKind::kIllegalCharacters:
      rejection.reason = SessionRejectReason::kIncorrectDataFormat;
      return rejection;
    default:
      return std::nullopt;
  }
}

RejectedAction ActionOf(MsgType type) {
  if (type == MsgType::kOrderCancelRequest || type == MsgType::kOrderMassCancelRequest) {
    return RejectedAction::kCancel;
  }
  return type == MsgType::kOrderAmendRequest ? RejectedAction::kAmend : RejectedAction::kPlace;
}

class OrderSession final : public PlainSession,
                           private CommandTable<PendingRequest>::User,
                           private FundedCommands::User {
 public:
  explicit OrderSession(const SessionContext& context)
      : PlainSession(context),
        id_(context.id),
        epoch_(services().in_flight.ingress_epoch()),
        translator_(services().reference, services().partition),
        pending_(services().in_flight, *this),
        answered_(pending_.end()),
        funded_({.partition = services().partition,
                 .clock = services().clock,
                 .ingress = services().ingress,
                 .in_flight = services().in_flight,
                 .has_client_ids = false},
                *this) {}

  void Start() override {
    PlainSession::Start();
    if (!logon().only_own_responses) {
      services().egress.Join(id_, logon().account);
    }
  }
  void OnTick() override {
    funded_.OnTick();
    RemoveAnswered();
    PlainSession::OnTick();
  }
  void End(EndCause cause) override {
    funded_.Stop();
    PlainSession::End(cause);
  }
  void OnClosed() override {
    funded_.Stop();
    PlainSession::OnClosed();
  }
  void OnPrivateEvent(const PrivateEvent& event) override;
  // The publisher delivers all events of an entry before it flushes.
  void FlushEvents() override {
    RemoveAnswered();
    Flush();
  }
  [[nodiscard]] bool IsSettled() const override { return pending_.empty(); }

 private:
  using Table = CommandTable<PendingRequest>;

  [[nodiscard]] Intake OnRequest(const Message& message) override;
  void OnResolution(Resolution resolution, Table::Commands& requests) override;
  [[nodiscard]] WrittenCommand* FindWaiting(const RequestId& id) override;
  void OnGivenUp(const PrivateEvent& rejection) override { OnPrivateEvent(rejection); }

  // Overwrites `command` if only the new order of an XCN remains.
  [[nodiscard]] Intake SubmitRestricted(const Message& message, CommandBytes& command);
  [[nodiscard]] Intake Submit(const Message& message, CommandBytes& command,
                              const ApiError* cancel_error = nullptr);
  void RefuseMessage(const Message& message, const ApiError& error);
  void QueryStatus();
  void OnQueryResponse(const PrivateEvent& event);
  void Describe(const Message& message, PendingRequest& request) const;

  // Null if the request's outcome has been reported as unknown.
  [[nodiscard]] PendingRequest* FindRequest(const PrivateEvent& event);
  void RemoveAnswered();
  void OnOrderReport(std::span<const std::byte> event, PendingRequest* request);
  void OnListReport(std::span<const std::byte> event, PendingRequest* request);
  void OnReject(sbe::RejectReason::Value reason, PendingRequest& request);

  // Refuses every part of the request that has no response yet.
  void Refuse(const PendingRequest& request, const ApiError& error);
  // Refuses the cancel of an XCN, and its new order too if that depends on the cancel.
  void RefuseCancel(PendingRequest& request, const ApiError& error);

  const SessionId id_;
  const std::uint64_t epoch_;  // a command in a later epoch could overtake a lost one
  // No id is used twice, so more commands may be in flight than the engine remembers of a series.
  RequestId next_id_{.high = RandomSeries(), .low = 1};
  RequestTranslator translator_;
  Table pending_;
  Table::Place answered_;  // the request whose events are arriving
  FundedCommands funded_;
  StatusQuery query_;
  // Clients expect a new list's ListStatus first, but the engine reports the legs before it.
  std::vector<std::vector<std::byte>> held_legs_;
};

// ---- requests ----

Intake OrderSession::OnRequest(const Message& message) {
  if (logon().is_drop_copy || !IsTradingRequest(message.type())) {
    RejectType(message);
    return Intake::kTaken;
  }
  if (pending_.size() >= services().limits.max_in_flight) {
    return Intake::kNotNow;
  }
  auto command = translator_.Translate(message, next_id_);
  if (command) {
    if (logon().only_cancels && message.type() != MsgType::kOrderCancelRequest &&
        message.type() != MsgType::kOrderMassCancelRequest) {
      RefuseMessage(message, MakeError(ErrorKind::kRejectedApiKey));
      return Intake::kTaken;
    }
    if (services().LacksDiskRoom(logon().account, command->bytes())) {
      RefuseMessage(message, MakeError(ErrorKind::kBusy));
      return Intake::kTaken;
    }
    const bool needs_status = message.Has(tag::kCancelRestrictions) &&
                              services().reference.rules() < kRulesOfCancelRestrictions;
    return needs_status ? SubmitRestricted(message, *command) : Submit(message, *command);
  }
  if (const auto rejection = AsRejection(command.error())) {
    Reject(message, *rejection);
  } else {
    RefuseMessage(message, command.error());
  }
  return Intake::kTaken;
}

void OrderSession::Describe(const Message& message, PendingRequest& request) const {
  request.echo.Keep(message);
  request.owes_cancel = message.type() == MsgType::kCancelAndNewOrder;
  request.allows_failure =
      request.owes_cancel && translator_.last().mode == sbe::CancelReplaceMode::ALLOW_FAILURE;
}

Intake OrderSession::Submit(const Message& message, CommandBytes& command,
                            const ApiError* cancel_error) {
  Services& shared = services();
  const bool has_series = shared.reference.rules() >= kRulesOfSequencedRequests;
  const Origin origin{id_, logon().account, has_series ? kCommandIsSequenced : std::uint16_t{0}};
  OrderAllowance* const allowance =
      shared.shares == nullptr ? nullptr : &shared.shares->Of(logon().account).orders();
  std::uint32_t orders = NewOrdersIn(command.bytes());
  std::optional<ApiError> order_error;
  if (const auto excess =
          allowance == nullptr ? std::nullopt : allowance->Take(orders, false, shared.wall_ns)) {
    constexpr std::int64_t kCancelOnly = 2;
    order_error =
        MakeError(ErrorKind::kTooManyOrders, std::to_string(excess->limit), excess->interval);
    if (message.type() != MsgType::kCancelAndNewOrder || cancel_error != nullptr ||
        message.Int(tag::kOrderRateLimitExceededMode) != kCancelOnly) {
      RefuseMessage(message, *order_error);
      return Intake::kTaken;
    }
    command = CommandBytes::Cancel(translator_.last().cancel, next_id_);
    orders = 0;
  }
  const auto request = pending_.Add();
  const auto written = shared.in_flight.Send(
      *request,
      [&] {
        return shared.CountWrite(
            funded_.Submit(command.bytes(), origin, shared.wall_ns, shared.reference.rules()));
      },
      epoch_);
  if (written == CommandsInFlight::Written::kRingFull) {
    if (allowance != nullptr) {
      allowance->Return(orders, shared.wall_ns);
    }
    pending_.Remove(request);
    return Intake::kNotNow;
  }
  request->number = next_id_.low++;
  Describe(message, *request);
  if (message.type() == MsgType::kOrderMassCancelRequest) {
    request->result = WrittenCommand::Result::kPart;  // it may begin without an event
  }
  request->order_error = std::move(order_error);
  if (written == CommandsInFlight::Written::kNotLeading) {
    Refuse(*request, MakeError(ErrorKind::kNoLeader));
    pending_.Remove(request);
  } else if (cancel_error != nullptr) {
    RefuseCancel(*request, *cancel_error);
  }
  return Intake::kTaken;
}

WrittenCommand* OrderSession::FindWaiting(const RequestId& id) {
  const auto request = std::ranges::find(pending_, id.low, &PendingRequest::number);
  return request == pending_.end() ? nullptr : &*request;
}

void OrderSession::RefuseMessage(const Message& message, const ApiError& error) {
  Count(services().counters.messages_refused);
  PendingRequest request;
  Describe(message, request);
  Refuse(request, error);
}

Intake OrderSession::SubmitRestricted(const Message& message, CommandBytes& command) {
  const auto number = static_cast<std::uint64_t>(message.Int(tag::kMsgSeqNum).value_or(0));
  const ClusterMembership* const cluster = services().cluster;
  if (query_.message_number != number) {
    query_ = {.message_number = number,
              .read_index = cluster == nullptr ? 0 : cluster->leadership().read_index()};
  }
  // A query would overtake the commands in flight, and entries that a follower has reported.
  if (!query_.is_submitted && pending_.empty() &&
      (cluster == nullptr || cluster->leadership().HasApplied(query_.read_index))) {
    QueryStatus();
  }
  if (!query_.is_answered) {
    return Intake::kNotNow;
  }
  const auto status = std::exchange(query_, {}).status;
  if (status == translator_.last().cancel.only_in_status) {
    return Submit(message, command);
  }
  const ApiError error =
      MakeError(status == sbe::OrderStatus::NONE ? sbe::RejectReason::UNKNOWN_ORDER
                                                 : sbe::RejectReason::CANCEL_RESTRICTED,
                RejectedAction::kCancel);
  PendingRequest request;
  Describe(message, request);
  if (request.allows_failure) {
    command = CommandBytes::Place(translator_.last().place, next_id_);
    return Submit(message, command, &error);
  }
  if (request.owes_cancel) {
    RefuseCancel(request, error);
  } else {
    Refuse(request, error);
  }
  return Intake::kTaken;
}

void OrderSession::QueryStatus() {
  const CancelRequest& cancel = translator_.last().cancel;
  const RequestId id{.high = 0, .low = query_.message_number};
  auto query = CommandBytes::Of<sbe::Query>(id, [&](auto& codec) {
    codec.kind(static_cast<std::uint8_t>(QueryKind::kOrder)).symbol(cancel.symbol->id.value());
    codec.orderId(cancel.order.order_id.value()).putOrigClientOrderId(cancel.order.client_order_id);
  });
  if (services().ingress.SubmitQuery(query.bytes(), {id_, logon().account}, services().wall_ns)) {
    Count(services().counters.queries_accepted);
    query_.is_submitted = true;
  }
}

// ---- events ----

void OrderSession::OnQueryResponse(const PrivateEvent& event) {
  if (RequestIdOfEvent(event.message()).low != query_.message_number) {
    return;  // its request has outlived its RecvWindow
  }
  if (event.template_id == sbe::ExecutionReport::sbeTemplateId()) {
    query_.status = Decode<sbe::ExecutionReport>(event.message()).orderStatus();
  } else if (event.template_id == sbe::QueryEnd::sbeTemplateId()) {
    query_.is_answered = true;
  }
}

void OrderSession::OnPrivateEvent(const PrivateEvent& event) {
  if (funded_.Intercept(event)) {
    return;
  }
  if (event.is_query_response) {
    return OnQueryResponse(event);
  }
  PendingRequest* const request = event.own ? FindRequest(event) : nullptr;
  if (event.template_id == sbe::ExecutionReport::sbeTemplateId()) {
    OnOrderReport(event.message(), request);
  } else if (event.template_id == sbe::OrderListReport::sbeTemplateId()) {
    OnListReport(event.message(), request);
  } else if (request != nullptr && event.template_id == sbe::Reject::sbeTemplateId()) {
    OnReject(Decode<sbe::Reject>(event.message()).reason(), *request);
  } else if (request != nullptr && event.template_id == sbe::CancelAllReport::sbeTemplateId()) {
    request->echo.WriteMassCancelReport(
        writer(), Decode<sbe::CancelAllReport>(event.message()).cancelledCount());
    Send();
  }
}

PendingRequest* OrderSession::FindRequest(const PrivateEvent& event) {
  const RequestId id = RequestIdOfEvent(event.message());
  const bool has_waited = event.own && id.high == 0 && id.low != 0;
  if (id.high != next_id_.high && !has_waited) {
    return nullptr;
  }
  if (answered_ == pending_.end() || answered_->number != id.low) {
    RemoveAnswered();
    answered_ = std::ranges::find(pending_, id.low, &PendingRequest::number);
  }
  if (answered_ == pending_.end()) {
    return nullptr;
  }
  // A mass cancel may continue in later entries.
  if (answered_->echo.type() != MsgType::kOrderMassCancelRequest ||
      event.template_id == sbe::CancelAllReport::sbeTemplateId() ||
      event.template_id == sbe::Reject::sbeTemplateId()) {
    answered_->result = WrittenCommand::Result::kWhole;
  }
  return &*answered_;
}

void OrderSession::RemoveAnswered() {
  const auto request = std::exchange(answered_, pending_.end());
  if (request != pending_.end() && request->result == WrittenCommand::Result::kWhole) {
    pending_.Remove(request);
  }
}

void OrderSession::OnOrderReport(std::span<const std::byte> event, PendingRequest* request) {
  auto report = Decode<sbe::ExecutionReport>(event);
  const sbe::ExecType::Value type = report.execType();
  bool is_response = false;
  std::string_view cancel_id;
  if (request != nullptr) {
    if (request->echo.type() == MsgType::kNewOrderList && !request->is_placed) {
      held_legs_.emplace_back(event.begin(), event.end());
      return;
    }
    if (type == sbe::ExecType::CANCELED) {
      request->owes_cancel = false;
      cancel_id = request->echo.CancelId();
    }
    is_response = type == sbe::ExecType::CANCELED || type == sbe::ExecType::REPLACED ||
                  (type == sbe::ExecType::NEW && !std::exchange(request->is_placed, true));
  }
  const ReferenceData& reference = services().reference;
  const SymbolInfo* const symbol = reference.FindSymbol(SymbolId(report.header().symbol()));
  if (symbol != nullptr && !symbol->perpetual && (is_response || !logon().only_own_responses)) {
    WriteOrderReport(writer(), report, *symbol, reference, cancel_id);
    Send();
    Count(services().counters.private_events_sent);
  }
  if (request != nullptr && request->order_error && !request->owes_cancel) {
    Refuse(*request, *request->order_error);
    request->order_error.reset();
  }
}

void OrderSession::OnListReport(std::span<const std::byte> event, PendingRequest* request) {
  auto report = Decode<sbe::OrderListReport>(event);
  // Once an order or a list has been placed, other lists end by its trades.
  const bool is_response = request != nullptr && !request->is_placed;
  const SymbolInfo* const symbol =
      services().reference.FindSymbol(SymbolId(report.header().symbol()));
  if (symbol != nullptr && (is_response || !logon().only_own_responses)) {
    WriteListReport(writer(), report, *symbol);
    Send();
    Count(services().counters.private_events_sent);
  }
  if (is_response && request->echo.type() == MsgType::kNewOrderList) {
    request->is_placed = true;
    for (const auto& leg : std::exchange(held_legs_, {})) {
      OnOrderReport(leg, request);
    }
  }
}

// ---- refusals ----

void OrderSession::OnReject(sbe::RejectReason::Value reason, PendingRequest& request) {
  if (request.owes_cancel && IsCancelRejection(reason)) {
    RefuseCancel(request, MakeError(reason, RejectedAction::kCancel));
  } else {
    Refuse(request, MakeError(reason, ActionOf(request.echo.type())));
  }
}

void OrderSession::OnResolution(Resolution resolution, Table::Commands& requests) {
  const ApiError error = MakeError(resolution == Resolution::kNeverHappened ? ErrorKind::kNoLeader
                                                                            : ErrorKind::kTimeout);
  for (const PendingRequest& request : requests) {
    Refuse(request, error);
  }
  Flush();
}

void OrderSession::Refuse(const PendingRequest& request, const ApiError& error) {
  if (request.owes_cancel) {
    request.echo.WriteCancelReject(writer(), error);
    Send();
  }
  request.echo.WriteRefusal(writer(), error, services().wall_ns);
  Send();
}

void OrderSession::RefuseCancel(PendingRequest& request, const ApiError& error) {
  request.owes_cancel = false;
  request.echo.WriteCancelReject(writer(), error);
  Send();
  if (request.order_error) {
    Refuse(request, *request.order_error);
  } else if (!request.allows_failure) {
    Refuse(request, MakeError(ErrorKind::kCancelReplaceFailed));
  }
}

}  // namespace
}  // namespace binance

std::unique_ptr<Session> MakeBinanceSession(const SessionContext& context) {
  return std::make_unique<binance::OrderSession>(context);
}

}  // namespace lockstep::fix
