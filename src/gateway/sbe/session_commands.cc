#include "gateway/sbe/session_commands.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "gateway/event_headers.h"
#include "gateway/funding/customer_transfers.h"
#include "gateway/sbe/client_message.h"
#include "gateway/sbe/session.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"
#include "lockstep_sbe/AccountStatus.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "protocol/command_senders.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"
#include "protocol/symbol_limits.h"
#include "protocol/text/order_limit_text.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {
namespace {

using Error = sbe::SessionError;

constexpr std::uint32_t kBackPressureRetryMs = 10;
// An election takes tenths of a second.
constexpr std::uint32_t kNoLeaderRetryMs = 50;
constexpr std::string_view kUnknownText = "outcome unknown, retry with the same request id";
constexpr std::string_view kNotOffsiteText =
    "the second site has not confirmed, retry with the same request id";

bool AdjustsBalance(std::uint16_t template_id) {
  return template_id == sbe::Deposit::sbeTemplateId() ||
         template_id == sbe::Withdraw::sbeTemplateId();
}

// A new admin command is not harmless until it is listed here.
bool IsHarmless(std::span<const std::byte> command) {
  switch (ReadMessageHeader(command).template_id) {
    case sbe::CreateAsset::sbeTemplateId():
    case sbe::CreateSymbol::sbeTemplateId():
    case sbe::CreateAccount::sbeTemplateId():
    case sbe::SetSymbolStatus::sbeTemplateId():
      return true;
    case sbe::SetAccountStatus::sbeTemplateId():
      return Decode<sbe::SetAccountStatus>(command).statusRaw() == sbe::AccountStatus::DISABLED;
    default:
      return false;
  }
}

bool SetsMaxPosition(std::span<const std::byte> command) {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  return (template_id == sbe::CreateSymbol::sbeTemplateId() ||
          template_id == sbe::SetSymbolRules::sbeTemplateId()) &&
         LimitsOf(command).max_position != 0;
}

// Returns an empty text if a key with these permissions may send the command. Completes a transfer.
std::string_view WhyDenied(std::span<std::byte> command, AccountId account,
                           std::uint32_t permissions, const SessionServices& services) {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  if (template_id == sbe::TransferOut::sbeTemplateId() ||
      template_id == sbe::InternalTransfer::sbeTemplateId()) {
    return AdmitCustomerTransfer(
        command, {account, permissions, services.authenticator.keys(), services.partition});
  }
  if (IsAdminCommand(template_id)) {
    // The narrower roles work only in the admin API, which completes their actions.
    if (!OperatorMaySend(command, permissions & kPermissionAdmin)) {
      return "this key lacks the ADMIN permission";
    }
    if (services.partition != nullptr && !services.limits.allows_max_position_per_cluster &&
        SetsMaxPosition(command)) {
      return "maxPosition counts only this cluster: see max_position_per_cluster";
    }
    if ((permissions & kPermissionRelay) != 0) {
      return {};
    }
    if (services.limits.separates_duties && !IsHarmless(command)) {
      return "this command may need a second operator: use the admin API";
    }
    return services.limits.adjustments_need_admin_api && AdjustsBalance(template_id)
               ? "credits and debits may need a second operator: use the admin API"
               : "";
  }
  if (!services.limits.trade_moves_funds &&
      (SendersOf(command).customer & ~permissions & kPermissionTransfer) != 0) {
    return "this key lacks the TRANSFER permission";
  }
  if (CustomerMaySend(command, permissions)) {
    return {};
  }
  return SendersOf(command).customer == kPermissionFeed ? "this key lacks the FEED permission"
                                                        : "this key may not TRADE";
}

bool IsMassCancellation(const PrivateEvent& event) {
  if (event.template_id != sbe::ExecutionReport::sbeTemplateId()) {
    return false;
  }
  const auto reason = Decode<sbe::ExecutionReport>(event.message()).endReason();
  return reason == sbe::EndReason::CANCEL_ALL || reason == sbe::EndReason::DISCONNECT;
}

}  // namespace

SessionCommands::~SessionCommands() {
  if (queries_ != 0) {
    services_.held_queries.Forget(*this);
  }
}

