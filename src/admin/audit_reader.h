// Serves GET /admin/v1/audit: audit log lines as a JSON array.
//
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

#include "auth/audit/audit_log.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "net/io_thread.h"

namespace lockstep {

struct AuditRange {
  std::uint64_t from = 0;  // the first line number; 0: the newest lines
  std::size_t limit = 0;
};
[[nodiscard]] AuditRange ReadAuditRange(ParameterReader& reader);

// Calls `done` later, on the loop.
void ReadAuditLines(AuditLog& audit, IoThread& loop, const AuditRange& range,
                    std::function<void(ApiResponse)> done);

}  // namespace lockstep
