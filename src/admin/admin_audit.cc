#include "admin/admin_audit.h"

#include <cstdint>
#include <utility>

#include "base/status.h"
#include "gateway/api/api_error.h"
#include "gateway/audit_lines.h"

namespace lockstep {

void AdminAudit::Announce(const AuditAttempt& attempt, Done done) {
  log_.Append(AuditLog::Kind::kIntent, IntentMembers(attempt),
              [&loop = loop_, done = std::move(done)](const Result<std::uint64_t>& number) {
                loop.Post([done, number] { done(number); });
              });
}

void AdminAudit::Conclude(const AuditOutcome& outcome) {
  log_.Append(AuditLog::Kind::kOutcome, OutcomeMembers(outcome), nullptr);
}

void AdminAudit::RecordRejection(const AuditAttempt& attempt, const ApiError& error) {
  if (auto line = rejections_.Members(attempt, error.code, error.message, clock_.MonotonicNs())) {
    log_.Append(AuditLog::Kind::kNote, std::move(*line), nullptr);
  }
}

}  // namespace lockstep
