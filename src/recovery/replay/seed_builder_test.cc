#include "recovery/replay/seed_builder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "recovery/replay/initial_rules.h"
#include "recovery/replay/loss_file.h"
#include "recovery/replay/lost_tail.h"
#include "recovery/replay/written_log_for_test.h"
#include "sequencer/aeron/recording/log_base.h"

namespace lockstep {
namespace {

using testing::HasSubstr;

constexpr const char* kOfferWithdrawals =
    "set_custody_terms asset=1 network=N daily_limit=1_000 daily_count=9 approval_above=500 "
    "second_approval_above=500 withdraw_enabled=1";
constexpr const char* kWithdraw =
    "request_withdrawal asset=1 network=N account=1 address=home amount=100";
constexpr const char* kClaim = "advance_withdrawal id=1 claimed actor=7";
constexpr const char* kAskForAddress = "assign_deposit_address account=1 network=N";
constexpr const char* kResumeSession = "session_step open account=1 number=2 payload=FIRM";

class SeedBuilderTest : public WrittenLogTest {
 protected:
  void SetUp() override {
    WrittenLogTest::SetUp();
    Write("activate_rules rules=8 known_by_all=8");
    Write("create_asset asset=1 name=USDT scale=2");
    Write("create_account target=1");
    funded_ = Write("deposit target=1 asset=1 amount=1_000 source=1 number=1");
    Write("session_step open account=1 number=1 payload=FIRM");
    with_session_ = Write("session_step close_all");
    Write(kOfferWithdrawals);
    Write("list_withdrawal_address network=N target=1 address=home");
    Write("add_deposit_address network=N address=unused");
    last_ = Write(kWithdraw);
  }

  Result<BuiltSeed> RollBack(const Written& to) {
    auto seed =
        SeedForRollback(data(), to.position, TimelineCause::kRestore, kSmallEngine, seed_.path());
    EXPECT_EQ(restored_.replayer.LoadSnapshot(seed_.path(), to.position).ok(), seed.has_value());
    return seed;
  }

  Written funded_{};
  Written with_session_{};
  Written last_{};
  const TemporaryDirectory seed_;
  ReplayedEngine restored_;
};

TEST_F(SeedBuilderTest, ACompleteLogContinuesUnchanged) {
  journal_.reset();
  const auto manifest = SeedFromJournal(data(), kSmallEngine, seed_.path());
  ASSERT_TRUE(manifest) << manifest.error().message();
  EXPECT_EQ(ReadLogBase(seed_.path()).value(), last_.position);
  EXPECT_EQ(ReadFirstRules(seed_.path()), kNewestRules);
  ASSERT_TRUE(restored_.replayer.LoadNewestSnapshot(seed_.path(), {}));
  EXPECT_EQ(restored_.engine.Digest(), last_.digest);
  EXPECT_THAT(restored_.Execute(kClaim), HasSubstr("claimed"));
  EXPECT_THAT(restored_.Execute(kWithdraw), HasSubstr(" id=2 "));
  EXPECT_THAT(restored_.Execute(kAskForAddress), HasSubstr("address=unused"));
  EXPECT_THAT(restored_.Execute(kResumeSession), HasSubstr("opened"));
}

TEST_F(SeedBuilderTest, ARollbackRepeatsNoPaymentIdOrAddress) {
  const auto seed = RollBack(last_);
  ASSERT_TRUE(seed) << seed.error().message();
  EXPECT_TRUE(CheckBackupFiles(seed_.path(), seed->manifest).ok());
  EXPECT_EQ(seed->summary.digest, last_.digest);
  EXPECT_THAT(Describe(seed->summary),
              HasSubstr("withdrawal 1 of account 1: 1.00000000 USDT, APPROVED"));
  for (const char* command :
       {kClaim, "advance_withdrawal id=1 canceled account=1", kWithdraw, kAskForAddress}) {
    EXPECT_THAT(restored_.Execute(command), testing::StartsWith("reject")) << command;
  }
  restored_.Execute(kOfferWithdrawals);
  EXPECT_THAT(restored_.Execute(kWithdraw),
              HasSubstr(" id=" + std::to_string(seed->summary.time_ns / 1'000 + 1)));
}

TEST_F(SeedBuilderTest, ARollbackResetsSessionsEvenWithoutCustody) {
  EXPECT_TRUE(RollBack(with_session_).value().summary.is_guarded());
  EXPECT_THAT(restored_.Execute(kResumeSession), HasSubstr("session_needs_reset"));
}

TEST_F(SeedBuilderTest, AStateWithNothingToGuardStillFitsItsLog) {
  EXPECT_FALSE(RollBack(funded_).value().summary.is_guarded());
  ASSERT_TRUE(restored_.replayer.Replay(Journal()).ok());
  EXPECT_EQ(restored_.engine.Digest(), last_.digest);
  EXPECT_EQ(restored_.replayer.entries(), 6);
}

TEST_F(SeedBuilderTest, ASeedAsksForATimelineOnlyIfItsRulesHaveThem) {
  ASSERT_TRUE(RollBack(last_));
  EXPECT_EQ(ReadLossNote(seed_.path()).value().cause, TimelineCause::kNone);
  const Written newer = Write("activate_rules rules=9 known_by_all=9");
  const TemporaryDirectory later;
  ASSERT_TRUE(SeedForRollback(data(), newer.position, TimelineCause::kRecovery, kSmallEngine,
                              later.path()));
  const LossNote loss = ReadLossNote(later.path()).value();
  EXPECT_EQ(loss.cause, TimelineCause::kRecovery);
  EXPECT_EQ(loss.position, newer.position);
}

TEST_F(SeedBuilderTest, ARollbackActivatesNoNewerRules) {
  ASSERT_TRUE(WriteFirstRules(data(), 7).ok());
  ASSERT_TRUE(RollBack(last_));
  EXPECT_EQ(ReadFirstRules(seed_.path()), 7U);
}

TEST_F(SeedBuilderTest, EverySourceGivesTheSameGuardedStateAndARepeatKeepsIt) {
  ASSERT_TRUE(RollBack(last_));
  const TemporaryDirectory history;
  const TemporaryDirectory other;
  SeedBuilder builder(kSmallEngine);
  ASSERT_TRUE(builder.Open(history.path()).ok());
  ASSERT_TRUE(Replayer(builder.state()).Replay(ChunkSource(Chunk(0, last_))).ok());
  ASSERT_TRUE(builder.Finish(last_.position, TimelineCause::kRestore, "chunks", other.path()));
  for (int repeat = 0; repeat < 2; ++repeat) {
    const auto before =
        EndLogAtSnapshot(other.path(), last_.position, LogTail::kMayBeLost, kSmallEngine);
    EXPECT_EQ(before.value().digest, restored_.engine.Digest());
  }
}

TEST_F(SeedBuilderTest, HistoryFromAfterTheSeedIsRefused) {
  const TemporaryDirectory later;
  ASSERT_TRUE(
      SeedForRollback(data(), last_.position, TimelineCause::kRestore, kSmallEngine, later.path()));
  EXPECT_FALSE(RollBack(funded_));
}

}  // namespace
}  // namespace lockstep
