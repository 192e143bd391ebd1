// The limit for the speed of a cluster: a member that consists only of Aeron's own parts. Its
// service sends every message back (java/lockstep/aeron/Echo.java).
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/status.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

struct AeronEchoLoad {
  std::size_t command_bytes = 0;  // size of one order in a log entry
  // First, the round trips are measured.
  double rate = 0;     // orders a second
  double seconds = 0;  // length of this part
  // Then the throughput: each answer is followed by the next order.
  std::uint64_t orders = 0;
  std::size_t in_flight = 0;  // orders that wait for an answer at the same time
  // Threads without work yield their core instead of sleeping. This is the fastest way if each
  // thread has its own core.
  bool yields = false;
};

// Makes this process a member. The leader prints one line that begins with "figures ". Returns only
// if there is an error.
[[nodiscard]] Status RunAeronEcho(const AeronOptions& options, const AeronEchoLoad& load);

}  // namespace lockstep
