// Remembers the deadline of Client::CancelAllAfter, for clusters that the client discovers later.
//
// Threads: any.
#pragma once

#include <atomic>
#include <chrono>
#include <cstdint>

#include "base/clock.h"
#include "sdk/cluster_session.h"

namespace lockstep {

class AccountCountdown {
 public:
  explicit AccountCountdown(const Clock& clock) : clock_(clock) {}

  // 0 stops the countdown.
  void Set(std::chrono::milliseconds countdown);
  // If a countdown runs, sends its remaining time ahead of the session's later commands, and repeats
  // that until the cluster responds. This object must outlive the session's handlers.
  void ExtendTo(ClusterSession& session) const;

 private:
  class Extension;

  const Clock& clock_;
  std::atomic<std::int64_t> ends_ns_{0};  // monotonic; 0: stopped
};

}  // namespace lockstep
