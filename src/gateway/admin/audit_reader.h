// Answers GET /admin/v1/audit: lines of the audit log as a JSON list.
//
// Threads: the loop's.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

#include "audit/audit_log.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "net/io_thread.h"

namespace lockstep {

struct AuditRange {
  std::uint64_t from = 0;  // number of the first line; 0: the newest ones
  std::size_t limit = 0;
};
[[nodiscard]] AuditRange ReadAuditRange(ParameterReader& reader);

// Calls `answer` later, on the loop.
void ReadAuditLines(AuditLog& audit, IoThread& loop, const AuditRange& range,
                    std::function<void(ApiResponse)> response);

}  // namespace lockstep