void SessionCommands::OnQuery(std::span<std::byte> message) {
  HandleResendFlag(message);
  // That query's rows are for an edge. To a client, it is an unknown kind.
  if (auto query = Decode<sbe::Query>(message); QueryKind{query.kind()} == QueryKind::kWallet) {
    query.kind(0);
  }
  if (!session_.MayRead()) {
    session_.RejectMessage(message, Error::PERMISSION_DENIED, Session::kMayNotReadText);
  } else if (!session_.IsServedHere(message)) {
    return;
  } else if (const auto* const cluster = services_.in_flight.cluster();
             cluster != nullptr && !cluster->MayServeQueries(services_.clock.MonotonicNs())) {
    const std::uint16_t template_id = ReadMessageHeader(message).template_id;
    RedirectToLeader(RequestIdOf(message, template_id), template_id);
  } else if (InFlightCount() >= services_.limits.max_in_flight) {
    session_.RejectMessage(message, Error::TOO_MANY_REQUESTS, "too many outstanding requests");
  } else if (services_.held_queries.Hold(*this, message, session_.received_wall_ns_)) {
    ++queries_;
  } else {
    SubmitQuery(message, session_.received_wall_ns_);
  }
}

void SessionCommands::OnReleased(std::span<std::byte> query, std::int64_t received_ns,
                                 bool may_serve) {
  --queries_;
  if (session_.state() != Session::State::kActive) {
    return;
  }
  if (may_serve) {
    SubmitQuery(query, received_ns);
  } else {
    const std::uint16_t template_id = ReadMessageHeader(query).template_id;
    RedirectToLeader(RequestIdOf(query, template_id), template_id);
  }
  session_.FlushEvents();
}

void SessionCommands::SubmitQuery(std::span<std::byte> message, std::int64_t received_ns) {
  if (!services_.ingress.SubmitQuery(message, session_.origin(), received_ns)) {
    Count(services_.counters.back_pressured);
    session_.RejectMessage(message, Error::BACK_PRESSURED, "the engine is behind",
                           kBackPressureRetryMs);
  } else {
    ++queries_;
    Count(services_.counters.queries_accepted);
  }
}

void SessionCommands::OnCommand(std::span<std::byte> message) {
  HandleResendFlag(message);
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const bool is_admin = IsAdminCommand(template_id);
  const bool audited = is_admin && services_.audited != nullptr;
  if (AdjustsBalance(template_id)) {
    // Only a gateway may append an OperatorStamp.
    message = message.first(kMessageHeaderBytes + ReadMessageHeader(message).block_length);
  }
  if (const std::string_view text =
          WhyDenied(message, session_.account_, session_.permissions_, services_);
      !text.empty()) {
    if (audited) {
      services_.audited->RecordRejection(session_.sender(), message, Error::PERMISSION_DENIED,
                                         text);
    }
    session_.RejectMessage(message, Error::PERMISSION_DENIED, text);
  } else if (services_.stop.error != Error::NONE) {
    session_.RejectMessage(message, services_.stop.error, services_.stop.text);
  } else if (!session_.IsServedHere(message)) {
    return;
  } else if (!services_.in_flight.AcceptsCommands()) {
    RedirectToLeader(RequestIdOf(message, template_id), template_id);
  } else if (InFlightCount() >= services_.limits.max_in_flight) {
    session_.RejectMessage(message, Error::TOO_MANY_REQUESTS, "too many outstanding requests");
  } else if (CountOrders(message)) {
    if (audited || !held_.empty() || !FitsItsSeries(message) ||
        SendCommand(message, session_.received_wall_ns_, 0) == SendResult::kNoRoom) {
      Hold(message, audited);
    }
  }
}

bool SessionCommands::CountOrders(std::span<const std::byte> message) {
  CustomerShare* const share = session_.input_.share();
  if (share == nullptr || !share->orders().is_limited()) {
    return true;
  }
  const bool closes =
      ClaimsToClose(message) && services_.contracts.contains(SymbolNamedBy(message));
  const auto excess =
      share->orders().Take(NewOrdersIn(message), closes, session_.received_wall_ns_);
  if (excess) {
    session_.RejectMessage(message, Error::TOO_MANY_REQUESTS, kOrderLimitText,
                           static_cast<std::uint32_t>(excess->wait_ns / kNsPerMs + 1));
  }
  return !excess;
}

void SessionCommands::Hold(std::span<const std::byte> message, bool announced) {
  held_.push_back({.message = {message.begin(), message.end()},
                   .waits = announced,
                   .intent = 0,
                   .received_ns = session_.received_wall_ns_});
  if (announced) {
    // Starts the reservation now, so that many commands share one round trip.
    static_cast<void>(services_.ingress.ReserveTarget(message));
    services_.audited->Announce(session_.sender(), message);
  }
}

