#include "node/recovery/node_recovery.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <mutex>
#include <optional>
#include <span>
#include <thread>
#include <utility>
#include <vector>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/status.h"
#include "history/history_recorder.h"
#include "node/cluster/cluster_identity.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/recovery/history_repair.h"
#include "node/recovery/node_timeline.h"
#include "node/recovery/restart.h"
#include "node/recovery/rollback.h"
#include "protocol/timeline/timeline.h"
#include "recovery/backup/backup_manifest.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/aeron/ingress_gate.h"
#include "sequencer/aeron/recording/log_marker.h"
#include "sequencer/members/identity_rule.h"
#include "sequencer/members/loss_rule.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/recovery_rule.h"
#include "sequencer/sequencer.h"

namespace lockstep {
namespace {

// Whether the member has the cluster's own log up to a backup's position, and not just a backup.
bool HasSurvivingLog(const NodeStatus& member, std::int64_t position) {
  const std::int64_t end = LogOf(member).value_or(LogState()).end.position;
  return member.log_doubt.empty()
             ? end >= position
             : end > position && member.log_doubt != Describe(LogDoubt::kNewData);
}

// Why entries may be lost if a majority is in doubt. kNone: no timeline is needed, or a seed has one.
TimelineCause CauseOfLoss(AcceptedLoss::Stage stage, LogDoubt doubt, bool is_any_log_left) {
  using enum AcceptedLoss::Stage;
  if (stage == kReusedSeed || stage == kRestored) {
    return TimelineCause::kRestore;
  }
  if (!is_any_log_left) {
    return stage == kBegunAnew ? TimelineCause::kNewLog : TimelineCause::kNone;
  }
  if (stage == kCopying || stage == kRejoining) {
    return TimelineCause::kNone;
  }
  if (stage == kCopiedBack) {
    return TimelineCause::kCopiedData;
  }
  return doubt == LogDoubt::kPowerLoss ? TimelineCause::kPowerLoss : TimelineCause::kLostDisks;
}

}  // namespace

NodeRecovery::NodeRecovery(const ExchangeConfig& config, AeronSequencer& sequencer,
                           IngressGate& gate, const HistoryRecorder& history,
                           NodeTimeline& timeline)
    : config_(config),
      sequencer_(sequencer),
      gate_(gate),
      history_(history),
      timeline_(timeline),
      identity_(config.data_directory),
      // PrepareNode has refused an unreadable file.
      loss_(AcceptedLoss::Read(config.data_directory).value_or(AcceptedLoss())) {
  if (loss_.stage == AcceptedLoss::Stage::kCopying) {
    gate_.Fence();
  }
  for (const MemberAddresses& member : MembersOf(config, false)) {
    other_ids_.push_back(member.id);
  }
}

std::string NodeRecovery::Admit(std::span<const NodeStatus> others) {
  const auto log = sequencer_.log_state();
  if (!log || !is_in_doubt()) {
    return {};
  }
  const char* const doubt = Describe(sequencer_.log_doubt());
  if (log->end.term >= 0 && !std::exchange(is_doubt_reported_, true)) {
    LogWarning("cluster", "this node's log may be incomplete: {}", doubt);
  }
  if (ClusterIdsOf(others).size() > 1) {
    return "the other members belong to different clusters";
  }
  RecoveringNode node{.log = *log, .may_found = config_.founds};
  const AcceptedLoss loss = accepted_loss();
  node.given_up = loss.given_up;
  const RecoveryResponse response = FindVoteFloor(node, others, other_ids_);
  if (!response.floor) {
    return response.why_not;
  }
  const auto survives = [&](const NodeStatus& other) {
    return HasSurvivingLog(other, loss.end.position);
  };
  if (loss.stage == AcceptedLoss::Stage::kRestored && std::ranges::none_of(others, survives)) {
    RestartToGuard(AcceptedLoss::Stage::kGuardingBackup);
    return "the restored state is not guarded yet";
  }
  const std::int64_t stored = history_.stored_position();
  const std::int64_t end = std::max(response.floor->end.position, log->end.position);
  if (stored > end && std::ranges::all_of(others, &NodeStatus::knows_recovery)) {
    LogError("cluster",
             "ALARM: entries are lost: the most complete log ends at position {}, but this node "
             "had executed up to {}",
             end, stored);
    if (const Status discarded = DiscardHistory(config_.data_directory); !discarded.ok()) {
      return discarded.message();
    }
    RestartProcess();
    std::_Exit(kExitFailed);
  }
  if (std::string why = AnnounceLoss(response.floor->end, others); !why.empty()) {
    return why;
  }
  was_admitted_ = true;
  sequencer_.SetVoteFloor(*response.floor);
  return {};
}

std::string NodeRecovery::AnnounceLoss(const LastEntry& best, std::span<const NodeStatus> others) {
  const AcceptedLoss loss = accepted_loss();
  const auto is_intact_donor = [&](const NodeStatus& other) {
    return std::ranges::count(loss.given_up, other.member) == 0 && other.log_doubt.empty();
  };
  if (loss.stage == AcceptedLoss::Stage::kJoining && std::ranges::any_of(others, is_intact_donor)) {
    return {};
  }
  const TimelineCause cause = CauseOfLoss(loss.stage, sequencer_.log_doubt(), best.term >= 0);
  // During a new cluster's first election, logs appear while its members are still in doubt.
  if (was_admitted_ || cause == TimelineCause::kNone ||
      !MayHaveLostEntries(others, config_.members.size())) {
    return {};
  }
  if (const Status noted = timeline_.NoteLoss({.cause = cause, .position = best.position});
      !noted.ok()) {
    return noted.message();
  }
  const NodeStatus* const uninformed = FindUninformed(others, best.position);
  return uninformed == nullptr ? std::string()
                               : fmt::format("member {} must first note that entries may be lost",
                                             uninformed->member);
}

void NodeRecovery::LearnLoss(std::span<const NodeStatus> others) const {
  if (HasLeader(others) || sequencer_.role() == Role::kLeader) {
    return;
  }
  for (const NodeStatus& other : others) {
    if (other.lost_after < 0) {
      continue;
    }
    const Status noted = timeline_.NoteLoss(
        {.cause = static_cast<TimelineCause>(other.loss_cause), .position = other.lost_after});
    if (!noted.ok()) {
      LogWarning("cluster", "{}", noted.message());
    }
  }
}

std::string NodeRecovery::WhyForeign(std::span<const NodeStatus> all) const {
  const std::string own = identity_.id();
  const std::string theirs = MajorityClusterId(all, config_.members.size());
  if (own.empty() || theirs.empty() || own == theirs) {
    return {};
  }
  return fmt::format(
      "its data belongs to cluster {}, and the other members are cluster {}. It may contain "
      "orders that the others lack, so keep a copy",
      own, theirs);
}

// Only the first member creates the id, and only when it sees that no member has one.
std::string NodeRecovery::ChooseClusterId(std::span<const NodeStatus> others, bool leads) const {
  const std::vector<std::string> ids = ClusterIdsOf(others);
  if (!ids.empty()) {
    return ids.size() == 1 ? ids.front() : std::string();
  }
  const bool sees_all = others.size() == other_ids_.size() &&
                        std::ranges::all_of(others, &NodeStatus::knows_recovery);
  const bool creates =
      config_.founds ? leads : sees_all && config_.member == config_.members.front().id;
  return creates ? NewClusterId() : std::string();
}

void NodeRecovery::Step(std::span<const NodeStatus> others, bool leads) {
  ReportError(sequencer_.UpdateLogMarker());
  AdvanceAcceptedLoss(others);
  if (!is_in_doubt() && identity_.id().empty()) {
    if (const std::string id = ChooseClusterId(others, leads); !id.empty()) {
      ReportError(identity_.Set(id));
    }
  }
}

void NodeRecovery::ReportError(const Status& status) {
  if (!status.ok() && std::exchange(last_error_, status.message()) != status.message()) {
    LogWarning("cluster", "{}", status.message());
  }
}

Status NodeRecovery::GiveUp(std::vector<std::int32_t> members, const std::string& new_id,
                            std::span<const NodeStatus> all) {
  const auto is_other = [this](std::int32_t id) { return std::ranges::count(other_ids_, id) != 0; };
  if (!IsClusterId(new_id) || !std::ranges::all_of(members, is_other) ||
      members.size() > config_.members.size() / 2) {
    return {StatusCode::kInvalidArgument,
            "name a minority of the other members, and an id of 16 hexadecimal digits"};
  }
  // A copy of the request. A node without a log may have taken the id from a peer instead.
  if (identity_.id() == new_id &&
      (accepted_loss().given_up == members || sequencer_.leader_hint() >= 0)) {
    return Status::Ok();
  }
  const auto log = sequencer_.log_state();
  if (!log) {
    return {StatusCode::kUnavailable, "this node has not examined its log yet"};
  }
  if (sequencer_.leader_hint() >= 0 && !identity_.id().empty()) {
    return {StatusCode::kUnavailable, "the cluster has a leader, so it needs no recovery"};
  }
  AcceptedLoss loss{.end = log->end, .given_up = std::move(members)};
  for (const std::int32_t id : other_ids_) {
    if (std::ranges::count(loss.given_up, id) == 0) {
      const auto other = std::ranges::find(all, id, &NodeStatus::member);
      const auto theirs = other == all.end() ? std::nullopt : other->log;
      if (!theirs) {
        return {StatusCode::kUnavailable,
                fmt::format("member {} has not reported its log to this node: try again", id)};
      }
      loss.end = std::max(loss.end, theirs->end);
    }
  }
  // Without any log, there is nothing to copy.
  loss.stage = loss.end.term < 0 ? AcceptedLoss::Stage::kRejoining : AcceptedLoss::Stage::kCopying;
  if (loss.stage == AcceptedLoss::Stage::kCopying) {
    gate_.Fence();
  }
  // A node with the new id must never start with an open ingress, so the file comes first.
  LOCKSTEP_RETURN_IF_ERROR(loss.Write(config_.data_directory));
  LOCKSTEP_RETURN_IF_ERROR(identity_.Set(new_id));
  const std::scoped_lock lock(mutex_);
  loss_ = std::move(loss);
  return Status::Ok();
}

AcceptedLoss NodeRecovery::accepted_loss() const {
  const std::scoped_lock lock(mutex_);
  return loss_;
}

bool NodeRecovery::IsBestLogCopied(const AcceptedLoss& loss,
                                   std::span<const NodeStatus> others) const {
  const auto is_best = [&](const std::optional<LogState>& log) {
    return log && log->end.term >= loss.end.term && log->end.position >= loss.end.position;
  };
  // A member that has died meanwhile must not keep the others fenced.
  std::size_t ready = 1;
  for (const NodeStatus& other : others) {
    if (std::ranges::count(loss.given_up, other.member) == 0) {
      if (!other.log_doubt.empty() || !is_best(other.log)) {
        return false;
      }
      ++ready;
    }
  }
  return !is_in_doubt() && is_best(sequencer_.log_state()) && ready > config_.members.size() / 2;
}

void NodeRecovery::AdvanceAcceptedLoss(std::span<const NodeStatus> others) {
  using enum AcceptedLoss::Stage;
  const AcceptedLoss loss = accepted_loss();
  if (loss.stage == kNone) {
    return;
  }
  // Once another member has its seed, no election can end this node's doubt.
  const LastEntry own = sequencer_.log_state().value_or(LogState()).end;
  const bool must_follow =
      own.term >= loss.end.term && own.position >= loss.end.position &&
      std::ranges::count(others, loss.end.position, &NodeStatus::log_base) != 0;
  if (loss.stage == kCopying) {
    if (must_follow || IsBestLogCopied(loss, others)) {
      // Lets the others see that this node is ready, so that all replay their logs at the same time.
      std::this_thread::sleep_for(std::chrono::milliseconds(500));
      RestartToGuard(kGuarding);
    }
  } else if (loss.stage == kRestored && must_follow) {
    RestartToGuard(kGuardingBackup);
  } else if (!is_in_doubt() && sequencer_.leader_hint() >= 0) {
    ReportError(AcceptedLoss().Write(config_.data_directory));
    const std::scoped_lock lock(mutex_);
    loss_ = {};
  }
}

// Returns only after an error.
void NodeRecovery::RestartToGuard(AcceptedLoss::Stage stage) {
  AcceptedLoss loss = accepted_loss();
  LogWarning("cluster", "restarting to guard against the loss of all after position {}",
             loss.end.position);
  loss.stage = stage;
  // The next start replays the log, even after a power loss.
  Status status = SyncFileSystem(config_.data_directory);
  status = status.ok() ? loss.Write(config_.data_directory) : status;
  if (status.ok()) {
    RestartProcess();
  } else {
    LogError("cluster", "{}", status.message());
  }
}

}  // namespace lockstep
