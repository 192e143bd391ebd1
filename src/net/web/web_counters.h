// The HTTP and WebSocket port's metrics since it was opened.
//
// Threads: the loops that serve the port write them; any thread may read them.
#pragma once

#include "base/counter.h"
#include "net/port_counters.h"

namespace lockstep {

// Here `timeouts` also counts request, response, idle and write timeouts.
struct WebCounters : PortCounters {
  Counter websockets_open{0};         // a gauge; also included in connections_open
  Counter connections_over_bound{0};  // accepted as reserved connections
  Counter requests{0};
  Counter responses_2xx{0};
  Counter responses_3xx{0};
  Counter responses_4xx{0};
  Counter responses_5xx{0};
  Counter malformed{0};  // bytes that are neither HTTP nor a WebSocket frame
  Counter held_over_bound{0};
  Counter messages_received{0};
  Counter messages_sent{0};
  Counter messages_throttled{0};  // WebSockets closed for exceeding a rate limit
  Counter slow_consumers{0};
  Counter pong_timeouts{0};
};

}  // namespace lockstep
