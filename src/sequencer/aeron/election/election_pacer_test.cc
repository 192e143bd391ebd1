#include "sequencer/aeron/election/election_pacer.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr AeronBlock kWinnerWaits{.role = kAeronLeaderRole,
                                  .election = kAeronElectionLeaderLogReplication};

class ElectionPacerTest : public testing::Test {
 protected:
  AeronTurn CycleAfter(std::int64_t pause_ns, const AeronBlock& block) {
    now_ns_ += pause_ns;
    pacer_.OnDutyCycle(block, now_ns_);
    AeronTurn next;
    pacer_.Prepare(next, now_ns_);
    return next;
  }
  AeronTurn FailBallot() {
    CycleAfter(kNsPerMs, {.election = kAeronElectionCandidateBallot});
    return CycleAfter(kNsPerMs, {.election = kAeronElectionCanvass});
  }
  // Lets a leader wait until it gives up. Returns how long it then stays silent.
  std::int64_t YieldAfter(const AeronBlock& waits) {
    while (CycleAfter(kNsPerMs, waits).gives_up == 0) {
    }
    const std::int64_t gave_up_ns = now_ns_;
    do {
      CycleAfter(kNsPerMs, {.election = kAeronElectionCanvass});
    } while (pacer_.Yields(now_ns_));
    return now_ns_ - gave_up_ns;
  }
  static AeronBlock Leading(std::int64_t committed, std::int64_t recorded) {
    return {.role = kAeronLeaderRole,
            .election = kAeronElectionClosed,
            .commit_position = committed,
            .log_position = recorded};
  }

  ElectionPacer pacer_{AeronTimeouts{.election_timeout_ns = 40 * kNsPerMs}};
  std::int64_t now_ns_ = kNsPerSecond;
};

TEST_F(ElectionPacerTest, AWinnerWithoutFollowersStepsDownAndYields) {
  CycleAfter(0, kWinnerWaits);
  EXPECT_EQ(CycleAfter(ElectionPacer::kLeaderPatienceNs - 1, kWinnerWaits).gives_up, 0);
  EXPECT_EQ(CycleAfter(1, kWinnerWaits).gives_up, 1);
  EXPECT_EQ(CycleAfter(0, {.election = kAeronElectionCanvass}).gives_up, 0);
  EXPECT_TRUE(pacer_.Yields(now_ns_));
}

TEST_F(ElectionPacerTest, AWinnerYieldsForLongerThanTheOthersNeedAtTheirLongestTimeouts) {
  AeronTurn others;
  for (int ballot = 0; ballot < 5; ++ballot) {
    others = FailBallot();
  }
  const std::int64_t last_of_three_ns =
      2 * ElectionPacer::kMaxBackoff * AeronTimeouts{}.nomination_step_ns;
  const std::int64_t first_ns = YieldAfter(kWinnerWaits);
  EXPECT_GT(first_ns, others.step_timeout_ns + last_of_three_ns + others.election_timeout_ns);
  EXPECT_EQ(YieldAfter(kWinnerWaits), 2 * first_ns);
  EXPECT_EQ(YieldAfter(kWinnerWaits), 2 * first_ns) << "the others may need this member's vote";
  EXPECT_EQ(YieldAfter(Leading(100, 200)), ElectionPacer::kYieldNs);
  EXPECT_EQ(YieldAfter(kWinnerWaits), first_ns);
}

