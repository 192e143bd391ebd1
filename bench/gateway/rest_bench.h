// `lockstep bench rest`: distinct signed REST orders against a real exchange process that syncs its
// journal, compared with an nginx that returns 204. Both alternately get the same `wrk -t1 -c64`.
#pragma once

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

void AddRestBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
