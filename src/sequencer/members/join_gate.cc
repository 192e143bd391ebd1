#include "sequencer/members/join_gate.h"

#include <algorithm>
#include <utility>

namespace lockstep {

namespace {

JoinResponse Deny(std::string why) { return {.why_not = std::move(why)}; }

std::string OtherBase(const Newcomer& newcomer, const NodeStatus& other) {
  return "the cluster's log began at position " + std::to_string(other.log_base) + " on member " +
         std::to_string(other.member) + ", and at " + std::to_string(newcomer.log_base) + " here";
}

// All nodes start together. A node without the seed has a lower base and must leave; the others
// wait until it is gone.
JoinResponse JoinWithoutLeader(const Newcomer& newcomer, std::span<const NodeStatus> others) {
  for (const NodeStatus& other : others) {
    if (other.log_base != newcomer.log_base) {
      return {.needs_reseed = other.log_base > newcomer.log_base,
              .why_not = OtherBase(newcomer, other)};
    }
  }
  return {.may_join = true};
}

}  // namespace

JoinResponse MayJoin(const Newcomer& newcomer, std::span<const NodeStatus> others,
                     std::size_t cluster_size) {
#ifdef LOCKSTEP_PLANTED_OPEN_GATE
  // A test builds with this flag to show why the gate is needed.
  return {.may_join = true};
#endif
  if (std::string why = ReseedReason(newcomer, others); !why.empty()) {
    return {.needs_reseed = true, .why_not = std::move(why)};
  }
  if (const auto lone = std::ranges::find_if(others, RunsAlone); lone != others.end()) {
    return {
        .needs_reseed = newcomer.recorded <= newcomer.log_base,
        .why_not = "member " + std::to_string(lone->member) + " still runs as a cluster of one"};
  }
  const std::size_t majority = cluster_size / 2 + 1;
  if (others.size() + 1 < majority) {
    return Deny("only " + std::to_string(others.size()) + " of " +
                std::to_string(cluster_size - 1) + " other nodes respond");
  }
  if (std::ranges::find(others, newcomer.member, &NodeStatus::leader) != others.end()) {
    return Deny("another node still considers this node the leader");
  }
  const auto leader = std::ranges::max_element(others, {}, [](const NodeStatus& node) {
    return node.role == ClusterRole::kLeader ? node.term : INT64_MIN;
  });
  if (leader == others.end() || leader->role != ClusterRole::kLeader) {
    return JoinWithoutLeader(newcomer, others);
  }
  const std::string leader_text = "member " + std::to_string(leader->member) +
                                  ", which leads term " + std::to_string(leader->term);
  const auto followers = std::ranges::count_if(others, [&](const NodeStatus& node) {
    return node.term == leader->term && node.leader == leader->member;
  });
  if (static_cast<std::size_t>(followers) < majority) {
    return Deny("no majority follows " + leader_text + " yet");
  }
  if (leader->committed < newcomer.recorded) {
    return Deny("the log here ends at position " + std::to_string(newcomer.recorded) + ", and " +
                leader_text + " has committed up to " + std::to_string(leader->committed) +
                " only");
  }
  return {.may_join = true, .is_led = true};
}

std::string ReseedReason(const Newcomer& newcomer, std::span<const NodeStatus> others) {
  const auto leader = std::ranges::find(others, ClusterRole::kLeader, &NodeStatus::role);
  if (leader == others.end()) {
    return {};
  }
  if (leader->log_base != newcomer.log_base) {
    return OtherBase(newcomer, *leader);
  }
  if (leader->log_start > newcomer.recorded) {
    return "the log here ends at position " + std::to_string(newcomer.recorded) + ", and member " +
           std::to_string(leader->member) + ", which leads, has the log only from " +
           std::to_string(leader->log_start) + " on";
  }
  return {};
}

}  // namespace lockstep