TEST_F(ElectionPacerTest, ALeaderStepsDownOnlyIfNothingIsCommitted) {
  CycleAfter(0, Leading(100, 100));
  EXPECT_EQ(CycleAfter(10 * kNsPerSecond, Leading(100, 100)).gives_up, 0) << "the leader is idle";
  for (std::int64_t committed = 100; committed < 110; ++committed) {
    EXPECT_EQ(CycleAfter(kNsPerSecond, Leading(committed, 900)).gives_up, 0)
        << "the leader is slow";
  }
  EXPECT_EQ(CycleAfter(ElectionPacer::kLeaderPatienceNs, Leading(109, 1'000)).gives_up, 1);
}

TEST_F(ElectionPacerTest, ALeaderOutlastsASlowSyncButNotAHangingDisk) {
  AeronBlock syncs = Leading(100, 100);
  syncs.is_outrun = 1;
  CycleAfter(0, syncs);
  EXPECT_EQ(CycleAfter(269 * kNsPerMs, syncs).gives_up, 0);
  syncs.commit_position = syncs.log_position = 200;
  CycleAfter(0, syncs);
  EXPECT_EQ(CycleAfter(269 * kNsPerMs, syncs).gives_up, 0);
  EXPECT_EQ(CycleAfter(kNsPerMs, syncs).gives_up, 1);
}

TEST_F(ElectionPacerTest, OnlyTheLeadersExitShortensTheTimeout) {
  const AeronBlock follows{.election = kAeronElectionClosed, .leader = 2};
  CycleAfter(0, follows);
  pacer_.OnExit(1, now_ns_);
  EXPECT_EQ(CycleAfter(0, follows).heartbeat_timeout_ns, 150 * kNsPerMs);
  pacer_.OnExit(2, now_ns_);
  EXPECT_EQ(CycleAfter(0, follows).heartbeat_timeout_ns, 22'500'000);
  EXPECT_EQ(CycleAfter(30 * kNsPerMs, {.election = kAeronElectionCanvass}).exited_leader, 2);
  EXPECT_EQ(CycleAfter(kNsPerMs, follows).heartbeat_timeout_ns, 150 * kNsPerMs) << "a new term";
}

TEST_F(ElectionPacerTest, OnlyTheCurrentLeadersResignationCountsAsAnExit) {
  AeronBlock follows{.election = kAeronElectionClosed, .term = 5, .leader = 2};
  CycleAfter(0, follows);
  follows.resigned_term = 4;
  CycleAfter(0, follows);
  EXPECT_EQ(CycleAfter(0, follows).exited_leader, -1);
  follows.resigned_term = 5;
  CycleAfter(0, follows);
  EXPECT_EQ(CycleAfter(0, follows).exited_leader, 2);
  EXPECT_EQ(CycleAfter(0, follows).heartbeat_timeout_ns, 0);
}

TEST_F(ElectionPacerTest, ForgetsTheExitOfALeaderThatKeepsSendingHeartbeats) {
  const AeronBlock follows{.election = kAeronElectionClosed, .leader = 2};
  CycleAfter(0, follows);
  pacer_.OnExit(2, now_ns_);
  const AeronTurn later = CycleAfter(150 * kNsPerMs, follows);
  EXPECT_EQ(later.exited_leader, -1);
  EXPECT_EQ(later.heartbeat_timeout_ns, 150 * kNsPerMs);
}

TEST_F(ElectionPacerTest, TimeoutsGrowWhileElectionsFailAndShrinkAgain) {
  for (const std::int64_t expected_ms : {40, 80, 160, 320, 320}) {
    EXPECT_EQ(FailBallot().election_timeout_ns, expected_ms * kNsPerMs);
  }
  const AeronBlock follows{.election = kAeronElectionClosed};
  CycleAfter(0, follows);
  for (const std::int64_t expected_ms : {600, 300, 150, 150}) {
    EXPECT_EQ(CycleAfter(ElectionPacer::kStableNs, follows).heartbeat_timeout_ns,
              expected_ms * kNsPerMs);
  }
}

TEST_F(ElectionPacerTest, RemembersLateHeartbeatsForAMinute) {
  const AeronBlock follows{.election = kAeronElectionClosed};
  const auto timeout_after_gap = [&](std::int64_t gap_ms) {
    CycleAfter(0, {.election = kAeronElectionClosed, .heartbeat_age_ns = gap_ms * kNsPerMs});
    return CycleAfter(0, follows).heartbeat_timeout_ns / kNsPerMs;
  };
  EXPECT_EQ(timeout_after_gap(60), 150);
  EXPECT_EQ(timeout_after_gap(95), 240);
  EXPECT_EQ(timeout_after_gap(230), 300);
  CycleAfter(SlownessMemory::kMemoryNs - 1, follows);
  EXPECT_EQ(timeout_after_gap(15), 300);
  EXPECT_EQ(CycleAfter(1, follows).heartbeat_timeout_ns, 150 * kNsPerMs);
}

TEST_F(ElectionPacerTest, RemembersLeadersThatFellSilentButDidNotExit) {
  const AeronBlock follows{.election = kAeronElectionClosed, .leader = 2};
  CycleAfter(0, follows);
  for (const std::int64_t expected_ms : {150, 300, 600, 1'200, 1'200}) {
    CycleAfter(15 * kNsPerSecond,
               {.election = kAeronElectionCanvass, .heartbeat_age_ns = kNsPerSecond});
    EXPECT_EQ(CycleAfter(0, follows).heartbeat_timeout_ns, expected_ms * kNsPerMs);
  }
  EXPECT_EQ(CycleAfter(SlownessMemory::kMemoryNs, follows).heartbeat_timeout_ns, 600 * kNsPerMs);
  pacer_.OnExit(2, now_ns_);
  EXPECT_EQ(CycleAfter(kNsPerSecond, follows).heartbeat_timeout_ns, 300 * kNsPerMs);
}

TEST_F(ElectionPacerTest, OnlyAFollowerWithNothingToCommitSendsFewerHeartbeats) {
  AeronBlock follows{.election = kAeronElectionClosed, .commit_position = 64, .log_position = 96};
  const AeronTurn usual = CycleAfter(0, follows);
  EXPECT_EQ(usual.heartbeat_interval_ns, 15 * kNsPerMs);
  follows.commit_position = follows.log_position;
  const AeronTurn quiet = CycleAfter(0, follows);
  EXPECT_EQ(quiet.heartbeat_interval_ns, 50 * kNsPerMs);
  EXPECT_EQ(quiet.heartbeat_timeout_ns, usual.heartbeat_timeout_ns);

  const AeronTurn leader = CycleAfter(0, Leading(96, 96));
  EXPECT_EQ(leader.heartbeat_interval_ns, usual.heartbeat_interval_ns);
  EXPECT_EQ(leader.heartbeat_timeout_ns - quiet.heartbeat_interval_ns,
            usual.heartbeat_timeout_ns - usual.heartbeat_interval_ns)
      << "a follower may stall for as long as a leader";
  EXPECT_EQ(CycleAfter(0, {.election = kAeronElectionCanvass}).heartbeat_interval_ns,
            usual.heartbeat_interval_ns);
}

TEST_F(ElectionPacerTest, ALeaderSendsFewerHeartbeatsWhileItsCommitsAreFarApart) {
  CycleAfter(0, Leading(32, 32));
  EXPECT_EQ(CycleAfter(29 * kNsPerMs, Leading(64, 64)).heartbeat_interval_ns, 15 * kNsPerMs);
  EXPECT_EQ(CycleAfter(50 * kNsPerMs, Leading(96, 96)).heartbeat_interval_ns, 60 * kNsPerMs);
  EXPECT_EQ(CycleAfter(kNsPerMs, Leading(128, 128)).heartbeat_interval_ns, 15 * kNsPerMs);
  CycleAfter(50 * kNsPerMs, Leading(160, 160));
  EXPECT_EQ(CycleAfter(0, kWinnerWaits).heartbeat_interval_ns, 15 * kNsPerMs);
}

TEST_F(ElectionPacerTest, AnIdleLeaderSendsTheUsualHeartbeatsWhilePacketsGetLost) {
  CycleAfter(0, Leading(32, 32));
  AeronBlock leads = Leading(64, 64);
  EXPECT_EQ(CycleAfter(50 * kNsPerMs, leads).heartbeat_interval_ns, 60 * kNsPerMs);
  leads.naks = 1;
  EXPECT_EQ(CycleAfter(kNsPerMs, leads).heartbeat_interval_ns, 15 * kNsPerMs);
  EXPECT_EQ(CycleAfter(ElectionPacer::kLossyNs - 1, leads).heartbeat_interval_ns, 15 * kNsPerMs);
  EXPECT_EQ(CycleAfter(1, leads).heartbeat_interval_ns, 60 * kNsPerMs);
}

TEST(IdleHeartbeatsTest, TwoFitIntoTheUsualTimeout) {
  const AeronTimeouts timeouts{.heartbeat_interval_ns = 50 * kNsPerMs};
  ElectionPacer pacer(timeouts);
  for (const std::int64_t tick : {1, 2}) {
    pacer.OnDutyCycle(
        {.role = kAeronLeaderRole, .election = kAeronElectionClosed, .commit_position = tick * 32},
        tick * kNsPerSecond);
  }
  EXPECT_EQ(pacer.LeaderIntervalNs(), 60 * kNsPerMs);
}

TEST_F(ElectionPacerTest, AFollowerWaitsLongerWheneverItsLeaderMayBeIdle) {
  AeronBlock follows{.election = kAeronElectionClosed, .leader = 1};
  const auto timeout_after_commit = [&](std::int64_t gap_ms) {
    follows.commit_position += 32;
    return CycleAfter(gap_ms * kNsPerMs, follows).heartbeat_timeout_ns;
  };
  timeout_after_commit(0);
  EXPECT_EQ(timeout_after_commit(14), 150 * kNsPerMs);
  EXPECT_EQ(timeout_after_commit(15), 195 * kNsPerMs);
  pacer_.OnExit(1, now_ns_);
  EXPECT_EQ(timeout_after_commit(50), 67'500'000) << "a long interval and half a usual one";
  EXPECT_EQ(timeout_after_commit(1), 22'500'000);
}

TEST_F(ElectionPacerTest, ABallotOutlastsTheRoundTrip) {
  pacer_.SetRoundTrip(2 * kNsPerMs);
  EXPECT_EQ(CycleAfter(0, {.election = kAeronElectionCanvass}).election_timeout_ns, 40 * kNsPerMs);
  pacer_.SetRoundTrip(80 * kNsPerMs);
  const AeronTurn turn = CycleAfter(0, {.election = kAeronElectionCanvass});
  EXPECT_EQ(turn.election_timeout_ns, 100 * kNsPerMs);
  EXPECT_EQ(turn.heartbeat_timeout_ns, 150 * kNsPerMs) << "heartbeats need no round trip";
}

}  // namespace
}  // namespace lockstep
