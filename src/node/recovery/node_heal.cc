#include "node/recovery/node_heal.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <ctime>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/threads/pending_stop.h"
#include "base/time_units.h"
#include "node/cluster/cluster_survey.h"
#include "node/recovery/heal_page.h"
#include "node/recovery/lost_parts.h"
#include "node/recovery/restart.h"
#include "node/recovery/rollback.h"
#include "node/services/member_key.h"
#include "node/services/service_setup.h"
#include "recovery/backup/backup_client.h"
#include "recovery/backup/heal_record.h"
#include "recovery/backup/restore.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/aeron/recording/recorded_end.h"
#include "sequencer/directory_lock.h"
#include "sequencer/members/heal_rule.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/peer_watcher.h"

namespace lockstep {
namespace {

constexpr std::int64_t kHealLockWaitNs = 3 * kNsPerSecond;
// A status older than this is stale.
constexpr std::int64_t kFreshStatusNs = kNsPerSecond;
constexpr std::int64_t kHealReportIntervalNs = 5 * kNsPerSecond;
constexpr std::int64_t kPollIntervalNs = 250 * kNsPerMs;
// The pause after a failed copy, because the donor creates a new backup for each attempt.
constexpr std::int64_t kRetryPauseNs = 2 * kNsPerSecond;
constexpr double kBytesPerMib = 1 << 20;

// Replaces the data of one node.
// Threads: the main thread.
class Healer {
 public:
  // `is_evidence` means that the old data shows what went wrong.
  Healer(const ExchangeConfig& config, const Newcomer& own, bool is_evidence)
      : config_(config),
        own_(own),
        is_evidence_(is_evidence),
        page_(config),
        others_(MembersOf(config, false), clock_) {
    others_.Start();
  }

  [[nodiscard]] Status Run() {
    for (std::size_t failed = 0; !IsStopSignalPending();) {
      const std::vector<NodeStatus> others = others_.Fresh(kFreshStatusNs);
      const HealResponse response = FindHealDonors(own_, others, config_.members.size());
      if (response.donors.empty()) {
        Wait("the majority still needs this node's data: " + response.why_not, kPollIntervalNs);
        continue;
      }
      // After a failure, for example at a donor on an older release, try the other donors first.
      const std::int32_t donor = response.donors[failed % response.donors.size()];
      const Status taken =
          CopyFrom(donor, RunsAlone(*std::ranges::find(others, donor, &NodeStatus::member)));
      if (taken.ok()) {
        return taken;
      }
      ++failed;
      Wait("no copy of member " + std::to_string(donor) + ": " + taken.message(), kRetryPauseNs);
    }
    return {StatusCode::kUnavailable,
            "stopped before this node had healed; the next start continues"};
  }

 private:
  void Wait(const std::string& why, std::int64_t pause_ns) {
    page_.SetStatusText(why);
    if (clock_.MonotonicNs() - reported_ns_ > kHealReportIntervalNs) {
      LogWarning("heal", "{}", why);
      reported_ns_ = clock_.MonotonicNs();
    }
    const timespec pause = {pause_ns / kNsPerSecond, pause_ns % kNsPerSecond};
    nanosleep(&pause, nullptr);
  }

  [[nodiscard]] Status CopyFrom(std::int32_t donor, bool runs_alone) {
    const auto all = MembersOf(config_, false);
    const auto& address = std::ranges::find(all, donor, &MemberAddresses::id)->HttpAddress();
    LOCKSTEP_ASSIGN_OR_RETURN(auto credentials, MemberCredentials(config_));
    const std::string& data = config_.data_directory;
    LOCKSTEP_ASSIGN_OR_RETURN(const auto incoming, PrepareIncoming(data, true));
    // The heal is already done: an earlier copy was complete, and only its last step failed.
    if (const auto record = ReadHealRecord(data); record && record->due.empty()) {
      DropIncoming(data);
      return Status::Ok();
    }
    const std::string action = "copying member " + std::to_string(donor) + " at " + address;
    page_.SetStatusText(action);
    LogInfo("heal", "{}", action);
    auto manifest = BackupClient(address, std::move(credentials))
                        .Fetch(incoming, [this](std::int64_t done, std::int64_t total) {
                          page_.SetProgress(done, total);
                          ExitOnStopSignal();
                        });
    Status taken = manifest ? Status::Ok() : manifest.error();
    taken = taken.ok() && runs_alone ? MarkAsJoining(donor, incoming) : taken;
    taken = taken.ok() ? Replace(*manifest) : taken;
    if (!taken.ok()) {
      DropIncoming(data);
      page_.SetProgress(0, 0);
      return taken;
    }
    LogInfo("heal", "this node now has the data of member {}: position {}, {:.1f} MiB", donor,
            manifest->position, static_cast<double>(manifest->TotalBytes()) / kBytesPerMib);
    return taken;
  }

