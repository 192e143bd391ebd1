// The two-operator rule for a Coordinator's own actions, which no cluster's log records.
//
// A request waits in memory, so after a restart the first operator sends it again.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>

#include "admin/actions/second_operator_rule.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "base/time_units.h"

namespace lockstep {

class PendingApprovals {
 public:
  // Returns true if another person has asked for this action today or yesterday (UTC). The approval
  // then covers only this request and its retries. Otherwise stores the request for a second
  // operator, evicting any request whose hash is equal modulo kPlaces.
  [[nodiscard]] bool Second(const ActionHash& action, AccountId person, const RequestId& request,
                            std::int64_t wall_ns) {
    Proposal& known = proposals_[action[0] % kPlaces];
    if (known.action == action && known.is_seconded && known.person == person &&
        known.request == request && wall_ns - known.wall_ns < limits::kRequestMemoryNs) {
      return true;
    }
    const bool agrees = known.action == action && !known.is_seconded && known.person != person &&
                        known.wall_ns / kNsPerDay + 1 >= wall_ns / kNsPerDay;
    known = {action, person, request, wall_ns, agrees};
    return agrees;
  }

 private:
  static constexpr std::size_t kPlaces = 4'096;
  // The last request for an action.
  struct Proposal {
    ActionHash action{};
    AccountId person;
    RequestId request;
    std::int64_t wall_ns = 0;
    bool is_seconded = false;
  };

  std::map<std::size_t, Proposal> proposals_;  // by place
};

}  // namespace lockstep
