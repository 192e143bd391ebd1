// Decides when an unanswered request is sent again, and whether the client follows a node's hint
// about the leader.
//
// - The client follows a hint at once, but at most `attempts` times for each change of leader.
//   Otherwise nodes that name each other would keep it busy permanently.
// - After that, and after a failed connection, it asks another node after a pause. The pause
//   doubles each time. Its actual length is random, between half of it and all of it, so that not
//   all clients come at the same time.
// - An answer or a newer term resets these rules.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <random>

namespace lockstep {

struct RetryRules {
  int attempts = 3;
  std::int64_t first_pause_ns = 10'000'000;
  // An election takes tenths of a second, so this pause delays a client only a little after it.
  std::int64_t longest_pause_ns = 160'000'000;
};

class RetryPolicy {
 public:
  RetryPolicy(const RetryRules& rules, std::uint64_t seed)
      : rules_(rules), random_(seed), pause_ns_(rules.first_pause_ns) {}

  void NoteResponse();
  // Call this when a node names the leader of `term`. Returns whether to ask that leader at once.
  [[nodiscard]] bool FollowsHint(std::int64_t term);
  // Call this when the leader of `term` is announced. False: the term is old.
  [[nodiscard]] bool NoteNewLeader(std::int64_t term);
  // How long to wait before the client asks the next node, while the leader is unknown.
  [[nodiscard]] std::int64_t NextPauseNs();

 private:
  void Reset();

  const RetryRules rules_;
  std::minstd_rand random_;
  std::int64_t newest_term_ = 0;
  int attempts_ = 0;  // since the newest term, or the last answer
  std::int64_t pause_ns_;
};

}  // namespace lockstep
