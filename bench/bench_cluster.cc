#include "bench/bench_cluster.h"

#include <time.h>

#include <CLI/CLI.hpp>
#include <filesystem>
#include <utility>

#include "base/os/program_folder.h"
#include "base/time_units.h"
#include "testing/launch/wireguard_mesh.h"

namespace lockstep {

Status StartBenchCluster(const BenchClusterOptions& options, std::unique_ptr<LocalCluster>& cluster,
                         KeysFile& keys) {
  // A bare file name would be looked up in PATH.
  const std::string program = options.program.empty()
                                  ? BesideProgram("lockstep")
                                  : std::filesystem::absolute(options.program).string();
  LOCKSTEP_ASSIGN_OR_RETURN(cluster,
                            LocalCluster::Make({.executable = program,
                                                .directory = options.directory,
                                                .members = options.members,
                                                .cluster_settings = options.cluster_settings,
                                                .more_settings = options.more_settings,
                                                .hosts = options.hosts}));
  for (int member = 0; options.uses_wireguard && member < options.members; ++member) {
    LOCKSTEP_RETURN_IF_ERROR(WireGuardMesh::UseIn(cluster->settings_path(member)));
  }
  if (Status started = cluster->StartAll(); !started.ok()) {
    return started;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(keys, ReadKeysFile(cluster->keys_path()));
  return Status::Ok();
}

CLI::Option* AddProgramOption(CLI::App& command, std::string& program) {
  return command
      .add_option("--program", program,
                  "The lockstep executable that the nodes run, for example an earlier release; "
                  "default: this build")
      ->check(CLI::ExistingFile);
}

void SleepNs(std::int64_t ns) {
  const timespec pause = {ns / kNsPerSecond, ns % kNsPerSecond};
  nanosleep(&pause, nullptr);
}

}  // namespace lockstep
