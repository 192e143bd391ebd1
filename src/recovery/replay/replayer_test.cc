#include "recovery/replay/replayer.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <vector>

#include "recovery/replay/written_log_for_test.h"
#include "sequencer/skip/skipped_entries.h"

namespace lockstep {
namespace {

class ReplayerTest : public WrittenLogTest {
 protected:
  void SetUp() override {
    WrittenLogTest::SetUp();
    first_ = Write("create_account target=1");
    second_ = Write("create_account target=2");
    third_ = Write("create_account target=3");
    ASSERT_NE(second_.digest, third_.digest);
  }

  Written first_{};
  Written second_{};
  Written third_{};
  ReplayedEngine copy_;
  Replayer& replayer_ = copy_.replayer;
};

TEST_F(ReplayerTest, StopsAtAPositionAndContinuesToTheEnd) {
  ASSERT_TRUE(replayer_.Replay(Journal(), {.position = third_.position - 1}).ok());
  EXPECT_EQ(replayer_.moment().position, second_.position);
  EXPECT_EQ(copy_.engine.Digest(), second_.digest);
  EXPECT_EQ(replayer_.source_end(), INT64_MAX);

  ASSERT_TRUE(replayer_.Replay(Journal()).ok());
  EXPECT_EQ(copy_.engine.Digest(), third_.digest);
  EXPECT_EQ(replayer_.entries(), 3);
  EXPECT_LT(replayer_.source_end(), INT64_MAX);
}

TEST_F(ReplayerTest, StopsAtATimeInEitherSource) {
  const LogMoment until{.time_ns = Chunk(0, second_).header().last_time_ns};
  ASSERT_TRUE(replayer_.Replay(Journal(), until).ok());
  EXPECT_EQ(copy_.engine.Digest(), second_.digest);

  ReplayedEngine other;
  ASSERT_TRUE(other.replayer.Replay(ChunkSource(Chunk(0, third_)), until).ok());
  EXPECT_EQ(other.engine.Digest(), second_.digest);
  EXPECT_EQ(other.replayer.source_end(), INT64_MAX);
}

TEST_F(ReplayerTest, AppliesEachEntryOfOverlappingChunksOnce) {
  ASSERT_TRUE(replayer_.Replay(ChunkSource(Chunk(0, second_))).ok());
  ASSERT_TRUE(replayer_.Replay(ChunkSource(Chunk(first_.position, third_))).ok());
  EXPECT_EQ(replayer_.entries(), 3);
  EXPECT_EQ(replayer_.equal_digests().count, 2);
  EXPECT_EQ(replayer_.equal_digests().last_position, third_.position);
}

TEST_F(ReplayerTest, LeavesOutTheSkippedEntriesOfTheDirectoryAndOfTheCaller) {
  SkippedEntries skipped;
  skipped.Add(second_.position, SkippedEntries::kAnyTime);
  skipped.Add(first_.position, 1);  // another entry, which a lost tail had at this position
  ASSERT_TRUE(skipped.Write(data()).ok());
  ASSERT_TRUE(replayer_.Replay(StoredLog::Open(data(), third_.position).value()).ok());
  EXPECT_EQ(copy_.engine.Digest(), first_.digest);
}

TEST_F(ReplayerTest, ADifferingDigestIsAnError) {
  ++second_.digest;
  const Status replayed = replayer_.Replay(ChunkSource(Chunk(0, second_)));
  EXPECT_EQ(replayed.code(), StatusCode::kCorruption);
  EXPECT_THAT(replayed.message(), testing::HasSubstr("DIFFERS"));
}

TEST_F(ReplayerTest, AJudgeGetsEveryComparisonInstead) {
  std::vector<std::uint64_t> differences;
  const auto judge = [&](std::uint64_t own, std::uint64_t recorded) {
    differences.push_back(recorded - own);
  };
  ++second_.digest;
  EXPECT_TRUE(replayer_.Replay(ChunkSource(Chunk(0, second_)), {}, judge).ok());
  EXPECT_TRUE(replayer_.Replay(ChunkSource(Chunk(0, third_)), {}, judge).ok());
  EXPECT_THAT(differences, testing::ElementsAre(1U, 0U));
  EXPECT_EQ(replayer_.equal_digests().count, 1);
}

TEST_F(ReplayerTest, UnknownRulesAreNotMistakenForDivergence) {
  const Written activation = Write("activate_rules rules=8 known_by_all=8");
  EngineLimits older = kSmallEngine;
  older.newest_rules = 7;
  DiscardingSink sink;
  MatchingEngine engine(older, sink);
  const Status replayed = Replayer(engine).Replay(ChunkSource(Chunk(0, activation)));
  EXPECT_EQ(replayed.code(), StatusCode::kUnimplemented);
  EXPECT_THAT(replayed.message(), testing::HasSubstr("rules 8"));
}

TEST_F(ReplayerTest, AMissingLogOrSnapshotIsReported) {
  EXPECT_EQ(StoredLog::Open(directory_.Path("none")).error().code(), StatusCode::kNotFound);
  EXPECT_FALSE(replayer_.LoadSnapshot(data(), first_.position).ok());
  EXPECT_EQ(replayer_.LoadNewestSnapshot(data(), {}).value().position, 0);
}

}  // namespace
}  // namespace lockstep
