// Selects ports of 127.0.0.1 for servers that tests stop and restart on the same port.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <vector>

#include "base/status.h"

namespace lockstep {

// Below the range from which the system gives ports to clients, so that no client takes the port
// while its server is stopped.
inline constexpr int kFirstLocalPort = 10'000;
inline constexpr int kLastLocalPort = 31'000;

// Reserves the ten ports that differ from `port` in the last digit, until this process ends. False: another test process has
// them. Tests run side by side, and a port looks free while its server is stopped. The tests in
// Python and TypeScript take part in the same way.
[[nodiscard]] bool ReserveLocalPort(int port);

// `type`: SOCK_STREAM or SOCK_DGRAM.
[[nodiscard]] bool IsFreeLocalPort(int port, int type);

// Returns `count` different TCP ports that are free now. kUnavailable.
[[nodiscard]] Result<std::vector<std::uint16_t>> ChooseLocalPorts(std::size_t count);

}  // namespace lockstep
