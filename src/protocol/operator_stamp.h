// The trailing record with which a gateway subjects a command to a second operator's approval:
// docs/reference/matching.md, "A second operator".
#pragma once

#include <cstdint>

namespace lockstep {

struct OperatorStamp {
  std::uint64_t main_account = 0;  // identifies the operator; 0: the rule does not apply
  std::int64_t threshold = 0;      // the most that one operator may move alone in a UTC day
  // A cryptographic hash of the command's fields. The engine's own hashes can be made to collide.
  std::uint64_t action = 0;
  // Since rules 10, the hash's other half: a collision in only 64 bits takes minutes to find.
  std::uint64_t action_high = 0;
};
static_assert(sizeof(OperatorStamp) == 32);

}  // namespace lockstep
