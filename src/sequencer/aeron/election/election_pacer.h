// Bounds every wait of a leader, and adapts election time-outs to the network and the machines.
//
// - A leader steps down if no majority follows it, or if its entries are not committed. It then
//   stays silent so that another member can win, because its own log may be failing to replicate.
//   The silence must outlast the others' election: with the longest log, it would veto them all.
// - A leader whose own disk lags behind a majority resigns after 1.8 heartbeat time-outs. It has
//   committed nothing for longer than its lease, so the followers elect at once.
// - The time-outs grow with the round trip between the members. They double while elections fail or
//   terms are short, and halve again while a term lasts. SlownessMemory keeps them high for longer.
// - A leader whose process has exited holds no lease, so the election starts early. A heartbeat
//   must still be half an interval overdue, so that a wrong report cannot end a healthy term.
// - A follower whose whole log is committed sends fewer heartbeats, because they would be half of
//   an idle leader's wake-ups. A leader waits that much longer for its followers.
// - A leader whose commits are far apart sends fewer heartbeats too, and its followers wait that
//   much longer. Each side judges by the gap between the last two commits. While packets get lost,
//   the leader sends as many heartbeats as usual.
//
// Threads: the sequencer thread.
// Times are monotonic, and advance only while the node is listening (listening_clock.h).
#pragma once

#include <cstdint>
#include <optional>

#include "sequencer/aeron/election/slowness_memory.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

class ElectionPacer {
 public:
  // A new leader usually needs a tenth of this time to gain a majority of followers.
  static constexpr std::int64_t kLeaderPatienceNs = 1'500'000'000;
  // How long a leader stays silent after it steps down; longer if no majority ever followed it.
  static constexpr std::int64_t kYieldNs = 700'000'000;
  // A term that lasts this long is a success.
  static constexpr std::int64_t kStableNs = 1'000'000'000;
  static constexpr std::int64_t kMaxBackoff = 8;
  // The network counts as lossy for this long after a member has asked for a lost packet.
  static constexpr std::int64_t kLossyNs = 10'000'000'000;

  explicit ElectionPacer(const AeronTimeouts& timeouts) : timeouts_(timeouts) {}

  // Members that start together first replay their logs, and some need longer than others. So each
  // step of the first election may take as long as the startup canvass.
  void ExpectSlowStart() { is_slow_start_ = true; }
  void SetRoundTrip(std::int64_t round_trip_ns) { round_trip_ns_ = round_trip_ns; }

  // Call this when another member's process has exited.
  void OnExit(std::int32_t member, std::int64_t now_ns);

  // Sets the timing, `gives_up` and `exited_leader` for the consensus module's next duty cycle.
  void Prepare(AeronTurn& turn, std::int64_t now_ns);
  // Call this after each duty cycle.
  void OnDutyCycle(const AeronBlock& block, std::int64_t now_ns);
  // How often this leader sends heartbeats, or the longest interval that this follower expects.
  [[nodiscard]] std::int64_t LeaderIntervalNs() const;
  // Whether the module must skip this duty cycle.
  [[nodiscard]] bool Yields(std::int64_t now_ns) const {
    return last_.election == kAeronElectionCanvass && now_ns < yields_until_ns_;
  }

 private:
  static constexpr std::int64_t kNotWaiting = -1;

  [[nodiscard]] std::int64_t HeartbeatTimeoutNs() const;
  [[nodiscard]] std::int64_t SyncTimeoutNs() const;
  [[nodiscard]] std::int64_t StepTimeoutNs() const;
  void Yield(std::int64_t now_ns);
  void SetHeartbeats(AeronTurn& turn) const;
  void MeasureCommitGap(const AeronBlock& block, std::int64_t now_ns);
  void WatchSlowness(const AeronBlock& block, std::int64_t now_ns);
  void WatchLoss(const AeronBlock& block, std::int64_t now_ns);
  void WatchLeader(const AeronBlock& block, std::int64_t now_ns);
  void AdjustBackoff(const AeronBlock& block, std::int64_t now_ns);

  const AeronTimeouts timeouts_;
  SlownessMemory slowness_{timeouts_.heartbeat_timeout_ns};
  AeronBlock last_;
  bool is_slow_start_ = false;
  std::int64_t round_trip_ns_ = 0;
  std::optional<std::int64_t> committed_ns_;   // the last commit of this term
  std::int64_t commit_gap_ns_ = 0;             // 0 until the term's second commit
  std::int64_t waits_since_ns_ = kNotWaiting;  // as a leader
  std::optional<std::int64_t> lossy_until_ns_;
  std::int64_t yields_until_ns_ = 0;
  bool has_won_in_vain_ = false;  // since the last complete election
  std::int64_t exited_leader_ = -1;
  std::int64_t exited_ns_ = 0;
  std::int64_t failures_ = 0;
  std::int64_t backoff_ = 1;
  std::int64_t term_began_ns_ = 0;
  std::int64_t relaxed_ns_ = 0;  // when the term began, or a failure was last forgotten
};

}  // namespace lockstep
