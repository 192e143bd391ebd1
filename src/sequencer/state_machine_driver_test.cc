#include "sequencer/state_machine_driver.h"

#include <gtest/gtest.h>

#include <array>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/time_units.h"
#include "lockstep_sbe/BatchEnd.h"
#include "sequencer/sequencer_for_test.h"

namespace lockstep {
namespace {

// Writes one small event for each entry, before BatchEnd, and another one while loading.
class OneEventMachine final : public StateMachine {
 public:
  explicit OneEventMachine(EventSink& sink) : sink_(sink) {}

  [[nodiscard]] Status LoadSnapshot(SnapshotReader& /*reader*/) override {
    WriteEvent(std::byte{'L'});
    return Status::Ok();
  }
  void Apply(std::int64_t /*position*/, std::int64_t /*timestamp_ns*/,
             std::span<const std::byte> /*entry*/) override {
    WriteEvent(std::byte{'A'});
    ++digest_;
    if (on_apply) {
      on_apply();
    }
  }
  void WriteImage() override { WriteEvent(std::byte{'I'}); }
  void OnLeadership(std::int64_t /*term*/, std::int32_t /*leader*/) override {}
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& /*writer*/) const override { return true; }
  [[nodiscard]] std::uint64_t Digest() const override { return digest_; }
  [[nodiscard]] std::int64_t NextDeadlineNs() const override {
    return static_cast<std::int64_t>(digest_) * 10;
  }
  [[nodiscard]] RulesInForce Rules() const override { return rules; }

  RulesInForce rules;
  std::function<void()> on_apply;

 private:
  void WriteEvent(std::byte mark) {
    std::byte* event = sink_.Claim(kMessageHeaderBytes + 1);
    std::memset(event, 0, kMessageHeaderBytes);
    event[kMessageHeaderBytes] = mark;
    sink_.Commit(kMessageHeaderBytes + 1);
  }

