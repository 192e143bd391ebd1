#include "engine/perpetual/pricing/mark_price.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>

#include "base/limits.h"
#include "engine/perpetual/pricing/funding_rate.h"

namespace lockstep {
namespace {

constexpr std::int64_t kIndex = 1'000'000;
constexpr std::array<std::int64_t, 1> kNoBasis = {0};
constexpr UpcomingFunding kNoFunding = {.last_rate = 0, .left_s = 0, .interval_s = 28'800};

std::int64_t Mark(const BookTop& book, const UpcomingFunding& funding = kNoFunding) {
  return MarkPrice(kIndex, funding, kNoBasis, book);
}

TEST(MarkPrice, IsTheMedianOfThreePrices) {
  // The index plus funding is 1'000'100. The book's prices are above, below or around it.
  const UpcomingFunding half = {.last_rate = 20'000, .left_s = 14'400, .interval_s = 28'800};
  EXPECT_EQ(Mark({.bid = 1'000'200, .ask = 1'000'300, .last_trade = 1'000'250}, half), 1'000'100);
  EXPECT_EQ(Mark({.bid = 999'000, .ask = 999'500, .last_trade = 999'200}, half), kIndex);
  EXPECT_EQ(Mark({.bid = 1'000'020, .ask = 1'000'060, .last_trade = 9'999'999}, half), 1'000'060);
}

TEST(MarkPrice, TheFundingBasisIsTruncatedTowardZero) {
  const BookTop far = {.bid = 1, .ask = 1, .last_trade = 1};
  const UpcomingFunding owed = {.last_rate = -199, .left_s = 28'800, .interval_s = 28'800};
  EXPECT_EQ(Mark(far, owed), kIndex - 1);
  const UpcomingFunding almost = {.last_rate = -199, .left_s = 14'400, .interval_s = 28'800};
  EXPECT_EQ(Mark(far, almost), kIndex);
}

TEST(MarkPrice, EachSampleIsClampedToFivePercent) {
  const BookTop high = {.bid = 2'000'000, .ask = 2'000'000, .last_trade = 2'000'000};
  const UpcomingFunding max_funding = {
      .last_rate = kMaxFundingRate, .left_s = 28'800, .interval_s = 28'800};
  // The other two are 1'100'000 and 2'000'000.
  EXPECT_EQ(MarkPrice(kIndex, max_funding, std::array<std::int64_t, 2>{900'000, 0}, high),
            1'100'000);
  const BookTop low = {.bid = 1, .ask = 1, .last_trade = 1};
  EXPECT_EQ(MarkPrice(kIndex, max_funding, std::array<std::int64_t, 2>{900'000, 0}, low),
            1'025'000);
  EXPECT_EQ(MarkPrice(kIndex, kNoFunding, std::array<std::int64_t, 3>{-900'000, -900'000, 1}, low),
            966'667);
}

TEST(MarkPrice, AnEmptySideIsTheLastTradeAndNoTradeIsTheIndex) {
  const auto filled = [](const BookTop& book) {
    const BookTop all = book.FilledFrom(kIndex);
    return std::array{all.bid, all.ask, all.last_trade};
  };
  EXPECT_EQ(filled({}), (std::array{kIndex, kIndex, kIndex}));
  EXPECT_EQ(filled({.bid = 5, .ask = 0, .last_trade = 0}),
            (std::array{std::int64_t{5}, kIndex, kIndex}));
  EXPECT_EQ(filled({.bid = 5, .ask = 0, .last_trade = 7}), (std::array<std::int64_t, 3>{5, 7, 7}));
  EXPECT_EQ(filled({.bid = 0, .ask = 9, .last_trade = 7}), (std::array<std::int64_t, 3>{7, 9, 7}));
  EXPECT_EQ(Mark({}), kIndex);
  EXPECT_EQ(BasisOf(kIndex, {}), 0);
  EXPECT_EQ(BasisOf(kIndex, {.bid = 0, .ask = 0, .last_trade = 1'000'010}), 10);
  EXPECT_EQ(BasisOf(kIndex, {.bid = 999'980, .ask = 0, .last_trade = 999'990}), -15);
}

TEST(MarkPrice, TheSamplesAreTheNewestThirty) {
  BasisSamples samples{};
  EXPECT_EQ(std::ranges::count(samples.values(), 0), 30);
  for (std::int64_t basis = 1; basis <= 65; ++basis) {
    samples.Add(basis);
  }
  EXPECT_EQ(std::ranges::min(samples.values()), 36);
  EXPECT_EQ(std::ranges::max(samples.values()), 65);
}

TEST(MarkPrice, HandlesMaxPrices) {
  constexpr std::int64_t kMax = limits::kMaxAmount;
  const BookTop book = {.bid = kMax, .ask = kMax, .last_trade = kMax};
  const UpcomingFunding max_funding = {
      .last_rate = kMaxFundingRate, .left_s = 86'400, .interval_s = 86'400};
  EXPECT_EQ(BasisOf(kMax, book), 0);
  EXPECT_EQ(BasisOf(1, book), kMax - 1);
  std::array<std::int64_t, BasisSamples::kCount> basis{};
  basis.fill(kMax);
  // The other two prices are 5 % and 10 % above it.
  EXPECT_EQ(MarkPrice(kMax, max_funding, basis, book), kMax);
  EXPECT_EQ(MarkPrice(1, max_funding, basis, book), 1);
}

}  // namespace
}  // namespace lockstep
