// Tests the position rules one by one, with a few accounts and round numbers.
#include <gtest/gtest.h>

#include <cstdint>

#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/risk/accounts.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "testing/support/futures_market.h"

namespace lockstep {
namespace {

using testing_futures::FuturesMarket;
using testing_futures::kUsdt;
using testing_futures::SmallContractSpec;

constexpr std::uint32_t kAnn = 1;
constexpr std::uint32_t kBob = 2;  // always has enough margin
constexpr std::uint32_t kBtc = 1;
constexpr std::uint32_t kManyContracts = 130;

class FuturesRules : public testing::Test {
 protected:
  FuturesRules() : market_({.accounts = 5, .contracts = kManyContracts, .contract_accounts = 300}) {
    market_.Open(kBtc, SmallContractSpec(), 60'000 * kUsdt);
    Deposit(state_, kBob, 1'000'000 * kUsdt);
  }

  // Ann buys from Bob, or sells to Bob (below 0), at a price in USDT. Quantities are in 0.001.
  void Buy(std::int64_t lots, std::int64_t price, PositionSide side = PositionSide::kBoth) {
    BookTrade(state_, {.contract = kBtc,
                       .maker = {kBob, PositionSide::kBoth},
                       .taker = {kAnn, side},
                       .is_taker_buying = lots > 0,
                       .lots = lots > 0 ? lots : -lots,
                       .price_ticks = 100 * price});
    EXPECT_TRUE(state_.Imbalance() == 0);
  }
  FuturesOrder Order(bool is_buy, std::int64_t lots, std::int64_t price = 60'000) const {
    return {.account = kAnn,
            .contract = kBtc,
            .side = PositionSide::kBoth,
            .is_buy = is_buy,
            .is_reduce_only = false,
            .lots = lots,
            .notional = state_.Contract(kBtc).spec.Notional(lots, 100 * price)};
  }
  FuturesRejection Check(const FuturesOrder& order) const {
    return CheckOrder(state_, order).rejection;
  }
  void OnSecond(std::int64_t mark) {
    SetMark(state_, kBtc, mark * kUsdt);
    BeginMarginChecks(state_);
    while (!CheckMargins(state_, market_)) {
    }
  }
  const Position& Held(std::uint32_t account, PositionSide side = PositionSide::kBoth) const {
    return state_.PositionAt(state_.FindPosition(account, kBtc, side));
  }
  std::int64_t Wallet(std::uint32_t account) const { return state_.Account(account).wallet; }

  FuturesMarket market_;
  FuturesState& state_ = market_.state;
};

TEST_F(FuturesRules, AnIsolatedPositionHasItsOwnMargin) {
  Deposit(state_, kAnn, 10'000 * kUsdt);
  ASSERT_EQ(SetMarginType(state_, kAnn, kBtc, true), FuturesRejection::kNone);
  Buy(100, 60'000);  // 6000 USDT at 20x, fee 3
  EXPECT_EQ(Wallet(kAnn), 9'700 * kUsdt);
  EXPECT_EQ(Held(kAnn).isolated, 297 * kUsdt);
  Buy(-50, 61'000);  // half of the margin and a profit of 50 return; fee 1.525
  EXPECT_EQ(Wallet(kAnn), 9'700 * kUsdt + 148 * kUsdt + kUsdt / 2 + 50 * kUsdt);
  EXPECT_EQ(Held(kAnn).isolated, 148 * kUsdt + kUsdt / 2 - 1'525 * kUsdt / 1'000);
  EXPECT_EQ(Held(kAnn).cost, 3'000 * kUsdt);
  Buy(-50, 60'000);
  EXPECT_EQ(Held(kAnn).isolated, 0);
}

TEST_F(FuturesRules, MarginTransfersToAnIsolatedPositionAndBack) {
  Deposit(state_, kAnn, 1'000 * kUsdt);
  EXPECT_EQ(MoveMargin(state_, kAnn, kBtc, PositionSide::kBoth, kUsdt),
            FuturesRejection::kNoPosition);
  SetMarginType(state_, kAnn, kBtc, true);
  Buy(100, 60'000);  // wallet 700, margin 297
  const auto move = [&](std::int64_t amount) {
    return MoveMargin(state_, kAnn, kBtc, PositionSide::kBoth, amount);
  };
  EXPECT_EQ(move(700 * kUsdt + 1), FuturesRejection::kNotEnoughMargin);
  EXPECT_EQ(move(103 * kUsdt), FuturesRejection::kNone);
  EXPECT_EQ(move(-100 * kUsdt - 1), FuturesRejection::kNotEnoughMargin);  // it needs 300
  EXPECT_EQ(move(-100 * kUsdt), FuturesRejection::kNone);
  EXPECT_EQ(move(-1), FuturesRejection::kNotEnoughMargin);
  EXPECT_EQ(Wallet(kAnn), 697 * kUsdt);
}

TEST_F(FuturesRules, AnOrderNeedsMarginForWhatItMayOpen) {
  Deposit(state_, kAnn, 3'000 * kUsdt);
  EXPECT_EQ(Check(Order(true, 1'000)), FuturesRejection::kNone);
  EXPECT_EQ(Check(Order(true, 1'001)), FuturesRejection::kNotEnoughMargin);
  EXPECT_EQ(Check(Order(true, 1'000, 60'001)), FuturesRejection::kNotEnoughMargin);
  EXPECT_EQ(Check(Order(true, 1'000, 59'000)), FuturesRejection::kNone);
  // With orders on both sides, only the larger side needs margin.
  market_.Rest(Order(true, 600));
  EXPECT_EQ(Available(state_, kAnn), 1'200 * kUsdt);
  EXPECT_EQ(Check(Order(false, 600)), FuturesRejection::kNone);
  EXPECT_EQ(Check(Order(false, 1'001)), FuturesRejection::kNotEnoughMargin);
  EXPECT_EQ(Withdrawable(state_, kAnn), 1'200 * kUsdt);
  EXPECT_EQ(Withdraw(state_, kAnn, 1'200 * kUsdt + 1), FuturesRejection::kNotEnoughMargin);
  EXPECT_EQ(Withdraw(state_, kAnn, 1'200 * kUsdt), FuturesRejection::kNone);
}

TEST_F(FuturesRules, ATierLimitsTheLeverage) {
  Deposit(state_, kAnn, 1'000'000 * kUsdt);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 126), FuturesRejection::kBadLeverage);
  ASSERT_EQ(SetLeverage(state_, kAnn, kBtc, 125), FuturesRejection::kNone);
  EXPECT_EQ(Check(Order(true, 800)), FuturesRejection::kNone);
  EXPECT_EQ(Check(Order(true, 834)), FuturesRejection::kTooLarge);  // 50'040 USDT
  market_.Rest(Order(true, 800));
  EXPECT_EQ(Check(Order(true, 34)), FuturesRejection::kTooLarge);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 20), FuturesRejection::kNone);
  EXPECT_EQ(Check(Order(true, 34)), FuturesRejection::kNone);
  Buy(1'000, 60'000);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 125), FuturesRejection::kTooLarge);
}

TEST_F(FuturesRules, ALowerLeverageNeedsMoreMargin) {
  Deposit(state_, kAnn, 1'000 * kUsdt);
  Buy(100, 60'000);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 6), FuturesRejection::kMarginForLeverage);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 7), FuturesRejection::kNone);
  Buy(-100, 60'000);
  SetMarginType(state_, kAnn, kBtc, true);
  Buy(10, 60'000);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 6), FuturesRejection::kLowerIsolated);
  EXPECT_EQ(SetLeverage(state_, kAnn, kBtc, 8), FuturesRejection::kNone);
}

TEST_F(FuturesRules, ReduceOnlyIsCappedAtThePosition) {
  Deposit(state_, kAnn, 1'000 * kUsdt);
  FuturesOrder order = Order(false, 150);
  order.is_reduce_only = true;
  EXPECT_EQ(Check(order), FuturesRejection::kNothingToReduce);
  Buy(100, 60'000);
  EXPECT_EQ(CheckOrder(state_, order).lots, 100);
  order.is_buy = true;
  EXPECT_EQ(Check(order), FuturesRejection::kNothingToReduce);
  BeginReducing(state_, kBtc);
  EXPECT_EQ(Check(Order(false, 50)), FuturesRejection::kReduceOnlyMode);
  order.is_buy = false;
  EXPECT_EQ(Check(order), FuturesRejection::kNone);
}

TEST_F(FuturesRules, HedgeModeHasTwoPositions) {
  Deposit(state_, kAnn, 5'000 * kUsdt);
  FuturesOrder order = Order(true, 100);
  order.side = PositionSide::kLong;
  EXPECT_EQ(Check(order), FuturesRejection::kWrongSide);
  ASSERT_EQ(SetPositionMode(state_, kAnn, true), FuturesRejection::kNone);
  EXPECT_EQ(SetPositionMode(state_, kAnn, true), FuturesRejection::kNoChange);
  EXPECT_EQ(Check(Order(true, 100)), FuturesRejection::kWrongSide);
  EXPECT_EQ(Check(order), FuturesRejection::kNone);
  Buy(100, 60'000, PositionSide::kLong);
  Buy(-70, 60'000, PositionSide::kShort);
  EXPECT_EQ(Held(kAnn, PositionSide::kLong).lots, 100);
  EXPECT_EQ(Held(kAnn, PositionSide::kShort).lots, -70);
  order.is_buy = false;  // closes the long position, and is not capped
  EXPECT_EQ(Check(order), FuturesRejection::kNone);
  order.lots = 101;
  EXPECT_EQ(Check(order), FuturesRejection::kNothingToReduce);
  EXPECT_EQ(SetPositionMode(state_, kAnn, false), FuturesRejection::kHasPosition);
  EXPECT_EQ(SetMarginType(state_, kAnn, kBtc, true), FuturesRejection::kHasPosition);
}

TEST_F(FuturesRules, AnAccountHasALimitedNumberOfPositions) {
  for (std::uint32_t contract = 2; contract <= kManyContracts; ++contract) {
    market_.Open(contract, SmallContractSpec(), 10 * kUsdt);
  }
  for (std::uint32_t contract = 1; contract <= FuturesState::kMaxPositions; ++contract) {
    ASSERT_EQ(SetLeverage(state_, kAnn, contract, 7), FuturesRejection::kNone);
  }
  EXPECT_EQ(SetLeverage(state_, kAnn, 129, 7), FuturesRejection::kTooManyPositions);
  EXPECT_EQ(SetPositionMode(state_, kAnn, true), FuturesRejection::kTooManyPositions);
  // A contract with default settings and no positions does not count.
  ASSERT_EQ(SetLeverage(state_, kAnn, 5, 20), FuturesRejection::kNone);
  EXPECT_EQ(SetLeverage(state_, kAnn, 129, 7), FuturesRejection::kNone);
}

TEST_F(FuturesRules, FundingIsBookedBeforeATradeOrInItsTurn) {
  Deposit(state_, kAnn, 1'000 * kUsdt);
  Buy(100, 60'000);
  const std::int64_t ann = Wallet(kAnn);
  const std::int64_t bob = Wallet(kBob);
  const std::int64_t free = Available(state_, kAnn);
  BeginFunding(state_, kBtc, 100'000);  // 0.1 %
  EXPECT_EQ(Wallet(kAnn), ann);
  EXPECT_EQ(Available(state_, kAnn), free - 6 * kUsdt);  // already counted
  const FillResult fill = BookFill(state_, {.account = kAnn,
                                            .contract = kBtc,
                                            .side = PositionSide::kBoth,
                                            .lots = 1,
                                            .notional = 60 * kUsdt,
                                            .fee = 0,
                                            .keeps_margin = false});
  EXPECT_EQ(fill.funding, 6 * kUsdt);
  EXPECT_FALSE(ContinueFunding(state_, market_, kBtc, 1));
  EXPECT_TRUE(ContinueFunding(state_, market_, kBtc, 1));
  EXPECT_EQ(Wallet(kAnn), ann - 6 * kUsdt);
  EXPECT_EQ(Wallet(kBob), bob + 6 * kUsdt);
  ASSERT_EQ(market_.reports.size(), 1U);
  EXPECT_EQ(market_.reports[0].amount, 6 * kUsdt);
}

TEST_F(FuturesRules, AMarginGroupIsInLiquidationUntilItIsHealthy) {
  Deposit(state_, kAnn, 400 * kUsdt);
  Buy(100, 60'000);  // fee 3; maintenance margin 24 at first
  market_.Rest(Order(true, 10, 50'000));
  OnSecond(60'000);
  OnSecond(56'300);  // equity 27, margin 22.52
  EXPECT_EQ(market_.opening.size(), 1U);
  EXPECT_EQ(Held(kAnn).lots, 100);
  SetStale(state_, kBtc, true);
  OnSecond(56'250);  // equity 22
  EXPECT_EQ(market_.opening.size(), 1U);
  SetStale(state_, kBtc, false);
  market_.books[kBtc] = {{.price_ticks = 5'624'000, .lots = 30, .maker = kBob}};
  OnSecond(56'250);
  EXPECT_TRUE(market_.opening.empty());
  EXPECT_EQ(Held(kAnn).lots, 70);
  EXPECT_EQ(Check(Order(false, 10)), FuturesRejection::kInLiquidation);
  OnSecond(57'000);
  EXPECT_EQ(Check(Order(false, 10)), FuturesRejection::kNone);
}

TEST_F(FuturesRules, TheInsuranceFundTakesOverBankruptPositions) {
  Deposit(state_, kAnn, 400 * kUsdt);
  Deposit(state_, FuturesState::FundOf(kBtc), 2'000 * kUsdt);
  Buy(100, 60'000);
  OnSecond(55'000);  // equity -103
  EXPECT_EQ(Wallet(kAnn), 0);
  EXPECT_EQ(Held(kAnn).lots, 0);
  EXPECT_EQ(Held(FuturesState::FundOf(kBtc)).lots, 100);
  EXPECT_EQ(Held(FuturesState::FundOf(kBtc)).cost, 5'603 * kUsdt);
  // The insurance fund may keep 5 times its equity of 1'897, and finds no bids.
  EXPECT_EQ(RunFund(state_, market_, kBtc).kept, 100);
  SetMark(state_, kBtc, 45'000 * kUsdt);  // equity 897, value 4'500: 99 lots of 45 are allowed
  const FundStep step = RunFund(state_, market_, kBtc);
  EXPECT_EQ(step.deleveraged, 1);
  EXPECT_EQ(step.kept, 99);
  EXPECT_EQ(Held(kBob).lots, -99);
}

TEST_F(FuturesRules, ANewSpecAppliesToAllPositions) {
  Deposit(state_, kAnn, 400 * kUsdt);
  Buy(100, 60'000);
  OnSecond(58'000);  // equity 197, margin 23.2
  ContractSpec spec = SmallContractSpec();
  const MarginTier tiers[] = {{.floor = 0, .deduction = 0, .max_leverage = 20, .rate_ppm = 40'000}};
  ASSERT_TRUE(spec.SetTiers(tiers));
  ChangeSpec(state_, kBtc, spec);  // margin 232
  market_.books[kBtc] = {{.price_ticks = 5'800'000, .lots = 1'000, .maker = kBob}};
  while (!ContinueFunding(state_, market_, kBtc, 1)) {
  }
  OnSecond(58'000);
  EXPECT_LT(Held(kAnn).lots, 100);
  EXPECT_GT(Held(kAnn).lots, 0);
}

TEST_F(FuturesRules, DelistingClosesAllPositions) {
  Deposit(state_, kAnn, 400 * kUsdt);
  Deposit(state_, FuturesState::FundOf(kBtc), 1'000 * kUsdt);
  Buy(100, 60'000);
  SetMark(state_, kBtc, 55'000 * kUsdt);
  BeginClosing(state_, kBtc);
  EXPECT_FALSE(ContinueClosing(state_, market_, kBtc, 1));
  EXPECT_TRUE(ContinueClosing(state_, market_, kBtc, 10));
  EXPECT_EQ(state_.Contract(kBtc).first, 0U);
  EXPECT_EQ(Wallet(kAnn), 0);  // Ann is bankrupt; the insurance fund bears the remaining loss
  EXPECT_EQ(Wallet(FuturesState::FundOf(kBtc)), 897 * kUsdt);
  EXPECT_TRUE(state_.Imbalance() == 0);
}

}  // namespace
}  // namespace lockstep
