// `lockstep bench cluster`: a cluster on this machine, compared with baselines for its parts.
#pragma once

namespace CLI {
class App;
}

namespace lockstep {

void AddClusterBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
