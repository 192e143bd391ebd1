// `lockstep bench api`: the Binance gateway's cost per signed order, from request bytes to the
// command in the ring, and from events to the response text. Excludes sockets and the engine.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddApiBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
