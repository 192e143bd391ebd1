// Writes the admin API's lines into the audit log: what an operator is about to do, its outcome,
// and what was refused before it began.
//
// Refused requests must not fill the disk: at most kRefusalsPerSecond of them are written, and the
// next line says how many were left out.
//
// Threads: the trading loop; results are posted to it.
#pragma once

#include <cstdint>
#include <functional>

#include "audit/audit_log.h"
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

  // Calls `done` with the number of the line, or with the reason why it could not be written.
  void Announce(const AuditAttempt& attempt, Done done);
  // Nobody waits for this line: while the disk does not take it, the audit log keeps it.
  void Conclude(const AuditOutcome& outcome);
  void NoteRefused(const AuditAttempt& attempt, const ApiError& error);

 private:
  AuditLog& log_;
  IoThread& loop_;
  const Clock& clock_;
  Throttle throttle_;
  std::uint64_t not_written_ = 0;
};

}  // namespace lockstep
