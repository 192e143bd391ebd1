#include "gateway/admin/admin_executor.h"

#include <algorithm>
#include <utility>

#include "gateway/admin/actions/admin_error.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// The outcome of a command, from its last event. Nothing: this is not the last one.
std::optional<StepOutcome> OutcomeOf(const PrivateEvent& event) {
  if ((EventHeaderOf(event.message()).flags() & kEventLastOfCommand) == 0) {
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
      return outcome;
    case sbe::BalanceUpdate::sbeTemplateId(): {
      auto update = Decode<sbe::BalanceUpdate>(event.message());
      outcome.already_applied = update.alreadyApplied() != 0;
      outcome.balance = BalanceOfAsset{
          .asset = AssetId(update.asset()), .free = update.free(), .locked = update.locked()};
      return outcome;
    }
    case sbe::CancelAllReport::sbeTemplateId():
      outcome.count = Decode<sbe::CancelAllReport>(event.message()).cancelledCount();
      return outcome;
    case sbe::TransferReport::sbeTemplateId(): {
      auto report = Decode<sbe::TransferReport>(event.message());
      outcome.transfer = {
          .number = report.number(), .next = report.nextNumber(), .state = report.state()};
      return outcome;
    }
    case sbe::MoveReport::sbeTemplateId():
      outcome.move = MoveStateOf(event.message());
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
      outcome.transfer.number = replayed.orderId();  // of a TransferOut
      return outcome;
    }
    default:
      return std::nullopt;
  }
}

}  // namespace

AdminDesk::AdminDesk(SessionId session, const Parts& parts)
    : session_(session), parts_(parts), acts_(parts.in_flight, *this, kAnswerBytes, parts.clock) {
  parts_.egress.Register(session_, *this);
}

AdminDesk::~AdminDesk() { parts_.egress.Remove(session_); }

void AdminDesk::Do(const ApiCall& call, AdminAct act, const AuditAttempt& intent) {
  std::optional<ApiError> error;
  if (refusal_) {
    error = MakeError(*refusal_);
  } else if (in_flight() >= kMaxInFlight) {
    error = MakeError(ErrorKind::kBusy);
  } else if (!act.rules_of.IsNone() && !rules_changing_.insert(act.rules_of.value()).second) {
    error = MakeAdminError(AdminErrorKind::kRulesChanging);
  }
  if (error) {
    parts_.audit.NoteRefused(intent, *error);
    call.Refuse(*error);
    return;
  }
  ActInFlight& entry = *acts_.Add(call);
  entry.outcomes.resize(act.steps.size());
  entry.act = std::move(act);
  entry.name = intent.act;
  entry.received_ns = call.received_ns;
  if (parts_.gate.is_clustered()) {
    entry.call = call;
    entry.call->reply = nullptr;  // it is among the waiters
  }
  parts_.audit.Announce(intent, [this, key = entry.key](const Result<std::uint64_t>& number) {
    OnIntent(key, number);
  });
}

void AdminDesk::OnIntent(const RequestKey& key, const Result<std::uint64_t>& number) {
  const auto act = acts_.Find(key);
  if (act == acts_.end()) {
    // The act was answered as unknown when storage failed, so it must not be done any more.
    if (number) {
      parts_.audit.Conclude({.intent = *number,
                             .result = "REFUSED",
                             .code = MakeError(ErrorKind::kTimeout).code,
                             .reason = "given up before it was begun"});
    }
    return;
  }
  if (!number) {
    Finish(act,
           AnswerOf(MakeAdminError(AdminErrorKind::kAuditUnavailable, number.error().message())));
    return;
  }
  act->intent = *number;
  if (refusal_) {
    Refuse(act, MakeError(*refusal_));
  } else if (SendSteps(*act)) {
    if (act->act.steps.empty()) {
      Complete(act);
    }
  } else if (act->sent != 0) {
    unsent_.push_back(key);
  } else if (parts_.gate.Admits(LeaderGate::Need::kCommands)) {
    Refuse(act, MakeError(ErrorKind::kBusy));
  } else {
    LeaveToTheGate(*act);
    acts_.Remove(act);
  }
}

bool AdminDesk::SendSteps(ActInFlight& act) {
  for (; act.sent < act.act.steps.size(); ++act.sent) {
    ActStep& step = act.act.steps[act.sent];
    const auto written = parts_.in_flight.Send(act, [&] {
      return parts_.ingress.SubmitCommand(step.command.bytes(), {session_, step.account},
                                          act.received_ns);
    });
    if (written == CommandsInFlight::Written::kRingFull) {
      Count(parts_.counters.back_pressured);
    }
    if (written != CommandsInFlight::Written::kYes) {
      return false;
    }
    Count(parts_.counters.commands_accepted);
    steps_[StepId(act.key.id, act.sent)] = {.act = act.key, .step = act.sent};
  }
  return true;
}

