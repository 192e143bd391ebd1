// Detects that a server's process has exited, from an idle connection to it.
//
// The kernel closes a dead process's connections in the orderly way, and then refuses new ones.
// Both signs are required. A live server may close an idle connection, and a firewall may refuse
// new ones or reset old ones. A machine that loses power or its network shows neither sign.
//
// Threads: any.
#pragma once

#include <cstdint>

namespace lockstep {

// Waits until the peer of the TCP socket `connection` closes it, `interrupt` is readable, or the
// time has passed. Returns true if the peer has exited. A `connection` of -1 only waits.
[[nodiscard]] bool AwaitExit(int connection, int interrupt, std::int64_t timeout_ms);

}  // namespace lockstep
