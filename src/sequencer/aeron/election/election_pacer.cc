#include "sequencer/aeron/election/election_pacer.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace lockstep {
namespace {

// A normal election may fail once, because of a split vote or a log tail that must be truncated.
constexpr std::int64_t kFreeFailures = 1;
constexpr std::int64_t kMaxFailures =
    kFreeFailures + std::countr_zero(static_cast<std::uint64_t>(ElectionPacer::kMaxBackoff));
// To join a log, the members exchange a request, a set-up frame and a status.
constexpr std::int64_t kRoundTripsPerStep = 4;
// With the defaults, an idle leader's ticks are 50 ms apart, and so replace its heartbeats.
constexpr std::int64_t kIdleIntervalFactor = 4;
constexpr std::int64_t kQuietHeartbeatsPerTimeout = 3;

}  // namespace

std::int64_t ElectionPacer::HeartbeatTimeoutNs() const {
  return std::max(timeouts_.heartbeat_timeout_ns * backoff_, slowness_.TimeoutNs());
}

// With the defaults, this outlasts a sync of 250 ms and leaves the rest of half a second to elect.
std::int64_t ElectionPacer::SyncTimeoutNs() const {
  return std::max(timeouts_.heartbeat_timeout_ns * backoff_ * 9 / 5, slowness_.TimeoutNs());
}

std::int64_t ElectionPacer::StepTimeoutNs() const {
  // The canvass ends this long after the last heartbeat, which needs no round trip.
  const std::int64_t trips = last_.election == kAeronElectionCanvass ? 0 : kRoundTripsPerStep;
  const std::int64_t usual_ns = HeartbeatTimeoutNs() + trips * round_trip_ns_;
  return is_slow_start_ ? std::max(usual_ns, timeouts_.canvass_timeout_ns) : usual_ns;
}

void ElectionPacer::OnExit(std::int32_t member, std::int64_t now_ns) {
  slowness_.OnExit(member);
  if (last_.election == kAeronElectionClosed && member == last_.leader) {
    exited_leader_ = member;
    exited_ns_ = now_ns;
  }
}

// A follower's threshold is lower, so that it expects the long interval whenever its leader uses it.
std::int64_t ElectionPacer::LeaderIntervalNs() const {
  const std::int64_t usual_ns = timeouts_.heartbeat_interval_ns;
  const bool is_idle = last_.role == kAeronLeaderRole
                           ? commit_gap_ns_ >= 2 * usual_ns && !lossy_until_ns_
                           : commit_gap_ns_ >= usual_ns;
  // A follower that has just joined still has the usual time-out, which must outlast two intervals.
  const std::int64_t max_ns = std::max(usual_ns, timeouts_.heartbeat_timeout_ns * 2 / 5);
  return is_idle ? std::min(usual_ns * kIdleIntervalFactor, max_ns) : usual_ns;
}

void ElectionPacer::SetHeartbeats(AeronTurn& turn) const {
  turn.heartbeat_timeout_ns = HeartbeatTimeoutNs();
  turn.heartbeat_interval_ns = timeouts_.heartbeat_interval_ns;
  const std::int64_t longer_by_ns = std::max<std::int64_t>(
      timeouts_.heartbeat_timeout_ns / kQuietHeartbeatsPerTimeout - timeouts_.heartbeat_interval_ns,
      0);
  if (last_.role == kAeronLeaderRole) {
    turn.heartbeat_timeout_ns += longer_by_ns;
    turn.heartbeat_interval_ns = LeaderIntervalNs();
    return;
  }
  turn.heartbeat_timeout_ns += LeaderIntervalNs() - timeouts_.heartbeat_interval_ns;
  if (last_.election == kAeronElectionClosed && last_.commit_position == last_.log_position) {
    turn.heartbeat_interval_ns += longer_by_ns;
  }
}

void ElectionPacer::Prepare(AeronTurn& turn, std::int64_t now_ns) {
  const std::int64_t ballot_ns =
      std::max(timeouts_.election_timeout_ns, round_trip_ns_ + timeouts_.election_timeout_ns / 2);
  turn.election_timeout_ns = ballot_ns * backoff_;
  turn.step_timeout_ns = StepTimeoutNs();
  SetHeartbeats(turn);
  // By then the usual time-out has passed, or the leader has proved to be alive.
  if (now_ns - exited_ns_ >= timeouts_.heartbeat_timeout_ns) {
    exited_leader_ = -1;
  }
  turn.exited_leader = exited_leader_;
  if (exited_leader_ >= 0 && last_.election == kAeronElectionClosed &&
      last_.resigned_term == last_.term && last_.term >= 0) {
    turn.heartbeat_timeout_ns = 0;
  } else if (exited_leader_ >= 0) {
    turn.heartbeat_timeout_ns = std::min(turn.heartbeat_timeout_ns,
                                         LeaderIntervalNs() + timeouts_.heartbeat_interval_ns / 2);
  }
  const std::int64_t patience_ns = last_.is_outrun != 0
                                       ? SyncTimeoutNs()
                                       : std::max(kLeaderPatienceNs, turn.step_timeout_ns * 3 / 2);
  const bool gives_up = waits_since_ns_ != kNotWaiting && now_ns - waits_since_ns_ >= patience_ns;
  turn.gives_up = gives_up ? 1 : 0;
  if (gives_up) {
    waits_since_ns_ = kNotWaiting;
    Yield(now_ns);
  }
}

