// `lockstep bench contracts`: the cost of a mark price update with many open positions, the
// cost of a futures order beside a spot order, and the time per log entry during a market crash that
// liquidates half of the positions.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddContractBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
