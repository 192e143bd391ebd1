// lockstep bench wireguard: what WireGuard between the members costs in latency and rate.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddWireGuardBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