  EventSink& sink_;
  std::uint64_t digest_ = 0;
};

class NoReader final : public SnapshotReader {
 public:
  [[nodiscard]] Status Read(std::span<std::byte> /*bytes*/) override { return Status::Ok(); }
};

TEST(StateMachineDriverTest, ApplyingTimeCountsWorkButNotWaitsForACore) {
  SimulatedClock clock(5'000);
  EventRing ring(65'536, 1'000'000'000, [] {});
  OneEventMachine inner(ring);
  StateMachineDriver driver(inner, ring, clock);
  inner.on_apply = [&clock] { clock.AdvanceNs(3'000); };
  driver.Apply(100, 1, {});
  clock.AdvanceNs(kNsPerSecond);
  driver.Apply(200, 2, {});
  EXPECT_EQ(driver.ApplyingNs(), 6'000);

  // A day passes, of which this thread has run for less than the test's duration.
  inner.on_apply = [&clock] { clock.AdvanceNs(86'400 * kNsPerSecond); };
  driver.Apply(300, 3, {});
  EXPECT_LT(driver.ApplyingNs(), 3'600 * kNsPerSecond);
}

TEST(StateMachineDriverTest, EachEntryEndsWithBatchEndAndIsPublishedAtomically) {
  SimulatedClock clock(5'000);
  EventRing ring(65'536, 1'000'000'000, [] {});
  EventRing::Reader& reader = ring.Attach();
  OneEventMachine inner(ring);
  StateMachineDriver driver(inner, ring, clock);

  const auto read_all = [&] {
    std::vector<std::vector<std::byte>> events;
    reader.Poll(
        [&](std::span<const std::byte> event) { events.emplace_back(event.begin(), event.end()); },
        100);
    return events;
  };
  NoReader nothing;
  ASSERT_TRUE(driver.LoadSnapshot(nothing).ok());
  EXPECT_EQ(read_all().size(), 1U);

  std::array<std::byte, 256> buffer{};
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(4, 99, 12);
  ASSERT_TRUE(builder.Add(CommandBytes("abc")));
  ASSERT_TRUE(builder.Add(CommandBytes("def")));
  const auto entry = builder.Finish();

  driver.Apply(640, 4'000, entry);
  auto events = read_all();
  ASSERT_EQ(events.size(), 2U);
  EXPECT_EQ(events[0].back(), std::byte{'A'});
  auto end = Decode<sbe::BatchEnd>(events[1]);
  EXPECT_EQ(ReadMessageHeader(events[1]).template_id, sbe::BatchEnd::sbeTemplateId());
  EXPECT_EQ(end.position(), 640);
  EXPECT_EQ(end.timestampNs(), 4'000);
  EXPECT_EQ(end.matchedNs(), 5'000);
  EXPECT_EQ(end.bootId(), 99U);
  EXPECT_EQ(end.batchSequence(), 12U);
  EXPECT_EQ(end.commandCount(), 2U);
  EXPECT_EQ(end.originNode(), 4);
  EXPECT_EQ(end.replaying(), 1);
  EXPECT_EQ(driver.applied_position(), 640);
  EXPECT_EQ(driver.digest(), 1U);
  EXPECT_EQ(driver.next_deadline_ns(), 10);
  EXPECT_EQ(driver.commands_applied(), 2U);

  driver.OnLeadership(1, 0);
  driver.Apply(740, 4'100, entry);
  events = read_all();
  ASSERT_EQ(events.size(), 2U);
  EXPECT_EQ(Decode<sbe::BatchEnd>(events[1]).replaying(), 0);
  EXPECT_EQ(driver.entries_applied(), 2U);
}

// The marks of OneEventMachine's events, with 'E' for each BatchEnd.
std::string ReadMarks(EventRing::Reader& reader) {
  std::string marks;
  reader.Poll(
      [&](std::span<const std::byte> event) {
        const bool is_end = ReadMessageHeader(event).template_id == sbe::BatchEnd::sbeTemplateId();
        marks += is_end ? 'E' : static_cast<char>(event.back());
      },
      100);
  return marks;
}

TEST(StateMachineDriverTest, AppliesEntriesSilentlyIfNoReaderNeedsTheirEvents) {
  constexpr std::int64_t kStartedNs = 5'000;
  SimulatedClock clock(kStartedNs);
  EventRing ring(65'536, 1'000'000'000, [] {});
  EventRing::Reader& reader = ring.Attach();
  std::array<std::byte, 256> buffer{};
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(4, 99, 12);
  ASSERT_TRUE(builder.Add(CommandBytes("abc")));
  const auto entry = builder.Finish();
  {
    OneEventMachine inner(ring);
    StateMachineDriver driver(inner, ring, clock);
    driver.SetSilentUpTo(250);
    EXPECT_TRUE(driver.is_silent());
    driver.Apply(100, 1'000, entry);
    driver.Apply(200, 1'100, entry);
    EXPECT_EQ(ReadMarks(reader), "");
    EXPECT_TRUE(driver.is_silent());
    EXPECT_EQ(driver.applied_position(), 200);
    EXPECT_EQ(driver.commands_applied(), 2U);
    driver.Apply(300, 1'200, entry);
    EXPECT_EQ(ReadMarks(reader), "IAE");
    EXPECT_FALSE(driver.is_silent());
    driver.Apply(400, 1'300, entry);
    EXPECT_EQ(ReadMarks(reader), "AE");
  }
  {
    OneEventMachine inner(ring);
    StateMachineDriver driver(inner, ring, clock);
    driver.SetSilentUpTo(1'000);
    driver.Apply(100, 1'000, entry);
    driver.Apply(200, kStartedNs, entry);  // appended by this process
    EXPECT_EQ(ReadMarks(reader), "IAE");
    driver.Apply(300, 1'000, entry);  // the clock steps back
    EXPECT_EQ(ReadMarks(reader), "AE");
  }
  OneEventMachine inner(ring);
  StateMachineDriver driver(inner, ring, clock);
  driver.SetSilentUpTo(1'000);
  driver.EndSilence();  // before any entry was silent
  driver.Apply(100, 1'000, entry);
  EXPECT_EQ(ReadMarks(reader), "AE");
}

TEST(StateMachineDriverDeathTest, ExitsOnUnknownRules) {
  SimulatedClock clock(5'000);
  EventRing ring(65'536, 1'000'000'000, [] {});
  OneEventMachine inner(ring);
  StateMachineDriver driver(inner, ring, clock);
  inner.rules = {.number = 3, .is_known = true};
  driver.Apply(640, 4'000, {});
  EXPECT_EQ(driver.rules(), 3U);
  inner.rules = {.number = 4, .is_known = false};
  EXPECT_EXIT(driver.Apply(700, 4'000, {}), ::testing::ExitedWithCode(4),
              "the entry at position 700 activates rules 4, which this program does not know");
}

}  // namespace
}  // namespace lockstep