void AdminDesk::OnPrivateEvent(const PrivateEvent& event) {
  if (!event.own) {
    return;
  }
  const auto outcome = OutcomeOf(event);
  if (!outcome) {
    return;
  }
  const auto found = steps_.find(RequestIdOfEvent(event.message()));
  if (found == steps_.end()) {
    return;  // it was answered as unknown
  }
  const StepPlace place = found->second;
  steps_.erase(found);
  const auto act = acts_.Find(place.act);
  if (act == acts_.end()) {
    return;
  }
  act->outcomes[place.step] = *outcome;
  if (++act->answered < act->act.steps.size()) {
    act->result = WrittenCommand::Result::kPart;
  } else {
    act->result = WrittenCommand::Result::kWhole;
    complete_.push_back(act);
  }
}

void AdminDesk::FlushEvents() {
  for (const Acts::Place act : std::exchange(complete_, {})) {
    Complete(act);
  }
}

void AdminDesk::Complete(Acts::Place act) {
  AuditOutcome told{.intent = act->intent, .result = "DONE"};
  std::vector<StepOutcome> outcomes;
  auto reason = sbe::RejectReason::NONE;
  for (const auto& outcome : act->outcomes) {
    outcomes.push_back(*outcome);
    told.position = std::max(told.position, outcome->position);
    told.already_applied = told.already_applied || outcome->already_applied || outcome->replayed;
    if (reason == sbe::RejectReason::NONE) {
      reason = outcome->reason;
    }
  }
  if (reason != sbe::RejectReason::NONE) {
    const ApiError error = MakeAdminError(reason, act->act.what);
    told.result = "REFUSED";
    told.code = error.code;
    told.reason = error.message;
    parts_.audit.Conclude(told);
    Finish(act, AnswerOf(error));
    return;
  }
  parts_.audit.Conclude(told);
  ApiAnswer answer;
  JsonWriter json(answer.body);
  json.BeginObject();
  json.Field("act", act->name);
  act->act.write_answer(json, outcomes);
  if (told.position != 0) {
    json.Field("position", told.position);
  }
  json.Field("audit", act->intent);
  json.EndObject();
  Finish(act, std::move(answer));
}

void AdminDesk::Refuse(Acts::Place act, const ApiError& error) {
  parts_.audit.Conclude(
      {.intent = act->intent, .result = "REFUSED", .code = error.code, .reason = error.message});
  Finish(act, AnswerOf(error));
}

void AdminDesk::Finish(Acts::Place act, ApiAnswer answer) {
  rules_changing_.erase(act->act.rules_of.value());
  acts_.Answer(act, std::move(answer));
}

void AdminDesk::OnTick() {
  for (const RequestKey& key : std::exchange(unsent_, {})) {
    const auto act = acts_.Find(key);
    if (act != acts_.end() && !SendSteps(*act)) {
      unsent_.push_back(key);
    }
  }
  acts_.ForgetOldAnswers();
}

// ---- when this node has stopped leading, or its storage has failed ----

void AdminDesk::OnFate(Fate fate, Acts::Table::Commands& acts) {
  for (ActInFlight& act : acts) {
    for (std::size_t step = 0; step < act.sent; ++step) {
      steps_.erase(StepId(act.key.id, step));
    }
    if (fate == Fate::kNeverHappened) {
      LeaveToTheGate(act);
    } else {
      AnswerAsUnknown(act);
    }
  }
}

void AdminDesk::LeaveToTheGate(ActInFlight& act) {
  const ApiError error = MakeError(ErrorKind::kNoLeader);
  parts_.audit.Conclude({.intent = act.intent,
                         .result = "REFUSED",
                         .code = error.code,
                         .reason = "this node does not lead"});
  rules_changing_.erase(act.act.rules_of.value());
  const std::int64_t until_ns = parts_.in_flight.HeldUntil(act);
  for (const auto& waiter : acts_.Release(act)) {
    ApiCall call = *act.call;
    call.reply = waiter;
    // It cannot be served here later: the intent's line already has its outcome.
    parts_.gate.Divert(call, LeaderGate::Need::kCommands, nullptr, until_ns);
  }
}

void AdminDesk::AnswerAsUnknown(ActInFlight& act) {
  const ApiError error = MakeError(ErrorKind::kTimeout);
  if (act.intent != 0) {
    parts_.audit.Conclude(
        {.intent = act.intent, .result = "UNKNOWN", .code = error.code, .reason = error.message});
  }
  rules_changing_.erase(act.act.rules_of.value());
  SendToAll(acts_.Release(act), AnswerOf(error));
}

}  // namespace lockstep
