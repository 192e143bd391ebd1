// What the HTTP and WebSocket port has done since it started, for metrics.
//
// Threads: written by the loops of the port's connections, read by any.
#pragma once

#include "base/counter.h"
#include "net/port_counters.h"

namespace lockstep {

// `timeouts` counts those of requests, answers, idle connections and writes as well.
struct WebCounters : PortCounters {
  Counter websockets_open{0};         // a gauge; connections_open has them too
  Counter connections_over_bound{0};  // accepted on a reserved place
  Counter requests{0};
  Counter responses_2xx{0};
  Counter responses_3xx{0};
  Counter responses_4xx{0};
  Counter responses_5xx{0};
  Counter malformed{0};  // bytes that are neither HTTP nor a WebSocket frame
  Counter held_over_bound{0};
  Counter messages_received{0};
  Counter messages_sent{0};
  Counter messages_throttled{0};  // WebSockets that were closed for it
  Counter slow_consumers{0};
  Counter pong_timeouts{0};
};

}  // namespace lockstep
