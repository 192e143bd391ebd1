#include "admin/admin_executor.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "admin/actions/admin_action.h"
#include "admin/actions/admin_error.h"
#include "admin/actions/second_operator_rule.h"
#include "base/counter.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/signed_requests.h"
#include "gateway/audit_lines.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/HouseFunds.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/NetworkRules.h"
#include "lockstep_sbe/OpeningReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PaymentState.h"
#include "lockstep_sbe/PositionsClosed.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/TermRow.h"
#include "lockstep_sbe/TimelineReport.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/command_senders.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

// Returns a command's outcome from its last event, and nullopt for any other event.
std::optional<StepOutcome> ToOutcome(const PrivateEvent& event) {
  // Cancels may follow the report that opens a migrated symbol, and due work that of a CancelAll.
  if ((EventHeaderOf(event.message()).flags() & kEventLastOfCommand) == 0 &&
      event.template_id != sbe::MoveReport::sbeTemplateId() &&
      event.template_id != sbe::CancelAllReport::sbeTemplateId()) {
    return std::nullopt;
  }
  StepOutcome outcome;
  outcome.position = event.position;
  switch (event.template_id) {
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::SymbolDefinition::sbeTemplateId():
    case sbe::AccountDefinition::sbeTemplateId():
    case sbe::AccountTerms::sbeTemplateId():
    case sbe::FeeTier::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
    case sbe::RulesActivated::sbeTemplateId():
    case sbe::CustodyTerms::sbeTemplateId():
    case sbe::AddressReport::sbeTemplateId():
    case sbe::TermRow::sbeTemplateId():
    case sbe::HouseFunds::sbeTemplateId():
      return outcome;
    case sbe::BalanceUpdate::sbeTemplateId(): {
      auto update = Decode<sbe::BalanceUpdate>(event.message());
      outcome.already_applied = update.alreadyApplied() != 0;
      outcome.balance = AssetBalance{
          .asset = AssetId(update.asset()), .free = update.free(), .locked = update.locked()};
      return outcome;
    }
    case sbe::PaymentReport::sbeTemplateId(): {
      auto report = Decode<sbe::PaymentReport>(event.message());
      outcome.payment_id = report.paymentId();
      outcome.payment_account = report.header().account();
      outcome.count = report.stateRaw();
      if (outcome.count == sbe::PaymentState::REVERSED) {
        outcome.shortfall = static_cast<std::int64_t>(report.counterparty());
      }
      outcome.already_applied = report.isRepeat() != 0;
      return outcome;
    }
    case sbe::NetworkRules::sbeTemplateId():
      outcome.count = Decode<sbe::NetworkRules>(event.message()).dueDeposits();
      return outcome;
    case sbe::OpeningReport::sbeTemplateId():
      outcome.already_applied =
          Decode<sbe::OpeningReport>(event.message()).fact() == sbe::OpeningFact::CREDITED_BEFORE;
      return outcome;
    case sbe::TimelineReport::sbeTemplateId():
      outcome.count =
          static_cast<std::uint64_t>(Decode<sbe::TimelineReport>(event.message()).result());
      return outcome;
    case sbe::PositionsClosed::sbeTemplateId():
      outcome.count = Decode<sbe::PositionsClosed>(event.message()).remainingCount();
      return outcome;
    case sbe::CancelAllReport::sbeTemplateId():
      outcome.count = Decode<sbe::CancelAllReport>(event.message()).cancelledCount();
      return outcome;
    case sbe::TransferReport::sbeTemplateId(): {
      auto report = Decode<sbe::TransferReport>(event.message());
      outcome.transfer = {
          .number = report.number(), .next = report.nextNumber(), .state = report.state()};
      outcome.count = static_cast<std::uint64_t>(report.amount());
      return outcome;
    }
    case sbe::MoveReport::sbeTemplateId():
      outcome.migration = DecodeMigrationState(event.message());
      return outcome;
    case sbe::Reject::sbeTemplateId():
      outcome.reason = Decode<sbe::Reject>(event.message()).reason();
      return outcome;
    case sbe::RequestReplayed::sbeTemplateId(): {
      auto replayed = Decode<sbe::RequestReplayed>(event.message());
      outcome.replayed = true;
      outcome.reason = replayed.reason();
      outcome.position = replayed.firstPosition();
      outcome.count = static_cast<std::uint64_t>(replayed.cumulativeQuantity());
      outcome.transfer.number = replayed.orderId();  // for a TransferOut
      outcome.payment_id = replayed.orderId();
      return outcome;
    }
    default:
      return std::nullopt;
  }
}

