#include "node/recovery/node_recovery.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "node/cluster/cluster_survey.h"
#include "node/recovery/history_repair.h"
#include "node/recovery/restart.h"
#include "sequencer/members/identity_rule.h"
#include "sequencer/members/recovery_rule.h"

namespace lockstep {

NodeRecovery::NodeRecovery(const ExchangeConfig& config, AeronSequencer& sequencer,
                           const HistoryRecorder& history)
    : config_(config), sequencer_(sequencer), history_(history), identity_(config.data_directory) {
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
  {
    const std::scoped_lock lock(mutex_);
    node.given_up = given_up_;
  }
  const RecoveryResponse response = FindVoteFloor(node, others, other_ids_);
  if (!response.floor) {
    return response.why_not;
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
  sequencer_.SetVoteFloor(*response.floor);
  return {};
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

Status NodeRecovery::GiveUp(std::vector<std::int32_t> members, const std::string& new_id) {
  const auto is_other = [this](std::int32_t id) { return std::ranges::count(other_ids_, id) != 0; };
  if (!IsClusterId(new_id) || !std::ranges::all_of(members, is_other) ||
      members.size() > config_.members.size() / 2) {
    return {StatusCode::kInvalidArgument,
            "name a minority of the other members, and an id of 16 hexadecimal digits"};
  }
  if (!sequencer_.log_state()) {
    return {StatusCode::kUnavailable, "this node has not examined its log yet"};
  }
  if (sequencer_.leader_hint() >= 0 && !identity_.id().empty()) {
    return {StatusCode::kUnavailable, "the cluster has a leader, so it needs no recovery"};
  }
  Status set = identity_.Set(new_id);
  if (set.ok()) {
    const std::scoped_lock lock(mutex_);
    given_up_ = std::move(members);
  }
  return set;
}

}  // namespace lockstep
