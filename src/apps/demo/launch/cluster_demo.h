// `lockstep demo --cluster`: bots trade on three clusters behind an edge, and a key kills a leader.
#pragma once

#include <atomic>

#include "apps/demo/launch/demo_options.h"
#include "base/status.h"

namespace lockstep {

// Prints the addresses, and runs until `stop` is set or the time is up. Restarts each process that
// the user kills. kInvalidArgument: an option cannot be used. kCorruption: a failover has lost or
// repeated an order. Any other error: a process has failed.
[[nodiscard]] Status RunClusterDemo(const DemoOptions& options, const std::atomic<bool>& stop);

}  // namespace lockstep
