// The examples of "Gaps in the price" in docs/internals/solvency.md. Each runs under rules 10, with
// and without the safeguard that it shows. BTC is at 60,000, and the fund is empty.
#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <utility>

#include "testing/solvency/watched_market.h"

namespace lockstep::solvency {
namespace {

class GapRulesTest : public ::testing::TestWithParam<bool> {
 protected:
  static constexpr std::uint64_t kLoser = 1;
  static constexpr std::uint64_t kWinner = 2;
  static constexpr std::uint64_t kAccomplice = 3;
  static constexpr std::int64_t kMargin = 2'600;

  static bool IsGuarded() { return GetParam(); }

  // One person is long and short 4 BTC at 100x. One margin check fills a log entry.
  void Open(Safeguard safeguard) {
    market_ = std::make_unique<WatchedMarket>(
        MarketSettings{.rules = kRulesOfHeldGains,
                       .omitted = IsGuarded() ? Safeguards() : Safeguards(safeguard),
                       .steps_in_entry = 1,
                       .judges_gaps = true});
    market_->SetUpAccount(kMaker, 1'000'000 * kUsdt, 1);
    market_->SetUpAccount(kAccomplice, 100'000 * kUsdt, 20);
    market_->SetUpAccount(kLoser, kMargin * kUsdt, 100);
    market_->SetUpAccount(kWinner, kMargin * kUsdt, 100);
    Sell(kWinner, kLoser, 60'000);
    market_->Wait();
    market_->BeginWatching();
  }
  void Sell(std::uint64_t seller, std::uint64_t buyer, std::int64_t usdt, std::int64_t lots = 4'000,
            std::size_t contract = kBtc) {
    market_->Place({.account = seller, .contract = contract, .lots = -lots, .price = usdt * kUsdt});
    market_->Place({.account = buyer,
                    .contract = contract,
                    .lots = lots,
                    .price = usdt * kUsdt,
                    .time_in_force = testing::kIoc});
  }
  // Each of the crowd is long one lot at 100x, and takes a log entry when the price falls.
  void OpenCrowd() {
    for (std::uint64_t account = kFirstOfCrowd; account <= kAccounts; ++account) {
      market_->CreateAccount(account);
      market_->SetUpAccount(account, kUsdt, 100);
      Sell(kAccomplice, account, 60'000, 1);
    }
    market_->Wait();
  }
  // Returns how much has left the wallet, in steps of 100 USDT.
  std::int64_t WithdrawAll(std::uint64_t account) {
    std::int64_t usdt = 0;
    for (const std::int64_t step : {10'000, 1'000, 100}) {
      while (market_->ChangeHolding(account, 0, Change::WALLET, -step * kUsdt) == Reason::NONE) {
        usdt += step;
      }
    }
    return usdt;
  }
  void FallTo(std::int64_t usdt) {
    market_->SetPrice(kBtc, usdt * kUsdt);
    market_->Wait();
  }
  std::int64_t EquityOf(std::uint64_t account) {
    return market_->books().traders[account].RiskOf(kCross, market_->books().marks).equity / kUsdt;
  }
  std::int64_t Funds() { return market_->referee().FundsEquity() / kUsdt; }
  // Checks that the referees object exactly if the safeguard is off.
  void End() {
    market_->Wait();
    EXPECT_EQ(market_->findings().empty(), IsGuarded())
        << ::testing::PrintToString(market_->findings());
  }

  std::unique_ptr<WatchedMarket> market_;
};

INSTANTIATE_TEST_SUITE_P(Safeguard, GapRulesTest, ::testing::Bool(),
                         [](const auto& one) { return one.param ? "On" : "Off"; });

TEST_P(GapRulesTest, HeldGains) {
  Open(Safeguard::kHeldGains);
  Sell(kMaker, kWinner, 54'000);
  EXPECT_EQ(WithdrawAll(kWinner), IsGuarded() ? 2'400 : 26'400);
  FallTo(54'000);
  EXPECT_EQ(EquityOf(kMaker) > 999'900, IsGuarded());
  End();
}

TEST_P(GapRulesTest, AHeldGainPaysForNoLossInAnotherContract) {
  Open(Safeguard::kHeldGains);
  Sell(kMaker, kWinner, 54'000);
  Sell(kAccomplice, kWinner, 2'000, 50'000, kEth);
  Sell(kWinner, kAccomplice, 1'600, 50'000, kEth);
  market_->Send(testing::Bytes(testing::CancelAll{.account = kWinner}));
  EXPECT_EQ(EquityOf(kAccomplice) > 110'000, !IsGuarded());
  FallTo(54'000);
  End();
}

TEST_P(GapRulesTest, AdlGains) {
  Open(Safeguard::kAdlGains);
  Sell(kMaker, kWinner, 54'000);
  FallTo(54'000);
  EXPECT_EQ(EquityOf(kMaker), IsGuarded() ? 999'956 : 978'556);
  EXPECT_EQ(EquityOf(kWinner), IsGuarded() ? 5'044 : 26'444);
  EXPECT_EQ(Funds(), 0);
  End();
}

// The winner closes against the maker between the log entries of the second.
TEST_P(GapRulesTest, Haircuts) {
  Open(Safeguard::kHaircuts);
  OpenCrowd();
  market_->SetPrice(kBtc, 54'000 * kUsdt);
  market_->BeginSecond();
  Sell(kMaker, kWinner, 54'000);
  ASSERT_TRUE(market_->has_work());
  market_->Wait();
  EXPECT_EQ(EquityOf(kMaker) > 999'900, IsGuarded());
  EXPECT_EQ(WithdrawAll(kWinner) > 2 * kMargin, !IsGuarded());
  End();
}

TEST_P(GapRulesTest, EarlyTrades) {
  Open(Safeguard::kEarlyTrades);
  market_->gaps().Protect(kMaker);
  Sell(kMaker, kWinner, 54'000);
  for (int second = 0; second < 5; ++second) {
    market_->Wait();
  }
  EXPECT_EQ(WithdrawAll(kWinner), IsGuarded() ? 2'400 : 26'400);
  FallTo(57'000);
  FallTo(54'000);
  EXPECT_EQ(EquityOf(kMaker) > 999'900, IsGuarded());
  End();
}

// The fund cannot deleverage the maker yet, and has no equity from which to pay.
TEST(HeldGainsTest, NoFundingIsDueWhileAFundHoldsMoreThanItMay) {
  for (const bool is_early : {false, true}) {
    WatchedMarket market({.rules = kRulesOfHeldGains, .judges_gaps = true});
    market.SetUpAccount(kMaker, 1'000'000 * kUsdt, 20);
    market.SetUpAccount(1, 2'600 * kUsdt, 100);
    market.SetUpAccount(2, 2'600 * kUsdt, 100);
    market.Place({.account = kMaker, .lots = 1'000, .price = 60'100 * kUsdt});
    market.Sample();
    market.Send(testing::Bytes(testing::CancelAll{.account = kMaker}));
    market.Place({.account = 2, .lots = -4'000, .price = 60'000 * kUsdt});
    market.Place({.account = 1, .lots = 4'000});
    for (int second = 1'809; second < 3'594; second += 5) {
      market.Wait(5);
    }
    market.BeginWatching();
    if (is_early) {
      market.Place({.account = kMaker, .lots = -4'000, .price = 54'000 * kUsdt});
      market.Place({.account = 2, .lots = 4'000, .price = 54'000 * kUsdt});
    }
    market.SetPrice(kBtc, 57'000 * kUsdt);
    market.Wait();
    market.AwaitFunding();
    EXPECT_EQ(market.books().funds[kBtc].lots, is_early ? 4'000 : 0);
    EXPECT_EQ(market.referee().tally().fundings, is_early ? 1U : 2U);  // one is for ETH
    EXPECT_EQ(market.findings(), Findings());
  }
}

// The work of a fall does not end within its second.
TEST_P(GapRulesTest, OneMove) {
  Open(Safeguard::kOneMove);
  OpenCrowd();
  market_->SetPrice(kBtc, 54'000 * kUsdt);
  market_->BeginSecond();
  market_->SetPrice(kBtc, 60'000 * kUsdt);
  market_->BeginSecond();
  EXPECT_EQ(market_->books().marks[kBtc], (IsGuarded() ? 54'000 : 60'000) * kUsdt);
}

TEST_P(GapRulesTest, PaidCredit) {
  Open(Safeguard::kPaidCredit);
  market_->PayFund(kBtc, 10'000 * kUsdt);
  market_->BeginWatching();
  market_->Place({.account = kMaker, .lots = 4'000, .price = 59'270 * kUsdt});
  FallTo(
      59'300);  // the loser lacks 320, and the fund's discount is the 120 that the lots have paid
  EXPECT_EQ(Funds(), IsGuarded() ? 9'680 : 9'560);
  End();
}

TEST(HeldGainsTest, ACalmMarketHoldsAGainUntilTheNextSecond) {
  WatchedMarket market({.rules = kRulesOfHeldGains, .rates = {}, .judges_gaps = true});
  market.SetUpAccount(kMaker, 1'000'000 * kUsdt, 20);
  market.SetUpAccount(1, 10'000 * kUsdt, 20);
  for (const auto& [lots, usdt] : {std::pair(1'000, 59'990), std::pair(-1'000, 60'030)}) {
    market.Place({.account = kMaker, .lots = -lots, .price = usdt * kUsdt});
    market.Place({.account = 1, .lots = lots});
  }
  EXPECT_EQ(market.ChangeHolding(1, 0, Change::WALLET, -10'001 * kUsdt),
            Reason::INSUFFICIENT_BALANCE);
  EXPECT_EQ(market.ChangeHolding(1, 0, Change::WALLET, -10'000 * kUsdt), Reason::NONE);
  market.Wait();
  EXPECT_EQ(market.ChangeHolding(1, 0, Change::WALLET, -40 * kUsdt), Reason::NONE);
}

TEST(HeldGainsTest, AGainAtAPriceThatNeverComesIsFreeAfterElevenSeconds) {
  WatchedMarket market({.rules = kRulesOfHeldGains, .rates = {}, .judges_gaps = true});
  market.SetUpAccount(kMaker, 1'000'000 * kUsdt, 20);
  market.SetUpAccount(1, 10'000 * kUsdt, 20);
  for (const auto& [lots, usdt] : {std::pair(1'000, 60'000), std::pair(-1'000, 61'000)}) {
    market.Place({.account = kMaker, .lots = -lots, .price = usdt * kUsdt});
    market.Place({.account = 1, .lots = lots});
  }
  int seconds = 0;
  for (;
       seconds < 20 && market.ChangeHolding(1, 0, Change::WALLET, -11'000 * kUsdt) != Reason::NONE;
       ++seconds) {
    market.Wait();
  }
  EXPECT_EQ(seconds, 11);
}

}  // namespace
}  // namespace lockstep::solvency
