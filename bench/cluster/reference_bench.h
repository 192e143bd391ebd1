// `lockstep bench reference`: the reference workload with the settings of deploy/, at a steady rate
// and as a flood, beside a bare Aeron Cluster.
#pragma once

namespace CLI {
class App;
}

namespace lockstep {

void AddReferenceBench(CLI::App& bench, int& exit_code);

}  // namespace lockstep
