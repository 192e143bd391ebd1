#include "engine/perpetual/pricing/funding_rate.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
#include <utility>

#include "base/limits.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMidnight = 20'000 * kNsPerDay;
constexpr FundingSpec kSpec = {.hours = 8, .interest = 10'000, .cap = 300'000, .max_leverage = 125};

FundingSpec Every(std::int64_t hours) {
  FundingSpec spec = kSpec;
  spec.hours = hours;
  return spec;
}

FundingPeriod PeriodFrom(std::int64_t now_ns, const FundingSpec& spec = kSpec) {
  FundingPeriod period{};
  period.Open(spec, now_ns);
  return period;
}

void AddSamples(FundingPeriod& period, std::int64_t count, std::int64_t premium) {
  for (; count > 0; --count) {
    period.AddSample(premium);
  }
}

// ---- impact price ----

// The impact price for 200 USDT, with a price scale of 2 and a quantity scale of 3.
std::int64_t Impact(std::initializer_list<std::pair<std::int64_t, std::int64_t>> levels) {
  ImpactPrice impact(1, 2, 3);
  for (const auto& [ticks, lots] : levels) {
    if (impact.Add(ticks, lots)) {
      break;
    }
  }
  return impact.price();
}

TEST(ImpactPrice, IsTheAverageForTheNotional) {
  EXPECT_EQ(Impact({}), 0);
  // 1.999 at 100.00 are 199.90.
  EXPECT_EQ(Impact({{10'000, 1'999}}), 0);
  EXPECT_EQ(Impact({{10'000, 2'000}}), 10'000'000'000);
  EXPECT_EQ(Impact({{10'000, 900'000}, {20'000, 1}}), 10'000'000'000);
  // 1 at 100 and 0.5 at 200: 200 / 1.5.
  EXPECT_EQ(Impact({{10'000, 1'000}, {20'000, 500}}), 13'333'333'333);
  EXPECT_EQ(Impact({{10'000, 1'000}, {20'000, 499}, {30'000, 1'000}}), 13'336'296'954);
}

TEST(ImpactPrice, HandlesMaxPricesAndQuantities) {
  ImpactPrice coarse(1'000, 0, 8);
  EXPECT_TRUE(coarse.Add(limits::kMaxAmount / 100'000'000, limits::kMaxAmount));
  EXPECT_EQ(coarse.price(), limits::kMaxAmount / 100'000'000 * 100'000'000);
  ImpactPrice fine(1'000, 8, 0);
  EXPECT_FALSE(fine.Add(1, 19'999'999'999'999));
  EXPECT_TRUE(fine.Add(limits::kMaxAmount, limits::kMaxAmount));
  EXPECT_EQ(fine.price(), 1);
}

// ---- premium and rate ----

TEST(FundingRate, ThePremiumIsTheDistanceOfTheBookFromTheIndex) {
  EXPECT_EQ(PremiumOf(1'000, 999, 1'001), 0);
  EXPECT_EQ(PremiumOf(1'000, 1'010, 1'011), 1'000'000);
  EXPECT_EQ(PremiumOf(1'000, 980, 990), -1'000'000);
  EXPECT_EQ(PremiumOf(3, 4, 5), 33'333'333);
  EXPECT_EQ(PremiumOf(3, 1, 2), -33'333'333);
  // A side that is too thin contributes nothing.
  EXPECT_EQ(PremiumOf(1'000, 0, 0), 0);
  EXPECT_EQ(PremiumOf(1'000, 0, 990), -1'000'000);
  EXPECT_EQ(PremiumOf(1'000, 1'010, 0), 1'000'000);
  EXPECT_EQ(PremiumOf(1, limits::kMaxAmount, 0), kMaxPremium);
  EXPECT_EQ(PremiumOf(limits::kMaxAmount, 0, 1), -kWholeRate + 1);
}

TEST(FundingRate, PullsTowardTheInterestAndKeepsTheCap) {
  const auto rate = [](std::int64_t sum, std::int64_t count, std::int64_t hours = 8) {
    return FundingRateOf(sum, count, kSpec, hours);
  };
  EXPECT_EQ(rate(0, 5), 10'000);
  EXPECT_EQ(rate(-40'000, 1), 10'000);
  EXPECT_EQ(rate(-40'001, 1), 9'999);
  EXPECT_EQ(rate(60'001, 1), 10'001);
  EXPECT_EQ(rate(-900'000, 1), -300'000);
  // The mean is truncated toward zero, and then the rate.
  EXPECT_EQ(rate(-299'999, 3), -49'999);
  EXPECT_EQ(rate(0, 1, 1), 1'250);
  EXPECT_EQ(rate(-100'001, 1, 1), -6'250);
}

TEST(FundingRate, ValidatesTheSpec) {
  EXPECT_TRUE(kSpec.IsValid());
  for (const std::int64_t hours : {1, 2, 3, 4, 6, 8, 12, 24}) {
    EXPECT_TRUE(Every(hours).IsValid());
  }
  for (const std::int64_t hours : {-8, 0, 5, 7, 48}) {
    EXPECT_FALSE(Every(hours).IsValid());
  }
  const auto with = [](auto change) {
    FundingSpec spec = kSpec;
    change(spec);
    return spec.IsValid();
  };
  EXPECT_FALSE(with([](FundingSpec& spec) { spec.cap = -1; }));
  EXPECT_FALSE(with([](FundingSpec& spec) { spec.cap = kMaxFundingRate + 1; }));
  EXPECT_FALSE(with([](FundingSpec& spec) { spec.interest = spec.cap + 1; }));
  EXPECT_FALSE(with([](FundingSpec& spec) { spec.max_leverage = 0; }));
}

// ---- the period ----

TEST(FundingPeriod, EndsEveryEightHours) {
  FundingPeriod period = PeriodFrom(kMidnight + 3 * kNsPerHour);
  EXPECT_EQ(period.ends_ns(), kMidnight + 8 * kNsPerHour);
  EXPECT_FALSE(period.IsDue(kMidnight + 8 * kNsPerHour - 1));
  EXPECT_TRUE(period.IsDue(kMidnight + 8 * kNsPerHour));
  // Exactly at a due time, the next one counts.
  EXPECT_EQ(PeriodFrom(kMidnight).ends_ns(), kMidnight + 8 * kNsPerHour);
  period.End(kMidnight + 8 * kNsPerHour);
  EXPECT_EQ(period.ends_ns(), kMidnight + 16 * kNsPerHour);
}

TEST(FundingPeriod, NeedsHalfOfTheSamples) {
  FundingPeriod period = PeriodFrom(kMidnight);
  AddSamples(period, 2'879, 100'000);
  FundingPeriod other = period;
  EXPECT_EQ(other.End(kMidnight + 8 * kNsPerHour), 0);
  period.AddSample(100'000);
  EXPECT_EQ(period.End(kMidnight + 8 * kNsPerHour), 50'000);
  EXPECT_EQ(period.last_rate(), 50'000);
  // The next period begins without samples.
  EXPECT_EQ(period.End(kMidnight + 16 * kNsPerHour), 0);
}

TEST(FundingPeriod, EstimatesFromTheSamplesSoFar) {
  FundingPeriod period = PeriodFrom(kMidnight + 3 * kNsPerHour);
  EXPECT_EQ(period.EstimatedRate(kMidnight + 3 * kNsPerHour), 0);
  period.AddSample(200'000);
  EXPECT_EQ(period.EstimatedRate(kMidnight + 3 * kNsPerHour), 150'000);
  // Half of all samples can be reached until 4 h before the end.
  EXPECT_EQ(period.EstimatedRate(kMidnight + 4 * kNsPerHour + 4 * kNsPerSecond), 150'000);
  EXPECT_EQ(period.EstimatedRate(kMidnight + 4 * kNsPerHour + 5 * kNsPerSecond), 0);
  AddSamples(period, 2'879, 200'000);
  EXPECT_EQ(period.EstimatedRate(kMidnight + 8 * kNsPerHour - 1), 150'000);
  EXPECT_EQ(period.End(kMidnight + 8 * kNsPerHour), 150'000);
}

TEST(FundingPeriod, ANewSpecAppliesFromTheNextPeriod) {
  FundingPeriod period = PeriodFrom(kMidnight);
  AddSamples(period, 5'760, 2'000'000);
  FundingSpec spec = Every(4);
  spec.cap = 1'000'000;
  period.SetNextSpec(spec);
  EXPECT_EQ(period.ends_ns(), kMidnight + 8 * kNsPerHour);
  EXPECT_EQ(period.End(kMidnight + 8 * kNsPerHour), 300'000);
  EXPECT_EQ(period.spec(), spec);
  EXPECT_EQ(period.ends_ns(), kMidnight + 12 * kNsPerHour);
  AddSamples(period, 2'880, 2'000'000);
  EXPECT_EQ(period.End(kMidnight + 12 * kNsPerHour), 975'000);
}

TEST(FundingPeriod, TheFirstOfALongerIntervalMayBeShort) {
  FundingPeriod period = PeriodFrom(kMidnight, Every(4));
  period.SetNextSpec(kSpec);
  period.End(kMidnight + 4 * kNsPerHour);
  // 4 h until 08:00: half of the rate of 8 h, and half of the samples.
  EXPECT_EQ(period.begins_ns(), kMidnight + 4 * kNsPerHour);
  EXPECT_EQ(period.ends_ns(), kMidnight + 8 * kNsPerHour);
  AddSamples(period, 1'440, 0);
  EXPECT_EQ(period.End(kMidnight + 8 * kNsPerHour), 5'000);
  EXPECT_EQ(period.ends_ns(), kMidnight + 16 * kNsPerHour);
}

TEST(FundingPeriod, AnIdleLogSkipsFundings) {
  FundingPeriod period = PeriodFrom(kMidnight);
  AddSamples(period, 4'000, 0);
  EXPECT_EQ(period.End(kMidnight + 30 * kNsPerHour), 10'000);
  EXPECT_EQ(period.begins_ns(), kMidnight + 24 * kNsPerHour);
  EXPECT_EQ(period.ends_ns(), kMidnight + 32 * kNsPerHour);
}

TEST(FundingPeriod, HandlesMaxSamples) {
  FundingPeriod period = PeriodFrom(kMidnight, Every(24));
  AddSamples(period, 17'280, kMaxPremium);
  EXPECT_EQ(period.End(kMidnight + 24 * kNsPerHour), 300'000);
}

}  // namespace
}  // namespace lockstep
