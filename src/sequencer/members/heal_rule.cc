#include "sequencer/members/heal_rule.h"

#include <algorithm>
#include <utility>

#include "base/digest_trail.h"

namespace lockstep {
namespace {

HealResponse Deny(std::string why) { return {.why_not = std::move(why)}; }

// True if the two have digests at common positions, and all of those digests are equal.
bool HasSameDigests(const NodeStatus& one, const NodeStatus& other) {
  std::size_t equal = 0;
  for (const DigestAt& at : one.digests) {
    const auto found = std::ranges::find(other.digests, at.position, &DigestAt::position);
    if (found != other.digests.end() && found->digest != at.digest) {
      return false;
    }
    equal += found != other.digests.end() ? 1U : 0U;
  }
  return equal > 0;
}

}  // namespace

HealResponse FindHealDonors(const Newcomer& own, std::span<const NodeStatus> others,
                            std::size_t cluster_size) {
  const auto leader = std::ranges::max_element(others, {}, [](const NodeStatus& node) {
    return node.role == ClusterRole::kLeader ? node.term : INT64_MIN;
  });
  if (leader == others.end() || leader->role != ClusterRole::kLeader) {
    return Deny("no other node is the leader");
  }
  const std::string leader_text = "member " + std::to_string(leader->member) + ", which leads";
  // A node without a log of its own can adopt a log with any base.
  if (leader->log_base != own.log_base && own.recorded > own.log_base) {
    return Deny("the log of " + leader_text + ", has a different base position than the local log");
  }
  std::vector<const NodeStatus*> majority;
  for (const NodeStatus& node : others) {
    const bool follows_leader = node.term == leader->term && node.leader == leader->member;
    if (follows_leader && HasSameDigests(node, *leader)) {
      majority.push_back(&node);
    }
  }
  if (majority.size() < (RunsAlone(*leader) ? 1 : cluster_size / 2 + 1)) {
    return Deny("no majority follows " + leader_text + ", with the same digests");
  }
  if (leader->committed < own.recorded) {
    return Deny("the log here ends at position " + std::to_string(own.recorded) + ", and " +
                leader_text + ", has committed up to " + std::to_string(leader->committed) +
                " only");
  }
  std::erase_if(majority,
                [](const NodeStatus* node) { return node->phase != NodePhase::kServing; });
  // Prefer a complete history. Then put the leader last, because it runs the market.
  std::ranges::sort(majority, std::ranges::greater(), [&](const NodeStatus* node) {
    return std::pair(node->history_fault.empty(),
                     node == &*leader ? std::int64_t{-1} : node->applied);
  });
  HealResponse response;
  for (const NodeStatus* node : majority) {
    response.donors.push_back(node->member);
  }
  response.why_not = response.donors.empty() ? "no other node is serving yet" : "";
  return response;
}

bool MayLeaveToHeal(std::int32_t member, std::int64_t reported_for_ns,
                    std::span<const NodeStatus> others, std::size_t cluster_size) {
  const auto leaves_earlier = [&](const NodeStatus& node) {
    return node.member < member && !node.history_fault.empty() && !node.cannot_heal;
  };
  if (reported_for_ns < kHealNoticeNs || std::ranges::any_of(others, leaves_earlier)) {
    return false;
  }
  return std::ranges::any_of(others, [&](const NodeStatus& one) {
    const auto agrees = [&](const NodeStatus& node) {
      return node.phase == NodePhase::kServing && node.log_doubt.empty() && node.leader >= 0 &&
             node.term == one.term && HasSameDigests(node, one);
    };
    return std::cmp_greater(std::ranges::count_if(others, agrees), cluster_size / 2);
  });
}

}  // namespace lockstep
