// `lockstep bench edge`: distinct signed REST orders through an edge in front of two exchanges. It
// compares the edge's CPU time for an order with that of the trading loop that serves the order.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddEdgeBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
