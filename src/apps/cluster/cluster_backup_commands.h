// lockstep cluster backup | restore | reseed | seed: copy a node's data, and load such a copy.
#pragma once

#include <memory>

#include "node/cluster/cluster_survey.h"

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Like the functions in subcommands.h, but adds subcommands to `cluster`.
void AddBackupCommands(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                       int& exit_code);

}  // namespace lockstep
