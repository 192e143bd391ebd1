#include "node/standby/standby_feed.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/status.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "history/history_recorder.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/recovery/restart.h"
#include "node/standby/base_copy.h"
#include "node/standby/standby_sequencer.h"
#include "recovery/backup/backup_manifest.h"
#include "sequencer/members/identity_rule.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

// Each read costs a member some work, and the standby a sync.
constexpr std::int64_t kCaughtUpPauseNs = 50 * kNsPerMs;
constexpr std::int64_t kBackPressurePauseNs = 5 * kNsPerMs;
constexpr std::int64_t kFailedReadPauseNs = 200 * kNsPerMs;
constexpr std::int64_t kTroubleReportNs = 30 * kNsPerSecond;
// The engine is faster than history, whose spool would fill during a long catch-up.
constexpr std::uint64_t kMaxUnrecordedCommands = 1'000'000;

}  // namespace

StandbyFeed::StandbyFeed(const ExchangeConfig& config, StandbySequencer& sequencer,
                         HistoryRecorder& history)
    : config_(config),
      sequencer_(sequencer),
      history_(history),
      members_(MembersOf(config, true), clock_) {}

StandbyFeed::~StandbyFeed() {
  BeginStop();
  if (thread_.joinable()) {
    thread_.join();
  }
}

Status StandbyFeed::Start() {
  LOCKSTEP_ASSIGN_OR_RETURN(follower_, MakeStandbyFollower(config_));
  members_.Start();
  thread_ = std::thread([this] {
    // A restart inherits this thread's priority, so it must not be a background thread.
    ConfigureThread("standby-feed", ThreadKind::kLowLatency);
    while (!stopping_.load()) {
      std::this_thread::sleep_for(std::chrono::nanoseconds(Step()));
    }
  });
  return Status::Ok();
}

std::int64_t StandbyFeed::Step() {
  if (sequencer_.IsBackPressured() ||
      history_.commands_seen() > history_.commands_processed() + kMaxUnrecordedCommands) {
    return kBackPressurePauseNs;
  }
  RepairHistory();
  const auto chunk = follower_->Read(sequencer_.log_end());
  if (stopping_.load()) {
    return 0;
  }
  if (!chunk) {
    OnReadFailed(chunk.error());
    return kFailedReadPauseNs;
  }
  if (const Status stored = sequencer_.Store(*chunk); !stored.ok()) {
    SetTrouble(stored.message());
    return kFailedReadPauseNs;
  }
  if (std::exchange(next_report_ns_, 0) != 0) {
    LogInfo("standby", "following {}", follower_->source());
  }
  std::unique_lock lock(mutex_);
  state_ = {.source = follower_->source(), .trouble = {}};
  const auto& header = chunk->header();
  if (header.from == header.to || header.to >= header.committed) {
    hurried_.WaitFor(lock, std::chrono::nanoseconds(kCaughtUpPauseNs),
                     [&] { return wanted_ > header.to; });
    wanted_ = 0;
  }
  return 0;
}

void StandbyFeed::Hurry(std::int64_t position) {
  const std::scoped_lock lock(mutex_);
  wanted_ = std::max(wanted_, position);
  hurried_.NotifyOne();
}

void StandbyFeed::OnReadFailed(const Status& reason) {
  const auto ids = ClusterIdsOf(members_.Fresh(kRemoteStatusNs));
  std::vector<NodeStatus> members = Members();
  if (members.empty() && !ids.empty()) {
    return SetTrouble("the members belong to another cluster: " + ids.front());
  }
  if (reason.code() == StatusCode::kNotFound) {
    return ReplaceData(std::move(members), "the cluster has purged the log that the standby needs");
  }
  SetTrouble(reason.message());
}

void StandbyFeed::RepairHistory() {
  if (history_.NeedsRestart() && !stopping_.load()) {
    RestartForHistory(history_.Problem());
  }
  if (!history_.first_gap() && history_.Damage().ok()) {
    return;
  }
  std::vector<NodeStatus> donors = Members();
  std::erase_if(donors, [](const NodeStatus& member) { return !member.history_fault.empty(); });
  history_.RejectQueriesAfterGap(!donors.empty());
  ReplaceData(std::move(donors), "the standby's history is incomplete");
}

void StandbyFeed::ReplaceData(std::vector<NodeStatus> donors, const std::string& why) {
  const auto donor = ChooseBaseDonor(std::move(donors), copy_attempts_);
  if (!donor || clock_.MonotonicNs() < next_copy_ns_) {
    return;
  }
  SetTrouble("taking a new base copy, because " + why);
  const auto manifest =
      StageBaseCopy(config_, *donor, sequencer_.log_end(), [](std::int64_t, std::int64_t) {});
  if (!manifest) {
    next_report_ns_ = 0;
    SetTrouble("no base copy: " + manifest.error().message());
    next_copy_ns_ = clock_.MonotonicNs() + kBaseCopyRetryNs;
    ++copy_attempts_;
    return;
  }
  // The next start installs the copy if the manifest exists, and otherwise discards the copy.
  if (const Status written =
          WriteBackupManifest(data_part::kIncoming.In(config_.data_directory), *manifest);
      !written.ok()) {
    LogError("standby", "{}", written.message());
  }
  if (!stopping_.load()) {
    RestartProcess();
    std::_Exit(kExitFailed);
  }
}

std::vector<NodeStatus> StandbyFeed::Members() const {
  const std::string id = fmt::format("{:016x}", sequencer_.progress().cluster_id);
  std::vector<NodeStatus> members = members_.Fresh(kRemoteStatusNs);
  std::erase_if(members, [&](const NodeStatus& member) { return member.cluster_id != id; });
  return members;
}

void StandbyFeed::SetTrouble(const std::string& trouble) {
  if (clock_.MonotonicNs() >= next_report_ns_) {
    LogWarning("standby", "{}", trouble);
    next_report_ns_ = clock_.MonotonicNs() + kTroubleReportNs;
  }
  const std::scoped_lock lock(mutex_);
  state_.trouble = trouble;
}

StandbyFeed::State StandbyFeed::state() const {
  const std::scoped_lock lock(mutex_);
  return state_;
}

}  // namespace lockstep
