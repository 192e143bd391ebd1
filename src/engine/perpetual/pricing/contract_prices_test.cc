#include "engine/perpetual/pricing/contract_prices.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <optional>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::int64_t kMidnight = 20'000 * kNsPerDay;
constexpr std::int64_t kIndex = 6'000'000'000'000;
constexpr std::array<FeedSpec, 3> kFeeds = {{{.feed = 1, .weight = 1, .is_own_market = false},
                                             {.feed = 2, .weight = 1, .is_own_market = false},
                                             {.feed = 3, .weight = 1, .is_own_market = true}}};
constexpr FundingSpec kSpec = {.hours = 8, .interest = 10'000, .cap = 300'000, .max_leverage = 125};

// A contract whose feeds all post the same price, and whose book is `basis` above it.
class Contract {
 public:
  explicit Contract(std::int64_t now_ns) : now_ns_(now_ns) { prices.Open(kFeeds, kSpec, now_ns); }

  void PostAll(std::int64_t price) {
    ++number_;
    for (const FeedSpec& spec : kFeeds) {
      ASSERT_EQ(prices.CheckPost(spec.feed, number_, now_ns_, price), PostError::kNone);
      prices.Post(spec.feed, number_, now_ns_, now_ns_, price);
    }
  }
  // The feeds post, then a second passes. Returns any funding that is due.
  std::optional<DueFunding> Second(std::int64_t index, std::int64_t basis) {
    PostAll(index);
    return SilentSecond(index + basis);
  }
  std::optional<DueFunding> SilentSecond(std::int64_t book) {
    now_ns_ += kNsPerSecond;
    return prices.OnSecond(now_ns_, {.top = {.bid = book, .ask = book, .last_trade = book},
                                     .impact_bid = book,
                                     .impact_ask = book});
  }
  void PassUntil(std::int64_t end_ns, std::int64_t basis) {
    while (now_ns_ < end_ns) {
      ASSERT_EQ(Second(kIndex, basis), std::nullopt);
    }
  }

  ContractPrices prices{};

 private:
  std::int64_t now_ns_;
  std::uint64_t number_ = 0;
};

TEST(ContractPrices, StartWithAStaleIndexAndNoMark) {
  Contract contract(kMidnight);
  EXPECT_TRUE(contract.prices.is_stale());
  EXPECT_EQ(contract.prices.mark(), 0);
  for (int second = 1; second <= 3; ++second) {
    contract.Second(kIndex, 0);
    EXPECT_TRUE(contract.prices.is_stale());
    EXPECT_EQ(contract.prices.index(), kIndex);
    EXPECT_EQ(contract.prices.mark(), 0);
  }
  contract.Second(kIndex, 0);
  EXPECT_FALSE(contract.prices.is_stale());
  EXPECT_EQ(contract.prices.mark(), kIndex);
}

TEST(ContractPrices, TheBookGainsWeightAsSamplesArrive) {
  Contract contract(kMidnight);
  constexpr std::int64_t kBasis = 3'000'000;
  contract.PassUntil(kMidnight + 4 * kNsPerSecond, kBasis);
  EXPECT_EQ(contract.prices.mark(), kIndex + kBasis / 30);
  contract.PassUntil(kMidnight + 5 * kNsPerSecond, kBasis);
  EXPECT_EQ(contract.prices.mark(), kIndex + 2 * kBasis / 30);
  contract.PassUntil(kMidnight + 9 * kNsPerSecond, kBasis);
  EXPECT_EQ(contract.prices.mark(), kIndex + 2 * kBasis / 30);
  contract.PassUntil(kMidnight + 145 * kNsPerSecond, kBasis);
  EXPECT_EQ(contract.prices.mark(), kIndex + kBasis);
}

TEST(ContractPrices, TheMarkIsFrozenWhileTheIndexIsStale) {
  Contract contract(kMidnight);
  contract.PassUntil(kMidnight + 10 * kNsPerSecond, 0);
  // The feeds last posted at 9 s.
  for (int second = 11; second < 19; ++second) {
    contract.SilentSecond(kIndex);
  }
  EXPECT_FALSE(contract.prices.is_stale());
  contract.SilentSecond(kIndex / 2);
  EXPECT_TRUE(contract.prices.is_stale());
  EXPECT_EQ(contract.prices.mark(), kIndex);
  // The feeds return at another price. The mark follows 3 s later.
  for (int second = 1; second <= 3; ++second) {
    contract.Second(kIndex / 2, 0);
    EXPECT_EQ(contract.prices.index(), kIndex / 2);
    EXPECT_EQ(contract.prices.mark(), kIndex);
  }
  contract.Second(kIndex / 2, 0);
  EXPECT_EQ(contract.prices.mark(), kIndex / 2);
}

