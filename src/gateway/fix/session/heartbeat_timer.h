// Decides when a FIX session sends a Heartbeat or a TestRequest, and when its peer is dead.
// All times come from the monotonic clock.
#pragma once

#include <cstdint>

#include "base/time_units.h"

namespace lockstep::fix {

class HeartbeatTimer {
 public:
  enum class Due : std::uint8_t {
    kNothing,
    kHeartbeat,    // no output for one interval
    kTestRequest,  // no input for 1.2 intervals
    kTimeout,      // no input for 2.4 intervals
  };

  HeartbeatTimer(std::int64_t interval_seconds, std::int64_t now_ns)
      : interval_ns_(interval_seconds * kNsPerSecond), sent_ns_(now_ns), received_ns_(now_ns) {}

  void OnSent(std::int64_t now_ns) { sent_ns_ = now_ns; }
  // Call this also for a message that the session cannot take yet.
  void OnReceived(std::int64_t now_ns) {
    received_ns_ = now_ns;
    is_testing_ = false;
  }

  // Assumes that the caller sends what is due. No Heartbeat is due while a TestRequest is open.
  [[nodiscard]] Due Poll(std::int64_t now_ns) {
    const std::int64_t patience_ns = interval_ns_ + interval_ns_ / 5;
    if (is_testing_) {
      // Counted from the TestRequest, so that the peer has time to respond after a stall here.
      return now_ns - tested_ns_ >= patience_ns ? Due::kTimeout : Due::kNothing;
    }
    if (now_ns - received_ns_ >= patience_ns) {
      is_testing_ = true;
      tested_ns_ = sent_ns_ = now_ns;
      return Due::kTestRequest;
    }
    if (now_ns - sent_ns_ >= interval_ns_) {
      sent_ns_ = now_ns;
      return Due::kHeartbeat;
    }
    return Due::kNothing;
  }

 private:
  std::int64_t interval_ns_;
  std::int64_t sent_ns_;
  std::int64_t received_ns_;
  std::int64_t tested_ns_ = 0;
  bool is_testing_ = false;
};

}  // namespace lockstep::fix