ApiError RefusedApproval(sbe::RejectReason::Value reason, AdminAction& action) {
  if (reason != sbe::RejectReason::NEEDS_OTHER_APPROVER) {
    return MakeAdminError(reason, action.what);
  }
  ApiError error = NeedsSecondOperator();
  // The sender may be a Coordinator, which would wait for ever.
  if (OperatorMaySend(action.steps.back().command.bytes(), kPermissionRelay)) {
    error.message += " A Coordinator's key needs RELAY.";
  }
  return error;
}

}  // namespace

AdminExecutor::AdminExecutor(SessionId session, const Parts& parts)
    : session_(session),
      parts_(parts),
      actions_(parts.in_flight, *this, kResponseBytes, parts.clock) {
  parts_.egress.Register(session_, *this);
}

AdminExecutor::~AdminExecutor() { parts_.egress.Remove(session_); }

void AdminExecutor::Execute(const ApiCall& call, AdminAction action, const AuditAttempt& intent) {
  std::optional<ApiError> error;
  if (!std::ranges::all_of(action.steps, [&](ActionStep& step) {
        return OperatorMaySend(step.command.bytes(), call.identity.permissions);
      })) {
    error = MakeError(ErrorKind::kRejectedApiKey);
  } else if (refusal_) {
    error = MakeError(*refusal_);
  } else if (in_flight() >= kMaxInFlight) {
    error = MakeError(ErrorKind::kBusy);
  } else if (!action.replaces.empty() && !being_replaced_.insert(action.replaces).second) {
    error = MakeAdminError(AdminErrorKind::kRulesChanging);
  }
  if (error) {
    parts_.audit.RecordRejection(intent, *error);
    call.Reject(*error);
    return;
  }
  ActionInFlight& entry = *actions_.Add(call);
  entry.outcomes.resize(action.steps.size());
  entry.action = std::move(action);
  entry.name = intent.action;
  entry.received_ns = call.received_ns;
  if (parts_.router.is_clustered()) {
    entry.call = call;
    entry.call->reply = nullptr;  // the waiters hold the reply
  }
  parts_.audit.Announce(intent, [this, key = entry.key](const Result<std::uint64_t>& number) {
    OnIntent(key, number);
  });
}

void AdminExecutor::OnIntent(const RequestKey& key, const Result<std::uint64_t>& number) {
  const auto action = actions_.Find(key);
  if (action == actions_.end()) {
    // A storage failure already reported the action as unknown, so it must not execute now.
    if (number) {
      parts_.audit.Conclude({.intent = *number,
                             .result = "REFUSED",
                             .code = MakeError(ErrorKind::kTimeout).code,
                             .reason = "abandoned before it started"});
    }
    return;
  }
  if (!number) {
    Finish(action, ErrorResponse(MakeAdminError(AdminErrorKind::kAuditUnavailable,
                                                number.error().message())));
    return;
  }
  action->intent = *number;
  Begin(action);
}

