#include "apps/inspect/cluster_sources.h"

#include <stdlib.h>

#include <algorithm>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <span>
#include <string>
#include <system_error>
#include <utility>

#include "apps/common/operator_keys.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "client/routing/partition_map.h"
#include "protocol/transfers.h"
#include "recovery/backup/backup_client.h"
#include "recovery/backup/backup_manifest.h"

namespace lockstep {

ClusterSources::~ClusterSources() {
  for (const std::string& directory : downloads_) {
    std::error_code ignored;
    std::filesystem::remove_all(directory, ignored);
  }
}

Status ClusterSources::Parse(std::span<const std::string> arguments) {
  for (const std::string& argument : arguments) {
    ClusterSource source{.location = argument};
    const std::size_t sign = argument.find('=');
    std::error_code ignored;
    if (sign != std::string::npos && IsClusterName(argument.substr(0, sign)) &&
        !std::filesystem::exists(argument, ignored)) {
      source = {.name = argument.substr(0, sign), .location = argument.substr(sign + 1)};
    } else if (arguments.size() > 1) {
      return {StatusCode::kInvalidArgument,
              "several clusters need their names: write NAME=" + argument};
    }
    if (std::ranges::count(sources_, source.name, &ClusterSource::name) != 0) {
      return {StatusCode::kInvalidArgument, "cluster " + source.name + " is given twice"};
    }
    sources_.push_back(std::move(source));
  }
  return Status::Ok();
}

Status ClusterSources::Open(const std::string& keys_file, const PastStateOptions& options) {
  for (ClusterSource& source : sources_) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto directory, source.IsRemote()
                                                        ? Download(source.location, keys_file)
                                                        : Result<std::string>(source.location));
    LOCKSTEP_ASSIGN_OR_RETURN(source.state, PastState::Open(directory, options));
  }
  return Status::Ok();
}

Status ClusterSources::CheckAgainstMaps() const {
  for (const ClusterSource& source : sources_) {
    const std::string text =
        ReadWholeTextFile(data_part::kPartitionMap.In(source.location)).value_or("");
    const auto map = ParsePartitionMap(text.substr(0, text.find('\n')));
    if (!map || map->clusters.size() == 1) {
      continue;
    }
    for (const PartitionCluster& cluster : map->clusters) {
      if (std::ranges::count(sources_, cluster.name, &ClusterSource::name) == 0) {
        return {StatusCode::kInvalidArgument, "cluster " + cluster.name +
                                                  " of the partition map is missing: give each "
                                                  "cluster as NAME=DIRECTORY or NAME=URL"};
      }
    }
  }
  return Status::Ok();
}

Result<std::string> ClusterSources::Download(const std::string& url, const std::string& keys_file) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto credentials, FindOperatorKey(keys_file));
  std::error_code error;
  std::string directory = std::filesystem::temp_directory_path(error) / "lockstep-inspect-XXXXXX";
  if (error || mkdtemp(directory.data()) == nullptr) {
    return std::unexpected(IoError(directory, "mkdtemp", error ? error.value() : errno));
  }
  downloads_.push_back(directory);
  BackupClient client(url, std::move(credentials));
  const auto manifest = client.Fetch(directory, [](std::int64_t, std::int64_t) {}, "history/");
  if (!manifest) {
    return Error(
        manifest.error().code(),
        manifest.error().message() + " (a URL must name a cluster node, and the key needs ADMIN)");
  }
  LOCKSTEP_RETURN_IF_ERROR(WriteBackupManifest(directory, *manifest));
  return directory;
}

}  // namespace lockstep
