// The JSON members of the lines that gateways write to the audit log
// (docs/reference/formats/audit.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/shares/shared_bucket.h"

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

// Any customer's key can cause a rejected attempt, and nothing deletes the audit log. So attempts
// get a limited number of lines and bytes, and the next line reports how many were skipped.
//
// Threads: one.
class RejectionLines {
 public:
  static constexpr std::uint32_t kLinesPerSecond = 20;
  static constexpr std::int64_t kBytesPerDay = 8 << 20;

  // Returns the line's members, or nothing if the line is skipped.
  [[nodiscard]] std::optional<std::string> Members(const AuditAttempt& attempt, int code,
                                                   std::string_view reason,
                                                   std::int64_t monotonic_ns);

 private:
  SharedBucket lines_{kLinesPerSecond, kLinesPerSecond};
  std::int64_t bytes_renewed_ns_ = 0;  // when all of a day's bytes are available again
  std::uint64_t not_written_ = 0;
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
[[nodiscard]] std::string OutcomeMembers(const AuditOutcome& outcome);

}  // namespace lockstep
