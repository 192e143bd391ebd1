#include "node/standby/base_copy.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <expected>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <system_error>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/threads/pending_stop.h"
#include "base/time_units.h"
#include "node/cluster/cluster_identity.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/config/member_addresses.h"
#include "node/recovery/heal_page.h"
#include "node/recovery/node_heal.h"
#include "node/services/member_key.h"
#include "node/services/service_setup.h"
#include "node/standby/standby_log.h"
#include "recovery/backup/backup_client.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/log_follower.h"
#include "recovery/backup/restore.h"
#include "sequencer/directory_lock.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/peer_watcher.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {
namespace {

constexpr auto kBaseCopyPause = std::chrono::milliseconds(100);
// An election must not waste a finished download.
constexpr std::int64_t kBaseLogStallNs = 30 * kNsPerSecond;
constexpr std::int64_t kKeepLogIntervalNs = 10 * kNsPerSecond;

bool HasDataPart(const ExchangeConfig& config, data_part::Part part) {
  std::error_code ignored;
  return std::filesystem::exists(part.In(config.data_directory), ignored);
}

// Turns a member's backup into a standby's directory. Returns the position of its snapshot, or 0.
Result<std::int64_t> ConvertBackup(const std::string& directory, const std::string& cluster_id) {
  for (const data_part::Part part : {data_part::kCluster, data_part::kLogBase}) {
    std::error_code error;
    std::filesystem::remove_all(part.In(directory), error);
    if (error) {
      return Error(StatusCode::kIoError, directory + ": " + error.message());
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(StandbyLogDirectory(directory)));
  LOCKSTEP_RETURN_IF_ERROR(ClusterIdentity(directory).Set(cluster_id));
  SnapshotStore snapshots(data_part::kSnapshots.In(directory), {});
  LOCKSTEP_RETURN_IF_ERROR(snapshots.Prepare());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto positions, snapshots.Positions());
  return positions.empty() ? 0 : positions.front();
}

Status FetchBaseLog(LogFollower& follower, StandbyLogWriter& log, const BackupManifest& manifest,
                    const BackupClient::Progress& progress) {
  const SystemClock clock;
  std::int64_t advanced_ns = clock.MonotonicNs();
  while (log.end() < manifest.position) {
    progress(manifest.TotalBytes(), manifest.TotalBytes());
    const auto chunk = follower.Read(log.end());
    if (chunk && chunk->header().to > log.end()) {
      if (const auto stored = log.Append(*chunk); !stored) {
        return stored.error();
      }
      advanced_ns = clock.MonotonicNs();
    } else if (clock.MonotonicNs() - advanced_ns > kBaseLogStallNs ||
               (!chunk && chunk.error().code() == StatusCode::kNotFound)) {
      return chunk ? Status(StatusCode::kUnavailable, "the log ends early") : chunk.error();
    } else {
      std::this_thread::sleep_for(kBaseCopyPause);
    }
  }
  return Status::Ok();
}

Result<BackupManifest> FetchBaseCopy(const ExchangeConfig& config, const NodeStatus& donor,
                                     std::int64_t min_position, const std::string& directory,
                                     const BackupClient::Progress& progress) {
  const auto members = MembersOf(config, true);
  const auto member = std::ranges::find(members, donor.member, &MemberAddresses::id);
  if (member == members.end()) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("member {} is not in [[cluster.members]]", donor.member));
  }
  const auto credentials = MemberCredentials(config);
  const auto follower = MakeStandbyFollower(config);
  if (!credentials || !follower) {
    return std::unexpected(credentials ? follower.error() : credentials.error());
  }
  const SystemClock clock;
  std::int64_t next_read_ns = 0;
  const auto on_progress = [&](std::int64_t done, std::int64_t total) {
    progress(done, total);
    // The cluster keeps the log that a recent reader needs, however long the download takes.
    if (clock.MonotonicNs() >= next_read_ns) {
      std::ignore = (*follower)->Read(std::max(donor.older_snapshot, donor.log_base));
      next_read_ns = clock.MonotonicNs() + kKeepLogIntervalNs;
    }
  };
  auto manifest =
      BackupClient(member->HttpAddress(), *credentials).Fetch(directory, on_progress, "archive/");
  LOCKSTEP_ASSIGN_OR_RETURN(const auto start, manifest ? ConvertBackup(directory, donor.cluster_id)
                                                       : std::unexpected(manifest.error()));
  // The manifest's position counts Aeron's own messages, which may not be followed by an entry.
  if (const auto now = QueryNode(*member).status; now && now->phase == NodePhase::kServing) {
    manifest->position = std::min(manifest->position, now->applied);
  }
  manifest->position = std::max(manifest->position, min_position);
  StandbyLogWriter log(directory, std::strtoull(donor.cluster_id.c_str(), nullptr, 16), start);
  LOCKSTEP_RETURN_IF_ERROR(FetchBaseLog(**follower, log, *manifest, progress));
  LOCKSTEP_ASSIGN_OR_RETURN(manifest->files, ListBackupFiles(directory));
  manifest->position = log.end();
  return manifest;
}

