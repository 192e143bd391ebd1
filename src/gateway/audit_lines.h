// The members of the lines that gateways write into the audit log (docs/formats/audit.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/strong_id.h"

namespace lockstep {

// A request for an act: what is asked for, by which sender.
struct AuditAttempt {
  std::string_view by;          // "HTTP", "SBE"
  std::string_view action;      // "CREATE_ASSET"; a path for endpoints that only read
  std::string_view parameters;  // JSON object
  std::string_view api_key;     // never the secret
  AccountId account;
  std::string_view peer;  // numeric address
};

struct AuditRefusal {
  int code = 0;
  std::string_view reason;
  std::uint64_t not_written = 0;  // earlier refusals that have no line
};

struct AuditOutcome {
  std::uint64_t intent = 0;   // number of its line
  std::string_view result;    // "DONE", "REFUSED", "UNKNOWN"
  std::int64_t position = 0;  // of the newest log entry that the act caused; 0: none
  int code = 0;               // 0: not refused
  std::string_view reason = {};
  bool already_applied = false;
};

[[nodiscard]] std::string IntentMembers(const AuditAttempt& attempt);
[[nodiscard]] std::string RefusalMembers(const AuditAttempt& attempt, const AuditRefusal& refusal);
[[nodiscard]] std::string OutcomeMembers(const AuditOutcome& outcome);

}  // namespace lockstep