void SessionCommands::OnAnnounced(const Result<std::uint64_t>& intent) {
  const auto oldest = std::ranges::find_if(held_, [](const Held& held) { return held.waits; });
  if (session_.state() != Session::State::kActive || oldest == held_.end()) {
    if (intent) {
      services_.audited->Rejected(*intent, Error::NOT_LOGGED_ON, "the session had ended");
    }
    return;
  }
  oldest->waits = false;
  if (intent) {
    oldest->intent = *intent;
  } else {
    session_.RejectMessage(
        oldest->message, Error::STORAGE_FAILED,
        "not executed, the audit log cannot be written: " + intent.error().message());
    held_.erase(oldest);
  }
  SendHeld();
}

void SessionCommands::SendHeld() {
  while (!held_.empty() && !held_.front().waits && session_.state() == Session::State::kActive &&
         FitsItsSeries(held_.front().message)) {
    const bool is_reserved = services_.ingress.ReserveTarget(held_.front().message);
    if (!is_reserved && services_.clock.WallNs() - held_.front().received_ns <
                            IngressAdapter::kReservationTimeoutNs) {
      return;
    }
    Held held = std::move(held_.front());
    held_.pop_front();
    if (!is_reserved) {
      if (held.intent != 0) {
        services_.audited->Rejected(held.intent, Error::BACK_PRESSURED,
                                    IngressAdapter::kNotReservedText);
      }
      session_.RejectMessage(held.message, Error::BACK_PRESSURED, IngressAdapter::kNotReservedText,
                             kNoLeaderRetryMs);
      continue;
    }
    const SendResult sent = SendCommand(held.message, held.received_ns, held.intent);
    if (sent == SendResult::kNoRoom) {
      held_.push_front(std::move(held));
      return;
    }
    if (sent == SendResult::kRejected && held.intent != 0) {
      services_.audited->Rejected(
          held.intent,
          services_.in_flight.AcceptsCommands() ? Error::BACK_PRESSURED : Error::NOT_LEADER,
          "the gateway is not accepting commands");
    }
  }
}

SessionCommands::SendResult SessionCommands::SendCommand(std::span<std::byte> message,
                                                         std::int64_t received_ns,
                                                         std::uint64_t intent) {
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const RequestId request_id = RequestIdOf(message, template_id);
  if (services_.stop.error != Error::NONE) {  // this may have changed while the command was held
    session_.RejectMessage(message, services_.stop.error, services_.stop.text);
    return SendResult::kRejected;
  }
  SentCommand command;
  command.request_id = request_id;
  command.template_id = template_id;
  if (template_id == sbe::CancelAll::sbeTemplateId()) {
    command.result = WrittenCommand::Result::kPart;  // it may begin without an event
  }
  command.is_sequenced = IsSequenced(message);
  Origin from = session_.origin();
  if (template_id == sbe::InternalTransfer::sbeTemplateId()) {
    // Without the session's flags, which would put a sub-account under its cancel on disconnect.
    from = {.session = from.session, .account = PayerOfInternalTransfer(message)};
  }
  std::uint64_t only_in = Leadership::kNoIngressEpoch;
  if (command.is_sequenced) {
    from.flags |=
        services_.rules < kRulesOfSequencedRequests ? std::uint16_t{0} : kCommandIsSequenced;
    if (flags_resends_) {
      if (!KeepsOrder()) {
        RedirectToLeader(request_id, template_id);
        return SendResult::kRejected;
      }
      only_in = ordered_epoch_;
    }
  }
  const auto written = services_.in_flight.Send(
      command, [&] { return funded_.Submit(message, from, received_ns, services_.rules); },
      only_in);
  switch (written) {
    case CommandsInFlight::Written::kYes:
      break;
    case CommandsInFlight::Written::kNotLeading:
      RedirectToLeader(request_id, template_id);
      return SendResult::kRejected;
    case CommandsInFlight::Written::kRingFull:
      Count(services_.counters.back_pressured);
      if (command.is_sequenced) {
        return SendResult::kNoRoom;
      }
      session_.RejectMessage(message, Error::BACK_PRESSURED, "the sequencer is behind",
                             kBackPressureRetryMs);
      return SendResult::kRejected;
  }
  if (intent != 0) {
    services_.audited->Sent(session_.id(), request_id, intent);
  }
  *commands_.Add() = command;
  if (command.is_sequenced) {
    series_[request_id.high].Open(request_id.low);
  }
  Count(services_.counters.commands_accepted);
  return SendResult::kDone;
}