Status InstallFirstCopy(const ExchangeConfig& config) {
  const SystemClock clock;
  HealPage page(config);
  PeerWatcher members(MembersOf(config, true), clock);
  members.Start();
  const auto on_progress = [&](std::int64_t done, std::int64_t total) {
    page.SetProgress(done, total);
    if (IsStopSignalPending()) {
      std::_Exit(EXIT_SUCCESS);  // the next start discards the incomplete copy
    }
  };
  page.SetStatusText("waiting for a base copy from a serving member");
  LogInfo("standby", "waiting for a base copy from a serving member");
  std::int64_t retry_ns = 0;
  for (std::size_t attempt = 0; !IsStopSignalPending();) {
    std::this_thread::sleep_for(kBaseCopyPause);
    const auto donor = ChooseBaseDonor(members.Fresh(kRemoteStatusNs), attempt);
    if (!donor || clock.MonotonicNs() < retry_ns) {
      continue;
    }
    const auto manifest = StageBaseCopy(config, *donor, 0, on_progress);
    if (manifest) {
      return InstallBackup(
          config.data_directory, *manifest,
          HasDataPart(config, data_part::kHistory) ? OldData::kKeepAsEvidence : OldData::kRemove);
    }
    page.SetStatusText("no base copy: " + manifest.error().message());
    LogWarning("standby", "no base copy: {}", manifest.error().message());
    ++attempt;
    retry_ns = clock.MonotonicNs() + kBaseCopyRetryNs;
  }
  return {StatusCode::kUnavailable, "stopped before the standby had a base copy"};
}

}  // namespace

Result<std::unique_ptr<LogFollower>> MakeStandbyFollower(const ExchangeConfig& config) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto credentials, MemberCredentials(config));
  std::vector<std::string> addresses(config.members.size());
  std::ranges::transform(config.members, addresses.begin(), PeerAddressOf);
  return std::make_unique<LogFollower>(std::move(addresses), std::move(credentials), "standby");
}

std::optional<NodeStatus> ChooseBaseDonor(std::vector<NodeStatus> members, std::size_t attempt) {
  std::erase_if(members, [](const NodeStatus& member) {
    return member.phase != NodePhase::kServing || !IsClusterId(member.cluster_id);
  });
  if (members.empty()) {
    return std::nullopt;
  }
  std::ranges::sort(members, {}, [](const NodeStatus& member) {
    return std::tuple(!member.history_fault.empty(), member.takes_commands, member.member);
  });
  return members[attempt % members.size()];
}

Result<BackupManifest> StageBaseCopy(const ExchangeConfig& config, const NodeStatus& donor,
                                     std::int64_t min_position,
                                     const BackupClient::Progress& progress) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(config.data_directory, true));
  auto manifest = FetchBaseCopy(config, donor, min_position, incoming, progress);
  if (manifest) {
    LogInfo("standby", "took a base copy of member {} up to position {}", donor.member,
            manifest->position);
  } else {
    DropIncoming(config.data_directory);
  }
  return manifest;
}

Status PrepareStandby(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  if ((config.auth.service == AuthConfig::kEmbedded && !config.auth.store_is_in_log) ||
      config.coordinator.service == CoordinatorConfig::kEmbedded) {
    return {StatusCode::kInvalidArgument,
            "a standby cannot embed an Auth service or a Coordinator: name the cluster's own"};
  }
  ForbidCoreFiles();
  if (const auto credentials = MemberCredentials(config); !credentials) {
    return {StatusCode::kInvalidArgument,
            "a standby needs the members' keys: " + credentials.error().message()};
  }
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(data));
  LOCKSTEP_RETURN_IF_ERROR(FinishReseed(data));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock, LockDataDirectory(data, SystemClock(), kNsPerSecond));
  for (const data_part::Part part :
       {data_part::kArchive, data_part::kJournal, data_part::kLogBase}) {
    if (HasDataPart(config, part)) {
      return {StatusCode::kInvalidArgument,
              data + " holds the data of a member or an exchange, which a standby never replaces"};
    }
  }
  DropIncoming(data);
  return IsStandbyDirectory(data) ? Status::Ok() : InstallFirstCopy(config);
}

}  // namespace lockstep