  [[nodiscard]] Status MarkAsJoining(std::int32_t donor, const std::string& incoming) const {
    AcceptedLoss joining{.stage = AcceptedLoss::Stage::kJoining};
    for (const ClusterMember& member : config_.members) {
      if (member.id != donor && member.id != config_.member) {
        joining.given_up.push_back(member.id);
      }
    }
    return joining.Write(incoming);
  }

  // A copy may take minutes and is worthless if incomplete, so exit immediately.
  static void ExitOnStopSignal() {
    if (IsStopSignalPending()) {
      LogWarning("heal", "stopped before this node had healed; the next start continues");
      std::_Exit(kExitFailed);
    }
  }

  [[nodiscard]] Status Replace(const BackupManifest& manifest) const {
    const std::string& data = config_.data_directory;
    const std::string evidence = data_part::kEvidence.In(data);
    std::error_code error;
    const auto free = std::filesystem::space(data, error).available;
    // Keeping the old data without this much space would soon fill the disk and stop the node.
    const bool has_space = !error && free >= static_cast<std::uint64_t>(manifest.TotalBytes());
    // Data that is merely stale must not overwrite earlier evidence.
    const bool may_store_evidence = is_evidence_ || !std::filesystem::exists(evidence, error);
    const bool keeps = has_space && may_store_evidence && own_.recorded > own_.log_base;
    const Status taken =
        InstallBackup(data, manifest, keeps ? OldData::kKeepAsEvidence : OldData::kRemove);
    if (taken.ok() && keeps) {
      LogWarning("heal", "its old data is kept in {}; remove it after inspection", evidence);
    } else if (taken.ok()) {
      LogInfo("heal", "its old data was removed; the disk has {:.1f} MiB free",
              static_cast<double>(free) / kBytesPerMib);
    }
    return taken;
  }

  const SystemClock clock_;
  const ExchangeConfig& config_;
  const Newcomer own_;
  const bool is_evidence_;
  HealPage page_;
  PeerWatcher others_;
  std::int64_t reported_ns_ = 0;
};

// Heals the node if its heal record says so.
Status HealIfDue(const ExchangeConfig& config) {
  const std::string& data = config.data_directory;
  auto record = ReadHealRecord(data);
  if (!record) {
    LogWarning("heal", "{}; this record is ignored", record.error().message());
    return Status::Ok();
  }
  if (record->due.empty()) {
    return Status::Ok();
  }
  if (!config.heals || config.members.size() == 1) {
    // An operator has decided to keep the data. The node checks it again.
    record->due.clear();
    return WriteHealRecord(data, *record);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto end, RecordedEnd(data, UnreadableFrame::kIsTheLast));
  LogWarning("heal", "this node is replacing its data with another node's, because {}",
             record->due);
  return Healer(
             config,
             {.member = config.member, .recorded = end, .log_base = ReadLogBase(data).value_or(0)},
             !record->seen.empty())
      .Run();
}

}  // namespace

Status FinishReseed(const std::string& data_directory) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto lock,
                            LockDataDirectory(data_directory, SystemClock(), kHealLockWaitNs));
  const auto finished = FinishRestore(data_directory);
  if (finished && *finished) {
    LogInfo("cluster", "finished an interrupted restore or reseed");
  }
  return finished ? Status::Ok() : finished.error();
}

Status PrepareNode(const ExchangeConfig& config) {
  ForbidCoreFiles();
  Status status = MakeDirectories(config.data_directory);
  if (status.ok()) {
    status = FinishReseed(config.data_directory);
  }
  if (!status.ok()) {
    return status;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto lock, LockDataDirectory(config.data_directory, SystemClock(), kHealLockWaitNs));
  LOCKSTEP_RETURN_IF_ERROR(CheckNodeParts(config));
  LOCKSTEP_RETURN_IF_ERROR(HealIfDue(config));
  LOCKSTEP_RETURN_IF_ERROR(DoubtIfCopied(config));
  return GuardAcceptedLoss(config);
}

void HealByRestart(const ExchangeConfig& config, const std::string& why, const std::string& seen) {
  if (!config.heals || config.members.size() == 1) {
    return;
  }
  const Status noted = RecordHealDue(config.data_directory, why, seen, SystemClock().WallNs());
  if (!noted.ok()) {
    LogError("heal", "this node cannot heal automatically: {}. See docs/recover/healing.md",
             noted.message());
    return;
  }
  LogWarning("heal", "this node is restarting to heal");
  RestartProcess();
}

AeronOptions HealingAeronOptions(const ExchangeConfig& config, const Clock& clock) {
  AeronOptions options = AeronOptionsOf(config, clock);
  options.on_damaged_log = [config](const std::string& why) { HealByRestart(config, why, why); };
  options.restart = RestartProcess;
  return options;
}

}  // namespace lockstep
