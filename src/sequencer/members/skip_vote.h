// Whether the members agree to skip a log entry.
//
// A node with a new `skip_entry` or `halt_at_entry` votes before it executes anything, and never
// tries that entry. So if all members vote "unexecuted", no client has seen a result, and none
// will. A majority is not enough, because one node alone can execute and acknowledge an entry.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "sequencer/members/node_status.h"

namespace lockstep {

// The values of SkipVote::answer.
inline constexpr char kVoteUnexecuted[] = "unexecuted";
inline constexpr char kVoteUnsure[] = "unsure";
inline constexpr char kVoteExecuted[] = "executed";
inline constexpr char kVoteAgreed[] = "agreed";  // the node has seen the agreement

// Returns why the skip must wait, or an empty string. `nodes` are the responding members, with this
// one. `waived` are the members that the operator allows to be absent or unsure.
[[nodiscard]] std::string WhyNotSkip(const SkipVote& own, std::span<const NodeStatus> nodes,
                                     std::span<const std::int32_t> members,
                                     std::span<const std::int32_t> waived);

}  // namespace lockstep
