#include "sequencer/fast_path.h"

namespace lockstep {

bool FastPath::TryRun(const std::function<void()>& poll) {
  const std::int64_t began_ns = clock_.MonotonicNs();
  if (began_ns < closed_until_ns_.load(std::memory_order_relaxed) ||
      !sequencer_.TryCommitInline()) {
    return false;
  }
  RecordCommit(began_ns);
  runs_.fetch_add(1, std::memory_order_relaxed);
  engine_.ApplyInline(events_, poll);
  poll();
  // The client does not wait for the rest.
  events_.WakeReaders();
  sequencer_.IdleInline();
  return true;
}

// The count stays when the path reopens, so a disk that is still slow closes it again at once.
void FastPath::RecordCommit(std::int64_t began_ns) {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (now_ns - began_ns < kSlowCommitNs) {
    slow_commits_.store(0, std::memory_order_relaxed);
  } else if (slow_commits_.fetch_add(1, std::memory_order_relaxed) + 1 >= kMaxSlowCommits) {
    closed_until_ns_.store(now_ns + kClosedNs, std::memory_order_relaxed);
  }
}

}  // namespace lockstep
