// Picks ports on 127.0.0.1 for servers that tests stop and restart on the same port.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Below the ephemeral range, so that no client takes a port while its server is stopped. Above
// 10080, to which browsers and Node.js refuse to connect (the Fetch standard's last "bad port").
inline constexpr int kFirstLocalPort = 10'100;
inline constexpr int kLastLocalPort = 31'000;

// Reserves the block of ten ports that contains `port` until this process exits. Returns false if
// another test process holds the block. Tests run in parallel, and a port looks free while its
// server is stopped. The Python and TypeScript tests use the same scheme.
[[nodiscard]] bool ReserveLocalPort(int port);

// `type`: SOCK_STREAM or SOCK_DGRAM.
[[nodiscard]] bool IsFreeLocalPort(int port, int type);

// Returns `count` distinct TCP ports that are currently free, or kUnavailable.
[[nodiscard]] Result<std::vector<std::uint16_t>> ChooseLocalPorts(std::size_t count);

}  // namespace lockstep
