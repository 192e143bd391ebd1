// Damages the counters that a running node's Aeron keeps in shared memory.
#pragma once

#include <sys/types.h>

namespace lockstep::testing_system {

// Aeron begins an election by waiting, without a time-out, until no counter describes a socket of the
// old log. This makes the first counters look like the node's sockets, so that the wait never ends.
[[nodiscard]] bool LeakSocketCounters(pid_t node);

}  // namespace lockstep::testing_system
