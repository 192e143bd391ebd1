// The source of key changes: the Auth service in this process, or a remote one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "auth/feed/gateway_report.h"
#include "auth/feed/key_change.h"
#include "base/status.h"

namespace lockstep {

class KeySource {
 public:
  virtual ~KeySource() = default;

  // Returns the changes after `known` in the format of key_change.h. If there are none, first
  // blocks for up to `wait_ms`. kUnavailable, kIoError: no response; kCorruption: the response is
  // not from the service.
  // Threads: one caller.
  [[nodiscard]] virtual Result<std::vector<std::byte>> Fetch(const FeedPosition& known,
                                                             std::int64_t wait_ms) = 0;
  // Has the errors of Fetch. The report may have taken effect in spite of an error.
  [[nodiscard]] virtual Result<ReportResponse> Report(const GatewayReport& report) = 0;
};

}  // namespace lockstep
