// Which rules numbers (protocol/rules.h) every member of a cluster supports. The log may activate
// only these, because a member with an older program could not follow the log past newer rules.
//
// Threads: any; the function has no state.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "sequencer/members/node_status.h"

namespace lockstep {

struct KnownRules {
  std::uint32_t by_all = 0;  // every member supports the rules up to this number
  // Describes the member that limits `by_all`. Empty: no member supports less than this node.
  std::string limit{};
};

// `own` is the newest rules number that this node supports. `others` lists all other members, and
// `peers` holds their recent status. A member that does not respond counts as supporting rules 0.
[[nodiscard]] KnownRules RulesKnownByAll(std::uint32_t own, std::span<const MemberAddresses> others,
                                         std::span<const NodeStatus> peers);

}  // namespace lockstep
