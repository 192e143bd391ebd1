// A gateway's metrics counters since startup. Its I/O thread writes, any thread reads.
#pragma once

#include "base/counter.h"

namespace lockstep {

struct GatewayCounters {
  Counter connections_open{0};  // a gauge
  Counter sessions_open{0};     // a gauge: logged on
  Counter connections_accepted{0};
  Counter connections_refused{0};  // too many connections
  Counter logon_failures{0};
  Counter commands_accepted{0};  // written to the ingress ring
  Counter queries_accepted{0};
  Counter messages_refused{0};  // rejected with SessionReject
  Counter back_pressured{0};    // messages rejected because the ring was full
  Counter malformed{0};
  Counter slow_consumers{0};
  Counter heartbeat_timeouts{0};
  Counter private_events_sent{0};
  Counter bytes_received{0};
  Counter bytes_sent{0};
  Counter cancels_on_disconnect{0};
  Counter addresses_banned{0};  // HTTP only
};

}  // namespace lockstep