TEST(ContractPrices, FundingIsDueOnce) {
  Contract contract(kMidnight + 4 * kNsPerHour - 10 * kNsPerSecond);
  constexpr std::int64_t kBasis = kIndex / 1'000;  // 0.1 %
  contract.PassUntil(kMidnight + 8 * kNsPerHour - kNsPerSecond, kBasis);
  EXPECT_EQ(contract.prices.last_funding_rate(), 0);
  EXPECT_EQ(contract.prices.estimated_funding_rate(), 50'000);
  EXPECT_EQ(contract.prices.next_funding_ns(), kMidnight + 8 * kNsPerHour);
  EXPECT_EQ(contract.Second(kIndex, 0),
            (DueFunding{.rate = 50'000, .due_ns = kMidnight + 8 * kNsPerHour}));
  EXPECT_EQ(contract.prices.last_funding_rate(), 50'000);
  EXPECT_EQ(contract.prices.next_funding_ns(), kMidnight + 16 * kNsPerHour);
  // This second's sample is the first one of the new period.
  EXPECT_EQ(contract.prices.estimated_funding_rate(), 10'000);
  EXPECT_EQ(contract.Second(kIndex, 0), std::nullopt);
}

TEST(ContractPrices, FundingIsDueWhileTheIndexIsStale) {
  Contract contract(kMidnight + 8 * kNsPerHour - 5 * kNsPerSecond);
  for (int second = 1; second < 5; ++second) {
    EXPECT_EQ(contract.SilentSecond(kIndex), std::nullopt);
  }
  EXPECT_EQ(contract.SilentSecond(kIndex),
            (DueFunding{.rate = 0, .due_ns = kMidnight + 8 * kNsPerHour}));
}

TEST(ContractPrices, ASampleIsTakenEveryFiveSeconds) {
  Contract contract(kMidnight);
  contract.PassUntil(kMidnight + 5 * kNsPerSecond, 0);
  EXPECT_FALSE(contract.prices.IsSampleDue(kMidnight + 6 * kNsPerSecond));
  EXPECT_FALSE(contract.prices.IsSampleDue(kMidnight + 10 * kNsPerSecond - 1));
  EXPECT_TRUE(contract.prices.IsSampleDue(kMidnight + 10 * kNsPerSecond));
  // The due second had no log entry, so the next second reports the funding.
  EXPECT_TRUE(contract.prices.IsSampleDue(kMidnight + 13 * kNsPerSecond));
}

TEST(ContractPrices, TheMarkOfADelistingIsTheMeanOfTheIndex) {
  Contract contract(kMidnight);
  contract.PassUntil(kMidnight + 10 * kNsPerSecond, 1'000);
  contract.prices.BeginDelisting();
  contract.Second(kIndex + 10, 1'000);
  EXPECT_EQ(contract.prices.mark(), kIndex + 10);
  contract.prices.BeginDelisting();
  contract.Second(kIndex + 21, 1'000);
  EXPECT_EQ(contract.prices.mark(), kIndex + 15);
  // While the index is stale, nothing is added.
  for (int second = 0; second < 60; ++second) {
    contract.SilentSecond(kIndex * 2);
  }
  EXPECT_TRUE(contract.prices.is_stale());
  // The last price counted for 9 s.
  EXPECT_EQ(contract.prices.mark(), kIndex + (10 + 21 * 9) / 10);
}

TEST(ContractPrices, TheMeanOfADelistingIsExact) {
  Contract contract(kMidnight);
  contract.PassUntil(kMidnight + 10 * kNsPerSecond, 0);
  contract.prices.BeginDelisting();
  std::int64_t sum = 0;
  for (std::int64_t second = 1; second <= 1'800; ++second) {
    const std::int64_t index = kIndex + second * second * 7'919 % 1'000'003 - 500'000;
    sum += index - kIndex;
    contract.Second(index, 0);
    const std::int64_t down = sum < 0 && sum % second != 0 ? 1 : 0;
    ASSERT_EQ(contract.prices.mark(), kIndex + sum / second - down) << second;
  }
}

TEST(ContractPrices, AByteCopyBehavesIdentically) {
  Contract contract(kMidnight);
  contract.PassUntil(kMidnight + 100 * kNsPerSecond, 12'345);
  std::array<std::byte, sizeof(ContractPrices)> snapshot{};
  std::memcpy(snapshot.data(), &contract.prices, snapshot.size());
  Contract other(kMidnight);
  std::memcpy(&other.prices, snapshot.data(), snapshot.size());
  for (std::int64_t second = 101; second < 120; ++second) {
    const ContractBook book = {
        .top = {.bid = kIndex + second, .ask = kIndex + 777, .last_trade = 0},
        .impact_bid = kIndex + second,
        .impact_ask = 0};
    contract.prices.OnSecond(kMidnight + second * kNsPerSecond, book);
    other.prices.OnSecond(kMidnight + second * kNsPerSecond, book);
  }
  EXPECT_EQ(std::memcmp(&contract.prices, &other.prices, sizeof(ContractPrices)), 0);
}

}  // namespace
}  // namespace lockstep
