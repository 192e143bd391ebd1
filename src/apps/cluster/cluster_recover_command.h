// lockstep cluster recover: lets a cluster continue without members that are permanently lost. See
// docs/recover/healing.md#a-node-in-doubt.
#pragma once

#include <memory>

#include "node/cluster/cluster_survey.h"

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Like the functions in subcommands.h, but adds the subcommand to `cluster`.
void AddRecoverCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code);

}  // namespace lockstep
