#include "sequencer/aeron/lost_entries.h"

#include <gtest/gtest.h>

#include <string_view>

namespace lockstep {
namespace {

constexpr std::string_view kAhead =
    "consensus module: io.aeron.cluster.client.ClusterEvent: WARN - followerLogAwait - "
    "joinPosition=11138688 less than logPosition=11138784";
constexpr std::string_view kBehind =
    "consensus module: io.aeron.cluster.client.ClusterEvent: WARN - followerLogAwait - "
    "joinPosition=4065952 greater than logPosition=4065504";
constexpr std::string_view kTimeout =
    "consensus module: io.aeron.exceptions.TimeoutException: WARN - failed to join live log";

TEST(LostEntriesTest, DetectedWhenTheLeadersLogRepeatedlyEndsBeforeThem) {
  LostEntries lost;
  for (int i = 1; i < LostEntries::kTimes; ++i) {
    EXPECT_FALSE(lost.OnFailedElection(kAhead));
    EXPECT_FALSE(lost.OnFailedElection(kTimeout)) << "a time-out proves nothing";
  }
  EXPECT_TRUE(lost.OnFailedElection(kAhead));
}

TEST(LostEntriesTest, DetectedWhenTheRecordingRepeatedlyEndsBeforeThem) {
  constexpr std::string_view kGap =
      "consensus module: io.aeron.archive.client.ArchiveException: ERROR - cannot extend recording "
      "0 "
      "image.joinPosition=1089312 != rec.stopPosition=373408";
  LostEntries lost;
  for (int i = 1; i < LostEntries::kTimes; ++i) {
    EXPECT_FALSE(lost.OnFailedElection(kGap));
  }
  EXPECT_TRUE(lost.OnFailedElection(kGap));
}

TEST(LostEntriesTest, ANodeThatIsBehindHasNone) {
  LostEntries lost;
  for (int i = 0; i < 2 * LostEntries::kTimes; ++i) {
    EXPECT_FALSE(lost.OnFailedElection(kBehind));
  }
}

TEST(LostEntriesTest, AFinishedElectionResetsTheCount) {
  LostEntries lost;
  for (int i = 0; i < 2 * LostEntries::kTimes; ++i) {
    EXPECT_FALSE(lost.OnFailedElection(kAhead));
    lost.OnElectionOver();
  }
}

TEST(LostEntriesTest, TheServiceReportsEntriesThatItMissed) {
  EXPECT_TRUE(IsMissedEntriesReport(
      "service: io.aeron.cluster.client.ClusterException: ERROR - Cluster log must be contiguous "
      "for joining image: expectedPosition=416 joinPosition=512"));
  EXPECT_FALSE(IsMissedEntriesReport(kBehind));
  EXPECT_FALSE(IsMissedEntriesReport(kTimeout));
}

}  // namespace
}  // namespace lockstep
