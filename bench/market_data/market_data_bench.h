// `lockstep bench market-data`: how fast the events router processes and publishes the engine's
// events.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddMarketDataBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
