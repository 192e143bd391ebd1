#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>

#include "lockstep_sbe/ActivateRules.h"
#include "sequencer/journal/journal_for_test.h"

namespace lockstep {
namespace {

// Its state is the rules number and the number of entries.
class RulesStateMachine final : public StateMachine {
 public:
  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override {
    return reader.Read(std::as_writable_bytes(std::span(&state_, 1)));
  }
  void Apply(std::int64_t /*position*/, std::int64_t /*timestamp_ns*/,
             std::span<const std::byte> entry) override {
    const auto command = EntryReader(entry).Next();
    if (ReadMessageHeader(command).template_id == sbe::ActivateRules::sbeTemplateId()) {
      state_.rules = Decode<sbe::ActivateRules>(command).rules();
    }
    ++state_.entries;
  }
  void OnLeadership(std::int64_t /*term*/, std::int32_t /*leader*/) override {}
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override {
    return writer.Write(std::as_bytes(std::span(&state_, 1)));
  }
  [[nodiscard]] std::uint64_t Digest() const override { return state_.entries; }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override { return INT64_MAX; }
  [[nodiscard]] RulesInForce Rules() const override { return {.number = state_.rules}; }

 private:
  struct State {
    std::uint32_t rules = 0;
    std::uint32_t entries = 0;
  };
  State state_;
};

class RulesActivationTest : public JournalTest {
 protected:
  static constexpr std::size_t kVersionAt = 8;  // in a segment
  std::byte VersionOfFirstSegment() { return ReadWholeFile(SegmentPath(0))[kVersionAt]; }
  JournalOptions WithRules(std::uint32_t rules) {
    JournalOptions options = Options();
    options.rules = rules;
    return options;
  }
};

TEST_F(RulesActivationTest, LeavesASnapshotWithTheOldRulesAndClosesTheLogToOlderPrograms) {
  std::int64_t before = 0;
  {
    RulesStateMachine state;
    JournalSequencer journal(WithRules(0));
    ASSERT_TRUE(journal.Recover(state).ok());
    AppendAndApply(journal, state, 1, 20);
    before = journal.applied_position();
  }
  EXPECT_EQ(VersionOfFirstSegment(), std::byte{1});
  {
    RulesStateMachine state;
    JournalSequencer journal(WithRules(2));
    ASSERT_TRUE(journal.Recover(state).ok());
    EXPECT_EQ(state.Rules().number, 2U);
    EXPECT_EQ(journal.snapshot_position(), before);
    AppendAndApply(journal, state, 21, 30);
  }
  EXPECT_EQ(VersionOfFirstSegment(), std::byte{2});
  RulesStateMachine state;
  JournalSequencer journal(WithRules(2));
  ASSERT_TRUE(journal.Recover(state).ok());
  // The log has already activated these rules, so nothing is added.
  EXPECT_EQ(journal.recovery().replayed_entries, 11U);
  EXPECT_EQ(state.Digest(), 31U);
  EXPECT_EQ(state.Rules().number, 2U);
  EXPECT_EQ(Warnings(), "");
}

TEST_F(RulesActivationTest, ANewExchangeStartsWithTheNewestRules) {
  RulesStateMachine state;
  JournalSequencer journal(WithRules(1));
  ASSERT_TRUE(journal.Recover(state).ok());
  EXPECT_EQ(state.Rules().number, 1U);
  EXPECT_TRUE(std::filesystem::is_empty(SnapshotDirectory()));
}

}  // namespace
}  // namespace lockstep
