#include "gateway/sbe/audited_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "gateway/audit_lines.h"
#include "gateway/event_headers.h"
#include "gateway/sbe/client_message.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/text.h"

namespace lockstep {
namespace {

// Returns the admin API's name for the same action.
std::string_view ActionName(std::uint16_t template_id) {
  switch (template_id) {
    case sbe::CreateAsset::sbeTemplateId():
      return "CREATE_ASSET";
    case sbe::CreateSymbol::sbeTemplateId():
      return "CREATE_SYMBOL";
    case sbe::SetSymbolStatus::sbeTemplateId():
      return "SET_SYMBOL_STATUS";
    case sbe::SetSymbolRules::sbeTemplateId():
      return "SET_SYMBOL_RULES";
    case sbe::CreateAccount::sbeTemplateId():
      return "CREATE_ACCOUNT";
    case sbe::SetAccountStatus::sbeTemplateId():
      return "SET_ACCOUNT_STATUS";
    case sbe::SetFeeTier::sbeTemplateId():
      return "SET_FEE_TIER";
    case sbe::SetAccountTerms::sbeTemplateId():
      return "SET_ACCOUNT_TERMS";
    case sbe::SetContract::sbeTemplateId():
      return "SET_CONTRACT";
    case sbe::DelistContract::sbeTemplateId():
      return "DELIST_CONTRACT";
    case sbe::Deposit::sbeTemplateId():
      return "DEPOSIT";
    default:
      return "WITHDRAW";
  }
}

std::string CommandJson(std::span<const std::byte> command) {
  return JsonObject([&](JsonWriter& json) { json.Field("command", ToText(command)); });
}

AuditAttempt ToAttempt(const AuditedCommands::Sender& sender, std::span<const std::byte> command,
                       std::string_view parameters) {
  return {.by = "SBE",
          .action = ActionName(ReadMessageHeader(command).template_id),
          .parameters = parameters,
          .api_key = sender.api_key,
          .account = sender.account,
          .peer = sender.peer};
}

}  // namespace

AuditedCommands::AuditedCommands(AuditLog& log, const Clock& clock, NodeId node, Post post,
                                 OnAnnounced on_announced)
    : log_(log),
      clock_(clock),
      node_(node),
      post_(std::move(post)),
      on_announced_(std::move(on_announced)) {}

void AuditedCommands::Announce(const Sender& sender, std::span<const std::byte> command) {
  const std::string parameters = CommandJson(command);
  log_.Append(AuditLog::Kind::kIntent, IntentMembers(ToAttempt(sender, command, parameters)),
              [this, session = sender.session](const Result<std::uint64_t>& number) {
                post_([this, session, number] { on_announced_(session, number); });
              });
}

void AuditedCommands::Sent(SessionId session, const RequestId& id, std::uint64_t intent) {
  intents_of_session_[session.value()].push_back({.id = id, .intent = intent});
}

void AuditedCommands::NotDone(SessionId session, const RequestId& id, int code,
                              std::string_view reason) {
  if (const std::uint64_t intent = TakeIntent(session.value(), id); intent != 0) {
    Rejected(intent, code, reason);
  }
}

std::uint64_t AuditedCommands::TakeIntent(std::uint64_t session, const RequestId& id) {
  const auto found = intents_of_session_.find(session);
  if (found == intents_of_session_.end()) {
    return 0;
  }
  std::deque<SentIntent>& intents = found->second;
  const auto oldest = std::ranges::find(intents, id, &SentIntent::id);
  if (oldest == intents.end()) {
    return 0;
  }
  const std::uint64_t intent = oldest->intent;
  intents.erase(oldest);
  if (intents.empty()) {
    intents_of_session_.erase(found);
  }
  return intent;
}

void AuditedCommands::Rejected(std::uint64_t intent, int code, std::string_view reason) {
  log_.Append(
      AuditLog::Kind::kOutcome,
      OutcomeMembers({.intent = intent, .result = "REFUSED", .code = code, .reason = reason}),
      nullptr);
}

void AuditedCommands::RecordRejection(const Sender& sender, std::span<const std::byte> command,
                                      int code, std::string_view reason) {
  const std::string parameters = CommandJson(command);
  if (auto line = rejections_.Members(ToAttempt(sender, command, parameters), code, reason,
                                      clock_.MonotonicNs())) {
    log_.Append(AuditLog::Kind::kNote, std::move(*line), nullptr);
  }
}

void AuditedCommands::OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) {
  if (intents_of_session_.empty()) {
    return;
  }
  switch (template_id) {
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::SymbolDefinition::sbeTemplateId():
    case sbe::AccountDefinition::sbeTemplateId():
    case sbe::AccountTerms::sbeTemplateId():
    case sbe::FeeTier::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
    case sbe::BalanceUpdate::sbeTemplateId():
    case sbe::Reject::sbeTemplateId():
    case sbe::RequestReplayed::sbeTemplateId():
      Hold(template_id, message);
      break;
    case sbe::QueryEnd::sbeTemplateId():
      held_.clear();
      break;
    case sbe::BatchEnd::sbeTemplateId():
      for (const Reply& reply : std::exchange(held_, {})) {
        Conclude(reply);
      }
      break;
    default:
      break;
  }
}

void AuditedCommands::Hold(std::uint16_t template_id, std::span<const std::byte> message) {
  const sbe::ReplyHeader header = ReplyHeaderOf(message);
  if (header.originNode() != node_.value() ||
      !intents_of_session_.contains(header.originSession())) {
    return;
  }
  Reply reply{.session = header.originSession(),
              .id = {header.requestIdHigh(), header.requestIdLow()},
              .position = EventHeaderOf(message).position(),
              .reason = sbe::RejectReason::NONE,
              .already_applied = false};
  if (template_id == sbe::Reject::sbeTemplateId()) {
    auto reject = Decode<sbe::Reject>(message);
    if (!IsAdminCommand(reject.commandTemplateId())) {
      return;
    }
    reply.reason = reject.reason();
  } else if (template_id == sbe::RequestReplayed::sbeTemplateId()) {
    auto replayed = Decode<sbe::RequestReplayed>(message);
    if (!IsAdminCommand(replayed.commandTemplateId())) {
      return;
    }
    reply.reason = replayed.reason();
    reply.position = replayed.firstPosition();
    reply.already_applied = reply.reason == sbe::RejectReason::NONE;
  } else if (template_id == sbe::BalanceUpdate::sbeTemplateId()) {
    reply.already_applied = Decode<sbe::BalanceUpdate>(message).alreadyApplied() != 0;
  }
  held_.push_back(reply);
}

void AuditedCommands::Conclude(const Reply& reply) {
  const std::uint64_t intent = TakeIntent(reply.session, reply.id);
  if (intent == 0) {
    return;
  }
  const bool done = reply.reason == sbe::RejectReason::NONE;
  log_.Append(AuditLog::Kind::kOutcome,
              OutcomeMembers({.intent = intent,
                              .result = done ? "DONE" : "REFUSED",
                              .position = reply.position,
                              .code = reply.reason,
                              .reason = sbe::RejectReason::c_str(
                                  static_cast<sbe::RejectReason::Value>(reply.reason)),
                              .already_applied = reply.already_applied}),
              nullptr);
}

}  // namespace lockstep
