// lockstep bench failover: how long orders and market data stall when the leader of a three-node
// cluster on this machine is killed (SIGKILL) under steady load.
#pragma once

namespace CLI {
class App;
}

namespace lockstep {

void AddFailoverBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
