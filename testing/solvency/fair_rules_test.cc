// The examples of "Fairness" in docs/internals/solvency.md, under rules 8 and under rules 9. BTC is
// at 60,000.
#include <gtest/gtest.h>

#include <cstdint>
#include <utility>

#include "testing/solvency/watched_market.h"

namespace lockstep::solvency {
namespace {

class FairRulesTest : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  static constexpr std::uint64_t kLong = 1;
  static constexpr std::uint64_t kShort = 2;

  FairRulesTest() {
    market_.SetUpAccount(kMaker, 100'000'000 * kUsdt, 20);
    market_.SetUpAccount(kBystander, 300'000 * kUsdt, 1);
  }
  static bool IsFair() { return GetParam() >= kRulesOfFairFutures; }

  void Buy(std::uint64_t buyer, std::uint64_t seller, std::int64_t lots, std::int64_t usdt = 60'000,
           bool is_reducing = false) {
    market_.Place(
        {.account = seller, .lots = -lots, .price = usdt * kUsdt, .is_reducing = is_reducing});
    market_.Place(
        {.account = buyer, .lots = lots, .price = usdt * kUsdt, .is_reducing = is_reducing});
  }
  // With a book, the maker bids 0.01 % below the new price.
  void FallTo(std::int64_t usdt, bool has_book = true) {
    if (has_book) {
      ASSERT_EQ(market_.Place({.account = kMaker, .lots = 10'000, .price = (usdt - 6) * kUsdt}),
                Reason::NONE);
    }
    market_.SetPrice(kBtc, usdt * kUsdt);
    market_.Wait();
  }
  void Freeze() {
    market_.SetSilent(kBtc, true);
    market_.Wait(12);
  }
  std::int64_t LotsOf(std::uint64_t account) {
    return market_.books().traders[account].At({}).lots;
  }
  std::int64_t EquityOf(std::uint64_t account) {
    return market_.books().traders[account].RiskOf(kCross, market_.books().marks).equity / kUsdt;
  }

  WatchedMarket market_{{.rules = GetParam(), .liquidation_ppm = 1'000}};
};

INSTANTIATE_TEST_SUITE_P(Rules, FairRulesTest, ::testing::Values(8U, 9U),
                         ::testing::PrintToStringParamName());

TEST_P(FairRulesTest, TheFundCrossesTheSpreadBeforeItDeleverages) {
  market_.PayFund(kBtc, 10'000 * kUsdt);
  market_.SetUpAccount(kLong, 2'520 * kUsdt, 100);
  Buy(kLong, kBystander, 4'000);
  FallTo(59'280);
  EXPECT_EQ(LotsOf(kBystander), IsFair() ? -4'000 : -802);
  EXPECT_EQ(market_.referee().FundsEquity() / kUsdt, IsFair() ? 9'496 : 9'520);
}

TEST_P(FairRulesTest, TheFundPaysNoSpreadForLotsThatPaidNoFee) {
  market_.PayFund(kBtc, 10'000 * kUsdt);
  market_.SetUpAccount(kLong, 2'400 * kUsdt, 100);
  market_.SetRates(kLong, {});
  Buy(kLong, kBystander, 4'000);
  FallTo(59'280);
  EXPECT_EQ(LotsOf(kBystander), IsFair() ? -1'605 : -802);
}

// The equity is 120, and the maintenance margin 189.
TEST_P(FairRulesTest, TheBookComesBeforeATakeover) {
  market_.SetUpAccount(kLong, 984 * kUsdt, 50);
  Buy(kLong, kBystander, 800);
  FallTo(58'950);
  EXPECT_EQ(LotsOf(kLong), IsFair() ? 308 : 0);
  EXPECT_EQ(EquityOf(kLong), IsFair() ? 88 : 0);
}

TEST(LiquidationFeeTest, Rules9ReplaceTheEarlierDefaultButNoOtherFee) {
  for (const auto& [fee_ppm, lots_left] : {std::pair(5'000, 308), {6'000, 0}}) {
    WatchedMarket market({.rules = 8, .liquidation_ppm = fee_ppm});
    market.SetUpAccount(kMaker, 100'000'000 * kUsdt, 20);
    market.SetUpAccount(1, 984 * kUsdt, 50);
    market.Place({.account = kMaker, .lots = -800, .price = 60'000 * kUsdt});
    market.Place({.account = 1, .lots = 800, .price = 60'000 * kUsdt});
    market.Activate(9);
    market.Place({.account = kMaker, .lots = 10'000, .price = 58'944 * kUsdt});
    market.SetPrice(kBtc, 58'950 * kUsdt);
    market.Wait();
    EXPECT_EQ(market.books().traders[1].At({}).lots, lots_left);
  }
}

TEST_P(FairRulesTest, WithoutABookATakeoverCostsAllEquity) {
  market_.SetUpAccount(kLong, 984 * kUsdt, 50);
  Buy(kLong, kBystander, 800);
  FallTo(58'950, false);
  EXPECT_EQ(LotsOf(kLong), 0);
  EXPECT_EQ(EquityOf(kLong), 0);
}

TEST_P(FairRulesTest, AdlTakesTheLeveragedWinnerBeforeTheHedger) {
  market_.SetUpAccount(kLong, 630 * kUsdt, 100);
  market_.SetUpAccount(kShort, 630 * kUsdt, 100);
  Buy(kMaker, kBystander, 1'000, 60'010);
  Buy(kLong, kShort, 1'000);
  FallTo(58'200);
  EXPECT_EQ(LotsOf(kBystander), IsFair() ? -1'000 : 0);
  EXPECT_EQ(EquityOf(kShort), IsFair() ? 1'218 : 2'418);
}

TEST_P(FairRulesTest, AFrozenPositionClosesOnlyUpToItsBankruptcyPrice) {
  market_.SetUpAccount(kLong, 6'030 * kUsdt, 10);
  market_.SetUpAccount(kShort, 6'030 * kUsdt, 10);
  Buy(kLong, kShort, 1'000);
  Freeze();
  Buy(kShort, kLong, 100, 54'100, true);
  EXPECT_EQ(LotsOf(kLong), 900);
  Buy(kShort, kLong, 500, 51'000, true);
  EXPECT_EQ(LotsOf(kLong), IsFair() ? 900 : 400);
}

TEST_P(FairRulesTest, AFrozenHedgeCannotBecomeABet) {
  market_.ChangeHolding(kLong, 0, Change::POSITION_MODE, 1);
  market_.SetUpAccount(kLong, 3'000 * kUsdt, 100);
  Buy(kLong, kBystander, 1'000);
  Buy(kMaker, kLong, 1'000);
  Freeze();
  Buy(kBystander, kLong, 200, 60'000, true);
  EXPECT_EQ(LotsOf(kLong), 800);
  Buy(kBystander, kLong, 800, 60'000, true);
  EXPECT_EQ(LotsOf(kLong), IsFair() ? 800 : 0);
}

TEST_P(FairRulesTest, AStopFiresAfterTheFiltersHaveChangedAndKeepsToTheBand) {
  market_.SetUpAccount(kLong, 10'000 * kUsdt, 10);
  Buy(kLong, kBystander, 125);
  market_.Place({.account = kLong,
                 .lots = -125,
                 .price = 37 * Tick(),
                 .is_reducing = true,
                 .trigger = 59'900 * kUsdt,
                 .is_on_mark = true});
  market_.Place({.account = kMaker, .lots = 100, .price = 59'000 * kUsdt});
  market_.Place({.account = kMaker, .lots = 100, .price = 50'000 * kUsdt});
  market_.SetFilters(kBtc, {.tick_multiple = 10, .lot_multiple = 10, .ask_down_ppm = 950'000});
  FallTo(59'800, false);
  EXPECT_EQ(LotsOf(kLong), IsFair() ? 25 : 125);
}

TEST_P(FairRulesTest, APositionBelowTheMinimumClosesOnlyAsAWhole) {
  market_.SetUpAccount(kLong, 10'000 * kUsdt, 10);
  Buy(kLong, kBystander, 5);
  market_.SetFilters(kBtc, {.min_quantity = 10});
  FallTo(60'000);
  EXPECT_EQ(market_.Place({.account = kLong, .lots = -4, .is_reducing = true}),
            Reason::QUANTITY_TOO_SMALL);
  market_.Place({.account = kLong, .lots = -5, .is_reducing = true});
  EXPECT_EQ(LotsOf(kLong), IsFair() ? 0 : 5);
}

}  // namespace
}  // namespace lockstep::solvency
