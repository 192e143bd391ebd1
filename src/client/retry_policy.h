// Decides when the client resends a pending request, and whether it follows a node's leader hint.
//
// - The client follows a hint immediately, but at most `attempts` times per leader change.
//   Otherwise nodes that name each other would keep it in a busy loop.
// - After that, and after a failed connection, it backs off and tries another node. The backoff
//   doubles each time. Jitter makes the actual pause 50 to 100 % of the backoff, so that clients do
//   not all retry together.
// - A response or a newer term resets the count and the backoff.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <random>

namespace lockstep {

struct RetryRules {
  int attempts = 3;
  std::int64_t first_pause_ns = 10'000'000;
  // An election takes tenths of a second, so this pause adds little delay after one.
  std::int64_t max_pause_ns = 160'000'000;
};

class RetryPolicy {
 public:
  RetryPolicy(const RetryRules& rules, std::uint64_t seed)
      : rules_(rules), random_(seed), pause_ns_(rules.first_pause_ns) {}

  void RecordResponse();
  // Call this when a node names the leader of `term`. Returns whether to try that leader at once.
  [[nodiscard]] bool FollowsHint(std::int64_t term);
  // Call this when the leader of `term` is announced. Returns false if the term is stale.
  [[nodiscard]] bool OnNewLeader(std::int64_t term);
  // How long to back off before trying the next node, while the leader is unknown.
  [[nodiscard]] std::int64_t NextPauseNs();

 private:
  void Reset();

  const RetryRules rules_;
  std::minstd_rand random_;
  std::int64_t newest_term_ = 0;
  int attempts_ = 0;  // since the newest term or the last response
  std::int64_t pause_ns_;
};

}  // namespace lockstep