void AdminExecutor::Begin(Actions::Place action) {
  const RequestKey key = action->key;
  std::vector<ActionStep>& steps = action->action.steps;
  const std::size_t first = action->action.begins_with_approval ? 1 : 0;
  if (refusal_) {
    Reject(action, MakeError(*refusal_));
  } else if (first < steps.size() && !parts_.ingress.ReserveTarget(steps[first].command.bytes())) {
    if (parts_.clock.WallNs() - action->received_ns < IngressAdapter::kReservationTimeoutNs) {
      unreserved_.push_back(key);
    } else {
      Reject(action,
             MakeAdminError(AdminErrorKind::kNotReserved, IngressAdapter::kNotReservedText));
    }
  } else if (SendSteps(*action)) {
    if (steps.empty()) {
      Complete(action);
    }
  } else if (action->sent != 0) {
    unsent_.push_back(key);
  } else if (parts_.router.Admits(LeaderRouter::Need::kCommands)) {
    Reject(action, MakeError(ErrorKind::kBusy));
  } else {
    PassToLeaderRouter(*action);
    actions_.Remove(action);
  }
}

bool AdminExecutor::SendSteps(ActionInFlight& action) {
  const bool awaits_approval = action.action.begins_with_approval && action.answered == 0;
  for (; action.sent < (awaits_approval ? 1 : action.action.steps.size()); ++action.sent) {
    ActionStep& step = action.action.steps[action.sent];
    const auto written = parts_.in_flight.Send(action, [&] {
      return parts_.ingress.SubmitCommand(
          step.command.bytes(),
          {.session = session_, .account = step.account, .flags = step.flags, .is_operator = true},
          action.received_ns);
    });
    if (written == CommandsInFlight::Written::kRingFull) {
      Count(parts_.counters.back_pressured);
    }
    if (written != CommandsInFlight::Written::kYes) {
      return false;
    }
    Count(parts_.counters.commands_accepted);
    if (action.sent == 0 &&
        ReadMessageHeader(step.command.bytes()).template_id == sbe::CancelAll::sbeTemplateId()) {
      action.result = WrittenCommand::Result::kPart;  // it may begin without an event
    }
    steps_[step.command.id()] = {.action = action.key, .step = action.sent};
  }
  return true;
}

void AdminExecutor::OnPrivateEvent(const PrivateEvent& event) {
  if (!event.own) {
    return;
  }
  const auto outcome = ToOutcome(event);
  if (!outcome) {
    return;
  }
  const auto found = steps_.find(RequestIdOfEvent(event.message()));
  if (found == steps_.end()) {
    return;  // already reported as unknown
  }
  const StepRef step_ref = found->second;
  steps_.erase(found);
  const auto action = actions_.Find(step_ref.action);
  if (action == actions_.end()) {
    return;
  }
  action->outcomes[step_ref.step] = *outcome;
  const bool is_approval = action->action.begins_with_approval && step_ref.step == 0;
  if (is_approval && outcome->reason != sbe::RejectReason::NONE) {
    action->outcomes.resize(1);
  }
  if (++action->answered < action->outcomes.size()) {
    action->result = WrittenCommand::Result::kPart;
    if (is_approval) {
      unsent_.push_back(action->key);
    }
  } else {
    action->result = WrittenCommand::Result::kWhole;
    complete_.push_back(action);
  }
}

void AdminExecutor::FlushEvents() {
  for (const Actions::Place action : std::exchange(complete_, {})) {
    Complete(action);
  }
  SendUnsent();
}

void AdminExecutor::SendUnsent() {
  for (const RequestKey& key : std::exchange(unsent_, {})) {
    // A resent request may have taken the place of an abandoned one.
    const auto action = actions_.Find(key);
    if (action != actions_.end() && action->sent != 0 && !SendSteps(*action)) {
      unsent_.push_back(key);
    }
  }
}

