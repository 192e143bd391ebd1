// The baseline for cluster benchmarks: a member that consists only of Aeron's own components. Its
// service echoes every message (java/lockstep/aeron/Echo.java).
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/status.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

struct AeronEchoLoad {
  std::size_t command_bytes = 0;  // size of one order in a log entry
  // The first phase measures round trips.
  double rate = 0;     // orders per second
  double seconds = 0;  // duration of this phase
  // The second phase measures throughput: each response triggers the next order.
  std::uint64_t orders = 0;
  std::size_t in_flight = 0;  // max orders awaiting a response
  // Idle threads yield their core instead of sleeping, which is fastest with a core per thread.
  bool yields = false;
};

// Runs this process as a member. The leader prints one line that starts with "figures ". Returns
// only on error.
[[nodiscard]] Status RunAeronEcho(const AeronOptions& options, const AeronEchoLoad& load);

}  // namespace lockstep