WrittenCommand* SessionCommands::FindWaiting(const RequestId& id) {
  const auto command = std::ranges::find(commands_, id, &SentCommand::request_id);
  // An order must not follow its session's cancel on disconnect.
  return command == commands_.end() || session_.state() != Session::State::kActive ? nullptr
                                                                                   : &*command;
}

void SessionCommands::OnGivenUp(const PrivateEvent& rejection) {
  session_.OnPrivateEvent(rejection);
}

void SessionCommands::HandleResendFlag(std::span<const std::byte> message) {
  const sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                                  sbe::CommandHeader::sbeSchemaVersion());
  if (!flags_resends_ || (header.flags() & kCommandResumes) == 0) {
    return;
  }
  // The client also resends the commands that are held here.
  std::erase_if(held_, [](const Held& held) { return !held.waits && held.intent == 0; });
  was_redirected_ = false;
  ordered_epoch_ = services_.in_flight.ingress_epoch();
}

bool SessionCommands::KeepsOrder() {
  const std::uint64_t ingress_epoch = services_.in_flight.ingress_epoch();
  if (commands_.empty() && !was_redirected_) {
    ordered_epoch_ = ingress_epoch;
  }
  return !was_redirected_ && ingress_epoch == ordered_epoch_;
}

bool SessionCommands::IsSequenced(std::span<const std::byte> message) const {
  if (!sequences_requests_) {
    return false;
  }
  const sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                                  sbe::CommandHeader::sbeSchemaVersion());
  return (header.flags() & kCommandIsSequenced) != 0;
}

// The client may have a response before this gateway does, because another node may have sent it.
// So an early request is held, not rejected.
bool SessionCommands::FitsItsSeries(std::span<const std::byte> message) const {
  if (!IsSequenced(message)) {
    return true;
  }
  const RequestId id = RequestIdOf(message, ReadMessageHeader(message).template_id);
  const auto series = series_.find(id.high);
  return series == series_.end() || series->second.Allows(id.low);
}

// Called when the command has been answered, or never will be.
void SessionCommands::ReleaseFromSeries(const SentCommand& command) {
  const auto series = command.is_sequenced ? series_.find(command.request_id.high) : series_.end();
  if (series == series_.end()) {
    return;
  }
  series->second.Close(command.request_id.low);
  // Most clients have one series. Keep it, because it will be reused immediately.
  if (series_.size() > 1 && series->second.IsClosed()) {
    series_.erase(series);
  }
}

// A session's commands reach the engine in the order sent, so a command's first event responds to
// the oldest command with that request id. That is nearly always the first in the table: only
// commands that never reached the engine or wait for funds precede it, and a CancelAll until its report. The events
// of a command in its own entry share one log position and command index.
void SessionCommands::OnCommandEvent(const PrivateEvent& event) {
  const bool is_report = event.template_id == sbe::CancelAllReport::sbeTemplateId();
  if (!is_report && event.position == answered_position_ &&
      event.command_index == answered_command_index_) {
    return;
  }
  const bool is_last = is_report || event.template_id == sbe::Reject::sbeTemplateId() ||
                       event.template_id == sbe::RequestReplayed::sbeTemplateId();
  const auto is_answered = [&](const SentCommand& command) {
    return is_last || command.template_id != sbe::CancelAll::sbeTemplateId();
  };
  const RequestId id = RequestIdOfEvent(event.message());
  const auto oldest = std::ranges::find_if(commands_, [&](const SentCommand& command) {
    return command.request_id == id && (is_answered(command) || IsMassCancellation(event));
  });
  if (oldest == commands_.end()) {
    return;
  }
  answered_position_ = event.position;
  answered_template_id_ = oldest->template_id;
  answered_command_index_ = event.command_index;
  if (is_answered(*oldest)) {
    ReleaseFromSeries(*oldest);
    commands_.Remove(oldest);
    SendHeld();
  }
}

