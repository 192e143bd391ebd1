#include "sequencer/aeron/election/canvass_hold.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "sequencer/aeron/jvm/aeron_natives.h"

namespace lockstep {
namespace {

constexpr std::int64_t kFollowerRole = 0;
constexpr AeronBlock kLeads{.role = kAeronLeaderRole, .election = kAeronElectionClosed};
constexpr AeronBlock kFollows{.role = kFollowerRole, .election = kAeronElectionClosed};
constexpr AeronBlock kBegins{.role = kFollowerRole, .election = kAeronElectionInit};
constexpr AeronBlock kCanvasses{.role = kFollowerRole, .election = kAeronElectionCanvass};
constexpr AeronBlock kBallots{.role = kFollowerRole, .election = kAeronElectionCandidateBallot};

TEST(CanvassHoldTest, AFormerLeaderChecksImmediately) {
  CanvassHold hold;
  hold.OnDutyCycle(kLeads, 1);
  EXPECT_FALSE(hold.must_check());
  hold.OnDutyCycle(kBegins, 2);
  hold.OnDutyCycle(kCanvasses, 3);
  EXPECT_TRUE(hold.must_check());
  hold.Release(4);
  hold.OnDutyCycle(kCanvasses, 5);
  EXPECT_FALSE(hold.must_check()) << "the hold was released";
}

TEST(CanvassHoldTest, AFollowerChecksWhenNoMemberResponds) {
  CanvassHold hold;
  hold.OnDutyCycle(kFollows, 1);
  hold.OnDutyCycle(kCanvasses, 2);
  hold.OnDutyCycle(kCanvasses, 1 + CanvassHold::kPatienceNs);
  EXPECT_FALSE(hold.must_check());
  hold.OnDutyCycle(kCanvasses, 2 + CanvassHold::kPatienceNs);
  EXPECT_TRUE(hold.must_check());
  hold.Release(10 * CanvassHold::kPatienceNs);
  hold.OnDutyCycle(kCanvasses, 11 * CanvassHold::kPatienceNs - 1);
  EXPECT_FALSE(hold.must_check());
  hold.OnDutyCycle(kCanvasses, 11 * CanvassHold::kPatienceNs);
  EXPECT_TRUE(hold.must_check()) << "there is still no response";
}

TEST(CanvassHoldTest, AnElectionThatMakesProgressIsNotHeld) {
  CanvassHold hold;
  hold.OnDutyCycle(kFollows, 1);
  hold.OnDutyCycle(kCanvasses, 2);
  hold.OnDutyCycle(kBallots, 3);
  hold.OnDutyCycle(kCanvasses, 2 + CanvassHold::kPatienceNs);
  EXPECT_FALSE(hold.must_check());
}

}  // namespace
}  // namespace lockstep
