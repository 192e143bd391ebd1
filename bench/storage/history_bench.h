// `lockstep bench history`: the cost of storing orders and fills, and query latency.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddHistoryBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
