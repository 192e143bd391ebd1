// lockstep cluster promote and waive-lease: see docs/recover/standby.md#promote-the-standby.
#pragma once

#include <memory>

#include "node/cluster/cluster_survey.h"

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Like the functions in subcommands.h, but adds the subcommands to `cluster`.
void AddPromoteCommands(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                        int& exit_code);

}  // namespace lockstep
