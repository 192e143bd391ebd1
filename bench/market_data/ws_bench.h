// `lockstep bench ws`: the latency of a market event from the feed to each WebSocket subscriber.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddWsBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
