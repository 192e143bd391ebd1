#include "bench/bench_cluster.h"

#include <time.h>

#include <utility>

#include "base/os/program_folder.h"
#include "base/time_units.h"

namespace lockstep {

Status StartBenchCluster(const BenchClusterOptions& options, std::unique_ptr<LocalCluster>& cluster,
                         KeysFile& keys) {
  auto created = LocalCluster::Make({.executable = BesideProgram("lockstep"),
                                     .directory = options.directory,
                                     .members = options.members,
                                     .cluster_settings = options.cluster_settings,
                                     .more_settings = options.more_settings});
  if (!created) {
    return created.error();
  }
  cluster = std::move(*created);
  if (Status started = cluster->StartAll(); !started.ok()) {
    return started;
  }
  const auto read = ReadKeysFile(cluster->keys_path());
  if (!read) {
    return read.error();
  }
  keys = *read;
  return Status::Ok();
}

void SleepNs(std::int64_t ns) {
  const timespec pause = {ns / kNsPerSecond, ns % kNsPerSecond};
  nanosleep(&pause, nullptr);
}

}  // namespace lockstep
