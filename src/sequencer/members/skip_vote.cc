#include "sequencer/members/skip_vote.h"

#include <algorithm>
#include <string_view>

namespace lockstep {
namespace {

std::string_view AnswerOn(const SkipVote& skip, const NodeStatus& node) {
  for (const SkipVote& vote : node.skips) {
    if (vote.position == skip.position && vote.halts == skip.halts) {
      return vote.answer;
    }
  }
  return {};
}

}  // namespace

std::string WhyNotSkip(const SkipVote& own, std::span<const NodeStatus> nodes,
                       std::span<const std::int32_t> members,
                       std::span<const std::int32_t> waived) {
  const auto voter = [&](std::string_view answer) {
    return std::ranges::find_if(
        nodes, [&](const NodeStatus& node) { return AnswerOn(own, node) == answer; });
  };
  const auto refuse = [&](std::int32_t member, const char* why) {
    return (own.halts ? "halt_at_entry = " : "skip_entry = ") + std::to_string(own.position) +
           " is refused: member " + std::to_string(member) + " " + why;
  };
  if (own.answer != kVoteExecuted && voter(kVoteAgreed) != nodes.end()) {
    return {};
  }
  if (const auto node = voter(kVoteExecuted); node != nodes.end()) {
    return refuse(node->member, "has executed the entry, and clients may have seen the results");
  }
  for (const std::int32_t member : members) {
    const auto node = std::ranges::find(nodes, member, &NodeStatus::member);
    const bool responds = node != nodes.end();
    const std::string_view answer = responds ? AnswerOn(own, *node) : kVoteUnsure;
    if (answer.empty()) {
      return refuse(member, "has not started with the same setting");
    }
    if (answer != kVoteUnexecuted && std::ranges::count(waived, member) == 0) {
      return refuse(member, responds ? "cannot tell whether it has executed the entry"
                                     : "does not respond") +
             "; see `skip_without` in docs/operate/operations.md";
    }
  }
  return {};
}

}  // namespace lockstep
