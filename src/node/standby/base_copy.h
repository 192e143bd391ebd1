// A standby's base copy: a member's history and snapshot, and the log from that snapshot to the end
// of the history. It is installed like a backup, all or nothing (recovery/backup/restore.h).
//
// Threads: one per data directory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "base/status.h"
#include "base/time_units.h"
#include "node/config/exchange_config.h"
#include "recovery/backup/backup_client.h"
#include "recovery/backup/backup_manifest.h"
#include "recovery/backup/log_follower.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

// A standby ignores a member's status that is older than this.
inline constexpr std::int64_t kRemoteStatusNs = 2 * kNsPerSecond;
// The pause after a failed copy, because each attempt makes a member create a backup.
inline constexpr std::int64_t kBaseCopyRetryNs = 3 * kNsPerSecond;

// Returns the errors of MemberCredentials.
[[nodiscard]] Result<std::unique_ptr<LogFollower>> MakeStandbyFollower(
    const ExchangeConfig& config);

// Prefers members with a complete history, then followers. Each `attempt` picks the next member.
[[nodiscard]] std::optional<NodeStatus> ChooseBaseDonor(std::vector<NodeStatus> members,
                                                        std::size_t attempt);

// Downloads a copy that reaches `min_position` to DATA/incoming, and returns its manifest without
// writing it. The caller holds the directory's lock. An error leaves the standby's data unchanged.
[[nodiscard]] Result<BackupManifest> StageBaseCopy(const ExchangeConfig& config,
                                                   const NodeStatus& donor,
                                                   std::int64_t min_position,
                                                   const BackupClient::Progress& progress);

// Call before a standby starts. If it has no data, this waits for the cluster and installs a base
// copy. kInvalidArgument: the settings or the directory are not a standby's. kUnavailable: SIGTERM.
[[nodiscard]] Status PrepareStandby(const ExchangeConfig& config);

}  // namespace lockstep
