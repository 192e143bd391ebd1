// Which log the second site confirms, and when a held response leaves.
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "gateway/held_responses.h"
#include "gateway/offsite_position.h"
#include "gateway/offsite_rule.h"

namespace lockstep {
namespace {

// In this log, an entry's time equals its position. The part before 10 is purged.
OffsiteRule RuleOverOwnLog() {
  return OffsiteRule([](const CopyEnd& end) {
    return end.position < 10 ? std::nullopt : std::optional(end.time_ns == end.position);
  });
}

TEST(OffsiteRule, TheLongerCopyCounts) {
  OffsiteRule rule = RuleOverOwnLog();
  rule.OnReport(OffsiteCopy::kStandby, {5, 5});
  EXPECT_EQ(rule.Confirmed(100).position, 0);
  rule.OnReport(OffsiteCopy::kStore, {20, 20});
  EXPECT_EQ(rule.Confirmed(100).position, 20);
  rule.OnReport(OffsiteCopy::kStandby, {30, 30});
  EXPECT_EQ(rule.Confirmed(100).position, 30);
}

TEST(OffsiteRule, ACopyThatIsAheadCountsOnceTheNodeHasItsEntry) {
  OffsiteRule rule = RuleOverOwnLog();
  rule.OnReport(OffsiteCopy::kStandby, {30, 30});
  EXPECT_EQ(rule.Confirmed(29).position, 0);
  EXPECT_EQ(rule.Confirmed(30).position, 30);
}

TEST(OffsiteRule, AfterARollbackNeitherCopyCountsUntilTheForkIsGone) {
  OffsiteRule rule = RuleOverOwnLog();
  rule.OnReport(OffsiteCopy::kStandby, {30, 29});
  rule.OnReport(OffsiteCopy::kStore, {20, 20});
  EXPECT_EQ(rule.Confirmed(20).position, 0);
  rule.OnReport(OffsiteCopy::kStandby, {});  // its digest differs now
  EXPECT_EQ(rule.Confirmed(100).position, 0);
  EXPECT_TRUE(rule.HasFork());
  rule.OnReport(OffsiteCopy::kStandby, {90, 90});
  EXPECT_EQ(rule.Confirmed(100).position, 90);
}

class HeldResponsesTest : public testing::Test {
 protected:
  HeldResponsesTest() {
    offsite_.Require([this] { return applied_; }, [] {});
  }
  void HoldAt(std::int64_t position) {
    applied_ = position;
    held_.Hold([this](bool is_covered) { results_.push_back(is_covered); });
  }
  void RunTimer() { std::exchange(timer_, nullptr)(); }

  SimulatedClock clock_{0};
  std::int64_t applied_ = 0;
  OffsitePosition offsite_;
  std::function<void()> timer_;
  HeldResponses held_{&offsite_, clock_, [this](auto /*delay*/, std::function<void()> work) {
                        timer_ = std::move(work);
                      }};
  std::vector<bool> results_;
};

TEST_F(HeldResponsesTest, EachWaitsForItsOwnPositionOrTimesOut) {
  HoldAt(10);
  HoldAt(20);
  EXPECT_EQ(offsite_.wanted(), 20);
  offsite_.Confirm(19);
  RunTimer();
  EXPECT_EQ(results_, std::vector{true});
  clock_.AdvanceNs(HeldResponses::kTimeoutNs);
  RunTimer();
  EXPECT_EQ(results_, (std::vector{true, false}));
  EXPECT_EQ(offsite_.timeouts(), 1U);
  EXPECT_FALSE(timer_);
}

TEST_F(HeldResponsesTest, OneTooManyFailsAtOnceAndAWaiverReleasesTheOthers) {
  for (std::size_t i = 0; i <= HeldResponses::kMaxHeld; ++i) {
    HoldAt(10);
  }
  EXPECT_EQ(std::exchange(results_, {}), std::vector{false});
  offsite_.SetWaived(true);
  RunTimer();
  EXPECT_EQ(results_, std::vector<bool>(HeldResponses::kMaxHeld, true));
}

}  // namespace
}  // namespace lockstep
