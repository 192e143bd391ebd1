// The trailing record with which a gateway puts a credit, a debit or a collection under the rule of
// two operators: docs/matching.md, "A second operator".
#pragma once

#include <cstdint>

namespace lockstep {

struct OperatorStamp {
  std::uint64_t main_account = 0;  // identifies the operator; 0: the rule does not apply
  std::int64_t threshold = 0;      // the most that one operator may move alone in a UTC day
  // A cryptographic hash of the command's fields. The engine's own hashes can be made to collide.
  std::uint64_t action = 0;
};
static_assert(sizeof(OperatorStamp) == 24);

}  // namespace lockstep
