// Writes the admin API's audit log lines: an operator's intent, its outcome, and requests that were
// rejected up front.
//
// Rejected requests must not fill the disk, so at most kRefusalsPerSecond are logged, and the next
// line reports how many were skipped.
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
#include "net/throttle.h"

namespace lockstep {

class AdminAudit {
 public:
  static constexpr std::uint32_t kRefusalsPerSecond = 20;
  using Done = std::function<void(const Result<std::uint64_t>&)>;

  AdminAudit(AuditLog& log, IoThread& loop, const Clock& clock)
      : log_(log), loop_(loop), clock_(clock), throttle_(kRefusalsPerSecond) {}

  // Calls `done` with the line number, or with the write error.
  void Announce(const AuditAttempt& attempt, Done done);
  // Does not wait for the write: the audit log buffers the line until the disk accepts it.
  void Conclude(const AuditOutcome& outcome);
  void RecordRejection(const AuditAttempt& attempt, const ApiError& error);

 private:
  AuditLog& log_;
  IoThread& loop_;
  const Clock& clock_;
  Throttle throttle_;
  std::uint64_t not_written_ = 0;
};

}  // namespace lockstep