void ElectionPacer::Yield(std::int64_t now_ns) {
  if (last_.election == kAeronElectionClosed) {
    yields_until_ns_ = now_ns + kYieldNs;
    return;
  }
  // While they waited for this winner's log, the other members reached their longest time-outs.
  const std::int64_t election_ns =
      kMaxBackoff * (timeouts_.heartbeat_timeout_ns + timeouts_.nomination_step_ns +
                     timeouts_.election_timeout_ns + round_trip_ns_);
  // Members that have just started, or come late in a long list, need more time.
  const std::int64_t factor = std::exchange(has_won_in_vain_, true) ? 2 : 1;
  yields_until_ns_ = now_ns + factor * (kYieldNs + election_ns);
}

void ElectionPacer::OnDutyCycle(const AeronBlock& block, std::int64_t now_ns) {
  if (block.resigned_term != last_.resigned_term && block.resigned_term == last_.term &&
      last_.leader >= 0) {
    exited_leader_ = static_cast<std::int32_t>(last_.leader);
    exited_ns_ = now_ns;
    slowness_.OnSilence(last_.leader, now_ns);  // the next leader's disk may be as slow
  }
  WatchLeader(block, now_ns);
  WatchSlowness(block, now_ns);
  AdjustBackoff(block, now_ns);
  MeasureCommitGap(block, now_ns);
  WatchLoss(block, now_ns);
  last_ = block;
}

void ElectionPacer::MeasureCommitGap(const AeronBlock& block, std::int64_t now_ns) {
  if (block.election != kAeronElectionClosed) {
    commit_gap_ns_ = 0;
    committed_ns_.reset();
  } else if (block.commit_position != last_.commit_position) {
    commit_gap_ns_ = now_ns - committed_ns_.value_or(now_ns);
    committed_ns_ = now_ns;
  }
}

void ElectionPacer::WatchSlowness(const AeronBlock& block, std::int64_t now_ns) {
  slowness_.Forget(now_ns);
  if (last_.election != kAeronElectionClosed || exited_leader_ >= 0) {
    return;
  }
  if (block.election != kAeronElectionClosed) {
    // A leader that shuts down sends heartbeats until the end.
    if (last_.role == kAeronLeaderRole ||
        block.heartbeat_age_ns >= timeouts_.heartbeat_timeout_ns) {
      slowness_.OnSilence(last_.leader, now_ns);
    }
  } else if (block.heartbeat_age_ns < last_.heartbeat_age_ns) {
    slowness_.OnHeartbeat(last_.heartbeat_age_ns - LeaderIntervalNs(), now_ns);
  }
}

void ElectionPacer::WatchLoss(const AeronBlock& block, std::int64_t now_ns) {
  if (block.naks != last_.naks) {
    lossy_until_ns_ = now_ns + kLossyNs;
  } else if (lossy_until_ns_ && now_ns >= *lossy_until_ns_) {
    lossy_until_ns_.reset();
  }
}

void ElectionPacer::WatchLeader(const AeronBlock& block, std::int64_t now_ns) {
  const bool waits_for_commit =
      block.election == kAeronElectionClosed &&
      (block.log_position > block.commit_position || block.is_outrun != 0);
  const bool waits = block.role == kAeronLeaderRole &&
                     (waits_for_commit || block.election == kAeronElectionLeaderLogReplication ||
                      block.election == kAeronElectionLeaderReady);
  const bool has_progressed = block.election != last_.election ||
                              block.commit_position != last_.commit_position ||
                              block.is_outrun != last_.is_outrun;
  if (!waits) {
    waits_since_ns_ = kNotWaiting;
  } else if (has_progressed || waits_since_ns_ == kNotWaiting) {
    waits_since_ns_ = now_ns;
  }
}

void ElectionPacer::AdjustBackoff(const AeronBlock& block, std::int64_t now_ns) {
  const bool is_closed = block.election == kAeronElectionClosed;
  if (block.election == last_.election) {
    if (is_closed && failures_ > 0 && now_ns - relaxed_ns_ >= kStableNs) {
      --failures_;
      relaxed_ns_ = now_ns;
    }
  } else if (is_closed) {
    is_slow_start_ = false;
    has_won_in_vain_ = false;
    exited_leader_ = -1;
    term_began_ns_ = now_ns;
    relaxed_ns_ = now_ns;
  } else if (last_.election == kAeronElectionClosed) {
    failures_ += now_ns - term_began_ns_ < kStableNs ? 1 : 0;
  } else if (block.election == kAeronElectionInit ||
             (block.election == kAeronElectionCanvass &&
              last_.election == kAeronElectionCandidateBallot)) {
    ++failures_;
  }
  failures_ = std::min(failures_, kMaxFailures);
  backoff_ = std::int64_t{1} << std::max<std::int64_t>(failures_ - kFreeFailures, 0);
}

}  // namespace lockstep
