// A gateway's counters for requests that reach a node which cannot serve them.
// Threads: the gateway's loop writes, any thread reads.
#pragma once

#include "base/counter.h"

namespace lockstep {

struct ClusterCounters {
  Counter redirected{0};      // responses that name the leader
  Counter held{0};            // requests that were held
  Counter held_now{0};        // a gauge
  Counter served_late{0};     // held requests that this node served later
  Counter no_leader{0};       // "no leader known" responses
  Counter never_happened{0};  // in-flight commands that never happened (commands_in_flight.h)
  Counter unknown{0};         // in-flight commands left unknown when their ingress epoch ended
};

}  // namespace lockstep
