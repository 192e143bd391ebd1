// The JSON members of the lines that gateways write to the audit log (docs/formats/audit.md).
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/strong_id.h"

namespace lockstep {

// A request for an admin action, and its sender.
struct AuditAttempt {
  std::string_view by;          // "HTTP", "SBE"
  std::string_view action;      // "CREATE_ASSET"; the path for a read-only endpoint
  std::string_view parameters;  // JSON object
  std::string_view api_key;     // never the secret
  AccountId account;
  std::string_view peer;  // numeric address
};

struct AuditRejection {
  int code = 0;
  std::string_view reason;
  std::uint64_t not_written = 0;  // earlier rejections that were not logged
};

struct AuditOutcome {
  std::uint64_t intent = 0;   // line number of the intent
  std::string_view result;    // "DONE", "REFUSED", "UNKNOWN"
  std::int64_t position = 0;  // log position of the action's last entry; 0: none
  int code = 0;               // 0: not rejected
  std::string_view reason = {};
  bool already_applied = false;
};

[[nodiscard]] std::string IntentMembers(const AuditAttempt& attempt);
[[nodiscard]] std::string RejectionMembers(const AuditAttempt& attempt,
                                           const AuditRejection& rejection);
[[nodiscard]] std::string OutcomeMembers(const AuditOutcome& outcome);

}  // namespace lockstep
