// A port's metrics since it was opened.
//
// Threads: the loops that serve the port write them; any thread may read them.
#pragma once

#include "base/counter.h"

namespace lockstep {

struct PortCounters {
  Counter connections_open{0};  // a gauge; includes connections in the TLS handshake
  Counter connections_accepted{0};
  Counter accept_pauses{0};  // out of file descriptors
  Counter timeouts{0};       // TLS handshakes, plus the server's own timeouts
  Counter bytes_received{0};
  Counter bytes_sent{0};
  // All 0 on a port without TLS.
  Counter tls_handshakes{0};
  Counter tls_handshakes_failed{0};
  Counter tls_certificate_expires_s{0};  // a gauge: seconds since 1970
  Counter tls_certificates_refused{0};   // failed certificate reloads
};

// The subset of the counters that a connection updates.
struct TrafficCounters {
  Counter& connections_open;
  Counter& bytes_received;
  Counter& bytes_sent;
};

inline void Decrement(Counter& gauge) { gauge.fetch_sub(1, std::memory_order_relaxed); }

}  // namespace lockstep
