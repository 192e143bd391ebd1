#include "sequencer/aeron/ingress_gate.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

class IngressGateTest : public ::testing::Test {
 protected:
  template <class Command>
  static std::array<std::byte, 200> Empty() {
    std::array<std::byte, 200> command{};
    Encode<Command>(command.data(), command.size());
    return command;
  }
  template <class Command>
  static std::vector<std::byte> EntryWith() {
    return EntryOf(Empty<Command>());
  }
  template <class Command>
  static std::vector<std::byte> FixEntryWith() {
    std::array<std::byte, limits::kMaxCommandBytes> step{};
    return EntryOf(
        EncodeSessionStep({.kind = StepKind::EXECUTE, .payload = Empty<Command>()}, step));
  }
  static std::vector<std::byte> EntryOf(std::span<const std::byte> command) {
    std::vector<std::byte> entry(512);
    EntryBuilder builder(entry.data(), entry.size());
    builder.Begin(1, 1, 7);
    EXPECT_TRUE(builder.Add(command));
    entry.resize(builder.Finish().size());
    return entry;
  }
  static std::int64_t At(std::int64_t second) { return second * kNsPerSecond; }
  bool AdmitsOrderAt(std::int64_t second) {
    return gate_.Admits(EntryWith<sbe::NewOrder>(), At(second));
  }
  void SetUp() override {
    gate_.OnStandbyAsked(At(100), true);
    ASSERT_TRUE(AdmitsOrderAt(100));
  }

  IngressGate gate_;
};

TEST_F(IngressGateTest, ClosesAtTheDeadlineUntilItIsExtended) {
  gate_.SetDeadline(At(102));
  EXPECT_TRUE(AdmitsOrderAt(101));
  EXPECT_FALSE(AdmitsOrderAt(102));
  gate_.SetDeadline(At(103));
  EXPECT_TRUE(AdmitsOrderAt(102));
}

TEST_F(IngressGateTest, ADeadStandbyDelaysNoOrderOfAMarketThatTradesOn) {
  for (const std::int64_t second : {101, 103, 200, 900}) {
    EXPECT_TRUE(AdmitsOrderAt(second));
  }
}

TEST_F(IngressGateTest, ALiveStandbyDelaysNoOrderOfAQuietMarket) {
  gate_.OnStandbyAsked(At(199), true);
  EXPECT_TRUE(AdmitsOrderAt(200));
}

TEST_F(IngressGateTest, TheFirstOrderAfterACutWaitsForANewAttempt) {
  EXPECT_TRUE(gate_.Admits(EntryWith<sbe::Tick>(), At(150)));
  EXPECT_FALSE(AdmitsOrderAt(200));
  gate_.OnStandbyAsked(At(199), false);
  EXPECT_FALSE(AdmitsOrderAt(200));
  gate_.OnStandbyAsked(At(200), false);
  EXPECT_TRUE(AdmitsOrderAt(200));
}

TEST_F(IngressGateTest, FixOrdersAndWithdrawalsWaitToo) {
  EXPECT_TRUE(gate_.Admits(FixEntryWith<sbe::CancelOrder>(), At(200)));
  EXPECT_FALSE(gate_.Admits(FixEntryWith<sbe::NewOrder>(), At(200)));
  EXPECT_FALSE(gate_.Admits(EntryWith<sbe::RequestWithdrawal>(), At(200)));
  EXPECT_FALSE(gate_.Admits(EntryWith<sbe::AdvanceWithdrawal>(), At(200)));
  EXPECT_FALSE(gate_.Admits(EntryWith<sbe::Withdraw>(), At(200)));
}

TEST_F(IngressGateTest, AnOutageDelaysOneOrderForALimitedTime) {
  EXPECT_FALSE(AdmitsOrderAt(200));
  EXPECT_TRUE(AdmitsOrderAt(201));
  EXPECT_TRUE(AdmitsOrderAt(300));
}

TEST_F(IngressGateTest, OnlyAFencedLeaderReportsItsLastBatch) {
  gate_.OnAppended(EntryWith<sbe::Tick>());
  gate_.OnDutyCycle(true, 3);
  gate_.Fence();
  EXPECT_FALSE(gate_.last_batch().has_value());  // the sequencer may be in an append
  EXPECT_FALSE(AdmitsOrderAt(100));
  gate_.OnDutyCycle(true, 3);
  EXPECT_EQ(gate_.last_batch().value().sequence, 7U);
  gate_.OnDutyCycle(false, 4);
  EXPECT_FALSE(gate_.last_batch().has_value());
  gate_.OnDutyCycle(true, 5);
  EXPECT_EQ(gate_.last_batch().value().sequence, 0U);
}

}  // namespace
}  // namespace lockstep