bool SessionCommands::HoldForOffsite(const PrivateEvent& event) {
  // The numbered events of the operator's own account must stay in order with its orders' reports.
  if (!services_.held_responses.MustWait() || !HasGuard(ContinuityGuard::kHoldAdminPayment) ||
      (event.private_sequence != 0 && event.account == session_.account_ && session_.MayRead())) {
    return false;
  }
  const RequestId id = RequestIdOfEvent(event.message());
  const auto command = std::ranges::find(commands_, id, &SentCommand::request_id);
  if (command == commands_.end() || !AdjustsBalance(command->template_id)) {
    return false;
  }
  if (alive_ == nullptr) {
    alive_ = std::make_shared<bool>();
  }
  services_.held_responses.Hold(
      [this, alive = std::weak_ptr(alive_), id, template_id = command->template_id,
       framed = std::vector(event.framed.begin(), event.framed.end())](bool is_covered) {
        if (alive.expired() || session_.state() != Session::State::kActive) {
          return;
        }
        if (!is_covered) {
          session_.Send(MakeSessionReject({.request_id = id,
                                           .error = Error::OUTCOME_UNKNOWN,
                                           .template_id = template_id,
                                           .closing = false,
                                           .retry_after_ms = 0,
                                           .text = kNotOffsiteText})
                            .bytes());
        } else if (session_.MayRead()) {
          session_.Send(framed);
        } else {
          EventFeed::AppendWithoutNumber(framed, session_.outbound_);
          session_.OnQueued();
        }
        Count(services_.counters.private_events_sent, is_covered ? 1 : 0);
        session_.FlushEvents();
      });
  return true;
}

// The one report also responds to the request's repeats. A command without an id has none.
bool SessionCommands::OnCancelAllEnd(const PrivateEvent& report) {
  const RequestId id = RequestIdOfEvent(report.message());
  bool was_awaited = false;
  for (auto next = commands_.begin(); next != commands_.end();) {
    const auto command = next++;
    if (command->request_id == id && (!id.IsNone() || (report.own && !was_awaited))) {
      ReleaseFromSeries(*command);
      commands_.Remove(command);
      was_awaited = true;
    }
  }
  SendHeld();
  return was_awaited;
}

void SessionCommands::OnResolution(Resolution resolution,
                                   CommandTable<SentCommand>::Commands& commands) {
  // If the client has started a resend since, that resend covers these commands.
  bool needs_resend = was_redirected_;
  for (const SentCommand& command : commands) {
    needs_resend |= command.last_epoch >= ordered_epoch_;
    ReleaseFromSeries(command);
    if (resolution != Resolution::kNeverHappened) {
      session_.Send(
          MakeSessionReject({.request_id = command.request_id,
                             .error = resolution == Resolution::kUnknown ? Error::OUTCOME_UNKNOWN
                                                                         : Error::STORAGE_FAILED,
                             .template_id = command.template_id,
                             .closing = false,
                             .retry_after_ms = 0,
                             .text = kUnknownText})
              .bytes());
      continue;
    }
    if (services_.audited != nullptr) {
      services_.audited->NotDone(session_.id(), command.request_id, Error::NOT_LEADER,
                                 "it never reached the log: this node was no longer the leader");
    }
    if (session_.state() == Session::State::kActive) {
      RedirectToLeader(command.request_id, command.template_id);
    }
  }
  was_redirected_ = needs_resend;
  SendHeld();
  session_.FlushEvents();
}

void SessionCommands::RedirectToLeader(const RequestId& request_id, std::uint16_t template_id) {
  was_redirected_ = true;
  // A node that accepts commands but holds no lease may still be the only leader.
  const ClusterMembership& cluster = *services_.in_flight.cluster();
  const LeaderHint hint =
      cluster.AcceptsCommands() ? LeaderHint{.term = cluster.term()} : cluster.Hint();
  Count(hint.address != nullptr ? services_.cluster_counters.redirected
                                : services_.cluster_counters.no_leader);
  session_.Send(MakeRedirect({.request_id = request_id,
                              .template_id = template_id,
                              .retry_after_ms = kNoLeaderRetryMs},
                             hint)
                    .bytes());
}

void SessionCommands::GuardAccount() {
  if (!session_.cancel_on_disconnect_ || session_.guard_flag_ != kCommandGuardsAccount ||
      services_.rules < kRulesOfOrderGuards || services_.stop.error != Error::NONE) {
    return;
  }
  const std::uint64_t epoch = services_.in_flight.ingress_epoch();
  if (epoch != guarded_epoch_ && services_.in_flight.AcceptsCommands() &&
      services_.ingress.SubmitGuard(session_.origin(), funded_.Stamp(services_.clock.WallNs()))) {
    guarded_epoch_ = epoch;
  }
}

bool SessionCommands::SubmitDisconnectCancel() {
  SentCommand cancel;
  cancel.template_id = sbe::CancelAll::sbeTemplateId();
  const auto written = services_.in_flight.Send(cancel, [&] {
    return services_.ingress.SubmitDisconnectCancel(session_.origin(), services_.clock.WallNs());
  });
  if (written != CommandsInFlight::Written::kYes) {
    return false;
  }
  *commands_.Add() = cancel;
  return true;
}

}  // namespace lockstep
