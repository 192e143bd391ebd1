// Writes the admin API's audit log lines: an operator's intent, its outcome, and requests that were
// rejected up front.
//
// Threads: the trading loop; results are posted to it.
#pragma once

#include <cstdint>
#include <functional>

#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "base/status.h"
#include "gateway/api/api_error.h"
#include "gateway/audit_lines.h"
#include "net/io_thread.h"

namespace lockstep {

class AdminAudit {
 public:
  using Done = std::function<void(const Result<std::uint64_t>&)>;

  AdminAudit(AuditLog& log, IoThread& loop, const Clock& clock)
      : log_(log), loop_(loop), clock_(clock) {}

  // Calls `done` with the line number, or with the write error.
  void Announce(const AuditAttempt& attempt, Done done);
  // Does not wait for the write: the audit log buffers the line until the disk accepts it.
  void Conclude(const AuditOutcome& outcome);
  void RecordRejection(const AuditAttempt& attempt, const ApiError& error);

 private:
  AuditLog& log_;
  IoThread& loop_;
  const Clock& clock_;
  RejectionLines rejections_;
};

}  // namespace lockstep
