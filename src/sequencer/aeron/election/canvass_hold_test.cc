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

TEST(CanvassHoldTest, FormerLeaderAsksAtOnce) {
  CanvassHold hold;
  hold.OnTurn(kLeads, 1);
  EXPECT_FALSE(hold.must_ask());
  hold.OnTurn(kBegins, 2);
  hold.OnTurn(kCanvasses, 3);
  EXPECT_TRUE(hold.must_ask());
  hold.Release(4);
  hold.OnTurn(kCanvasses, 5);
  EXPECT_FALSE(hold.must_ask()) << "it may try";
}

TEST(CanvassHoldTest, FollowerAsksWhenNobodyAnswers) {
  CanvassHold hold;
  hold.OnTurn(kFollows, 1);
  hold.OnTurn(kCanvasses, 2);
  hold.OnTurn(kCanvasses, 1 + CanvassHold::kPatienceNs);
  EXPECT_FALSE(hold.must_ask());
  hold.OnTurn(kCanvasses, 2 + CanvassHold::kPatienceNs);
  EXPECT_TRUE(hold.must_ask());
  hold.Release(10 * CanvassHold::kPatienceNs);
  hold.OnTurn(kCanvasses, 11 * CanvassHold::kPatienceNs - 1);
  EXPECT_FALSE(hold.must_ask());
  hold.OnTurn(kCanvasses, 11 * CanvassHold::kPatienceNs);
  EXPECT_TRUE(hold.must_ask()) << "it has not been heard";
}

TEST(CanvassHoldTest, AnElectionThatGoesOnIsLeftAlone) {
  CanvassHold hold;
  hold.OnTurn(kFollows, 1);
  hold.OnTurn(kCanvasses, 2);
  hold.OnTurn(kBallots, 3);
  hold.OnTurn(kCanvasses, 2 + CanvassHold::kPatienceNs);
  EXPECT_FALSE(hold.must_ask());
}

}  // namespace
}  // namespace lockstep
