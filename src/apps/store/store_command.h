// lockstep cluster store: see docs/recover/backup.md#continuous-backup.
#pragma once

#include <memory>

#include "node/cluster/cluster_survey.h"

namespace CLI {
class App;
}  // namespace CLI

namespace lockstep {

// Like the functions in subcommands.h, but adds a subcommand to `cluster`.
void AddStoreCommand(CLI::App& cluster, const std::shared_ptr<ClusterArguments>& arguments,
                     int& exit_code);

}  // namespace lockstep
