#include "client/retry_policy.h"

#include <algorithm>
#include <utility>

namespace lockstep {

void RetryPolicy::Reset() {
  attempts_ = 0;
  pause_ns_ = rules_.first_pause_ns;
}

void RetryPolicy::RecordResponse() { Reset(); }

bool RetryPolicy::FollowsHint(std::int64_t term) {
  if (term > newest_term_) {
    newest_term_ = term;
    Reset();
  }
  // A lagging node names a former leader.
  if (term < newest_term_ || attempts_ >= rules_.attempts) {
    return false;
  }
  ++attempts_;
  return true;
}

bool RetryPolicy::OnNewLeader(std::int64_t term) {
  // A hint may have named this term first, and older nodes announce a leader with the previous
  // term.
  if (term < newest_term_) {
    return false;
  }
  newest_term_ = term;
  Reset();
  return true;
}

std::int64_t RetryPolicy::NextPauseNs() {
  const std::int64_t pause_ns =
      std::exchange(pause_ns_, std::min(2 * pause_ns_, rules_.max_pause_ns));
  return std::uniform_int_distribution<std::int64_t>(pause_ns / 2, pause_ns)(random_);
}

}  // namespace lockstep
