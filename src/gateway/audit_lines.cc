#include "gateway/audit_lines.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteAttempt(JsonWriter& json, std::string_view kind, const AuditAttempt& attempt) {
  json.Field("kind", kind);
  json.Field("by", attempt.by);
  json.Field("apiKey", attempt.api_key);
  json.Field("account", attempt.account.value());
  json.Field("peer", attempt.peer);
  json.Field("act", attempt.action);
  json.RawField("parameters", attempt.parameters);
}

}  // namespace

std::string IntentMembers(const AuditAttempt& attempt) {
  std::string text;
  JsonWriter json(text);
  WriteAttempt(json, "INTENT", attempt);
  return text;
}

std::optional<std::string> RejectionLines::Members(const AuditAttempt& attempt, int code,
                                                   std::string_view reason,
                                                   std::int64_t monotonic_ns) {
  if (bytes_renewed_ns_ - monotonic_ns >= kNsPerDay || !lines_.HasTokens(monotonic_ns)) {
    ++not_written_;
    return std::nullopt;
  }
  lines_.Take(1, monotonic_ns);
  std::string text;
  JsonWriter json(text);
  WriteAttempt(json, "ATTEMPT", attempt);
  json.Field("code", code);
  json.Field("reason", reason);
  if (not_written_ != 0) {
    json.Field("notWritten", std::exchange(not_written_, 0));
  }
  bytes_renewed_ns_ =
      std::max(bytes_renewed_ns_, monotonic_ns) + std::ssize(text) * (kNsPerDay / kBytesPerDay);
  return text;
}

std::string OutcomeMembers(const AuditOutcome& outcome) {
  std::string text;
  JsonWriter json(text);
  json.Field("kind", outcome.result);
  json.Field("intent", outcome.intent);
  if (outcome.position != 0) {
    json.Field("position", outcome.position);
  }
  if (outcome.already_applied) {
    json.Field("alreadyApplied", true);
  }
  if (outcome.code != 0) {
    json.Field("code", outcome.code);
    json.Field("reason", outcome.reason);
  }
  return text;
}

}  // namespace lockstep
