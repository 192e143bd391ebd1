#include "base/leadership.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>

namespace lockstep {
namespace {

TEST(Leadership, StandaloneNodeIsAlwaysLeader) {
  Leadership standalone;
  Leadership::MakeSole(standalone, 7);
  EXPECT_EQ(standalone.ingress_epoch(), 1U);
  EXPECT_EQ(standalone.leader(), 7);
  EXPECT_TRUE(standalone.HoldsLease(INT64_MAX - 1));
  EXPECT_EQ(standalone.LastBefore(1), Leadership::kNoIngressEpoch);
  EXPECT_EQ(standalone.LastClosed(), Leadership::kNoIngressEpoch);
}

TEST(Leadership, EpochNumbersAreNeverReused) {
  Leadership leadership;
  EXPECT_EQ(leadership.ingress_epoch(), Leadership::kNoIngressEpoch);
  EXPECT_EQ(leadership.Open(3), 1U);
  leadership.Close();
  leadership.Close();
  EXPECT_EQ(leadership.ingress_epoch(), Leadership::kNoIngressEpoch);
  EXPECT_EQ(leadership.Open(3), 2U);
  EXPECT_EQ(leadership.ingress_epoch(), 2U);
}

TEST(Leadership, NewTermEndsEpochsOfEarlierTerms) {
  Leadership leadership;
  leadership.Open(3);
  leadership.Close();
  leadership.Open(3);
  leadership.Close();
  leadership.Open(5);
  EXPECT_EQ(leadership.LastBefore(3), Leadership::kNoIngressEpoch);
  EXPECT_EQ(leadership.LastBefore(4), 2U);
  EXPECT_EQ(leadership.LastBefore(5), 2U) << "the open epoch belongs to term 5";
  leadership.Close();
  EXPECT_EQ(leadership.LastBefore(5), 2U) << "term 5 may begin late in the log";
  EXPECT_EQ(leadership.LastBefore(6), 3U);
}

TEST(Leadership, LastClosedExcludesTheOpenEpoch) {
  Leadership leadership;
  EXPECT_EQ(leadership.LastClosed(), Leadership::kNoIngressEpoch);
  leadership.Open(1);
  EXPECT_EQ(leadership.LastClosed(), Leadership::kNoIngressEpoch);
  leadership.Close();
  EXPECT_EQ(leadership.LastClosed(), 1U);
  leadership.Open(1);
  EXPECT_EQ(leadership.LastClosed(), 1U);
}

TEST(Leadership, LeaseRunsFromBeforeTheEntryWasLogged) {
  Leadership leadership;
  leadership.Open(1);
  EXPECT_FALSE(leadership.HoldsLease(0));
  leadership.ExpectLease(5, 1'000);
  leadership.OnOwnBatchApplied(4);
  EXPECT_FALSE(leadership.HoldsLease(0));
  leadership.OnOwnBatchApplied(5);
  EXPECT_TRUE(leadership.HoldsLease(999));
  EXPECT_FALSE(leadership.HoldsLease(1'000));
  leadership.ExpectLease(9, 2'000);
  EXPECT_FALSE(leadership.HoldsLease(1'500));
  leadership.OnOwnBatchApplied(10);
  EXPECT_TRUE(leadership.HoldsLease(1'500));
}

TEST(Leadership, LeaseEndsWithItsEpoch) {
  Leadership leadership;
  leadership.Open(1);
  leadership.ExpectLease(1, 1'000);
  leadership.OnOwnBatchApplied(1);
  leadership.Close();
  EXPECT_FALSE(leadership.HoldsLease(0));
  leadership.Open(2);
  EXPECT_FALSE(leadership.HoldsLease(0)) << "an earlier epoch's lease must not carry over";
}

TEST(Leadership, NotifiesListenersOnlyAfterRealChanges) {
  Leadership leadership;
  int changes = 0;
  std::uint64_t epoch_seen = 0;
  std::int32_t leader_seen = Leadership::kNoLeader;
  auto owner = std::make_shared<int>();
  leadership.Listen(owner, [&] {
    ++changes;
    epoch_seen = leadership.ingress_epoch();
    leader_seen = leadership.leader();
  });
  leadership.SetLeader(2);
  EXPECT_EQ(changes, 1);
  EXPECT_EQ(leader_seen, 2);
  leadership.SetLeader(2);
  leadership.Close();
  EXPECT_EQ(changes, 1);
  leadership.Open(9);
  EXPECT_EQ(changes, 2);
  EXPECT_EQ(epoch_seen, 1U);
  leadership.ExpectLease(1, 100);
  leadership.OnOwnBatchApplied(1);
  EXPECT_EQ(changes, 2);
  leadership.Close();
  EXPECT_EQ(changes, 3);
  EXPECT_EQ(epoch_seen, Leadership::kNoIngressEpoch);
  owner.reset();
  leadership.Open(10);
  EXPECT_EQ(changes, 3) << "the listener's owner is gone";
}

}  // namespace
}  // namespace lockstep
