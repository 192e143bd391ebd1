// Sends messages at a fixed rate, whether or not responses arrive.
#pragma once

#include <poll.h>

#include <cstdint>
#include <ctime>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"

namespace lockstep {

// Calls `load.Send(due_ns)` on schedule, and `load.Receive()` in between, until `load.answered()`
// has reached the number of messages.
template <class Load>
Status RunSchedule(Load& load, std::uint64_t count, double per_second) {
  constexpr std::int64_t kLastResponsesNs = 5 * kNsPerSecond;
  // The kernel can wake a sleeping thread this late, at least on a virtual machine. So the thread
  // spins for the last stretch before a send; otherwise its own delay would count as the exchange's.
  constexpr std::int64_t kSpinNs = 80'000;
  // A sender that is behind its schedule must still read, or the server drops it as a slow consumer.
  constexpr std::uint64_t kMaxSendsInRow = 256;

  const SystemClock clock;
  const auto receive_until = [&](std::int64_t due_ns) {
    const std::int64_t wait_ns = due_ns - clock.MonotonicNs() - kSpinNs;
    if (wait_ns > 0) {
      pollfd entry = {load.fd(), POLLIN, 0};
      const timespec wait = {wait_ns / kNsPerSecond, wait_ns % kNsPerSecond};
      ppoll(&entry, 1, &wait, nullptr);
    } else {
      YieldCore();  // the kernel may have woken the server on this core
    }
    return load.Receive();
  };
  const double gap_ns = static_cast<double>(kNsPerSecond) / per_second;
  const std::int64_t start_ns = clock.MonotonicNs();
  std::uint64_t sends_in_row = 0;
  for (std::uint64_t sent = 0; sent < count;) {
    const std::int64_t due_ns =
        start_ns + static_cast<std::int64_t>(gap_ns * static_cast<double>(sent));
    if (clock.MonotonicNs() >= due_ns && sends_in_row < kMaxSendsInRow) {
      LOCKSTEP_RETURN_IF_ERROR(load.Send(due_ns));
      ++sent;
      ++sends_in_row;
    } else {
      LOCKSTEP_RETURN_IF_ERROR(receive_until(due_ns));
      sends_in_row = 0;
    }
  }
  const std::int64_t deadline_ns = clock.MonotonicNs() + kLastResponsesNs;
  while (load.answered() < count) {
    if (clock.MonotonicNs() >= deadline_ns) {
      return {StatusCode::kUnavailable, "some orders got no response"};
    }
    LOCKSTEP_RETURN_IF_ERROR(receive_until(deadline_ns));
  }
  return Status::Ok();
}

}  // namespace lockstep