void AdminExecutor::Complete(Actions::Place action) {
  AuditOutcome audit_outcome{.intent = action->intent, .result = "DONE"};
  std::vector<StepOutcome> outcomes;
  std::optional<ApiError> error;
  if (action->action.begins_with_approval) {
    const sbe::RejectReason::Value reason = action->outcomes.front()->reason;
    action->outcomes.erase(action->outcomes.begin());
    if (reason != sbe::RejectReason::NONE) {
      error = RefusedApproval(reason, action->action);
    }
  }
  for (const auto& outcome : action->outcomes) {
    outcomes.push_back(*outcome);
    audit_outcome.position = std::max(audit_outcome.position, outcome->position);
    audit_outcome.already_applied =
        audit_outcome.already_applied || outcome->already_applied || outcome->replayed;
    if (!error && action->action.explain) {
      error = action->action.explain(*outcome);
    }
    if (!error && outcome->reason != sbe::RejectReason::NONE && !action->action.tolerates_rejects) {
      error = MakeAdminError(outcome->reason, action->action.what);
    }
  }
  if (error) {
    audit_outcome.result = "REFUSED";
    audit_outcome.code = error->code;
    audit_outcome.reason = error->message;
    parts_.audit.Conclude(audit_outcome);
    Finish(action, ErrorResponse(*error));
    return;
  }
  parts_.audit.Conclude(audit_outcome);
  ApiResponse response;
  JsonWriter json(response.body);
  json.BeginObject();
  json.Field("act", action->name);
  action->action.write_response(json, outcomes);
  if (audit_outcome.position != 0) {
    json.Field("position", audit_outcome.position);
  }
  json.Field("audit", action->intent);
  json.EndObject();
  Finish(action, std::move(response));
}

void AdminExecutor::Reject(Actions::Place action, const ApiError& error) {
  parts_.audit.Conclude(
      {.intent = action->intent, .result = "REFUSED", .code = error.code, .reason = error.message});
  Finish(action, ErrorResponse(error));
}

void AdminExecutor::Finish(Actions::Place action, ApiResponse response) {
  being_replaced_.erase(action->action.replaces);
  actions_.Respond(action, std::move(response));
}

void AdminExecutor::OnTick() {
  for (const RequestKey& key : std::exchange(unreserved_, {})) {
    // A resent request may have taken the place of an abandoned one.
    if (const auto action = actions_.Find(key);
        action != actions_.end() && action->intent != 0 && action->sent == 0) {
      Begin(action);
    }
  }
  SendUnsent();
  actions_.EvictExpiredResponses();
}

// ---- after loss of leadership or a storage failure ----

void AdminExecutor::OnResolution(Resolution resolution, Actions::Table::Commands& actions) {
  for (ActionInFlight& action : actions) {
    for (std::size_t step = 0; step < action.sent; ++step) {
      steps_.erase(action.action.steps[step].command.id());
    }
    if (resolution == Resolution::kNeverHappened) {
      PassToLeaderRouter(action);
    } else {
      RespondUnknown(action);
    }
  }
}

void AdminExecutor::PassToLeaderRouter(ActionInFlight& action) {
  const ApiError error = MakeError(ErrorKind::kNoLeader);
  parts_.audit.Conclude({.intent = action.intent,
                         .result = "REFUSED",
                         .code = error.code,
                         .reason = "this node is not the leader"});
  being_replaced_.erase(action.action.replaces);
  const std::int64_t until_ns = parts_.in_flight.HeldUntil(action);
  for (const auto& waiter : actions_.Release(action)) {
    ApiCall call = *action.call;
    call.reply = waiter;
    // The action cannot run here later, because its intent already has an outcome.
    parts_.router.Divert(call, LeaderRouter::Need::kCommands, nullptr, until_ns);
  }
}

void AdminExecutor::RespondUnknown(ActionInFlight& action) {
  const ApiError error = MakeError(ErrorKind::kTimeout);
  if (action.intent != 0) {
    parts_.audit.Conclude({.intent = action.intent,
                           .result = "UNKNOWN",
                           .code = error.code,
                           .reason = error.message});
  }
  being_replaced_.erase(action.action.replaces);
  SendToAll(actions_.Release(action), ErrorResponse(error));
}

}  // namespace lockstep
