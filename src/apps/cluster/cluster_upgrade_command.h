// lockstep cluster upgrade: guides an operator through a rolling upgrade to this executable's
// version. See docs/operate/operations.md, "New versions".
#pragma once

#include <memory>

#include "node/cluster/cluster_survey.h"

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Like the functions in subcommands.h, but adds the subcommand to `cluster`.
void AddUpgradeCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code);

}  // namespace lockstep
