// One example for each safeguard of docs/internals/solvency.md, under rules 7 and under rules 8.
// BTC is at 60,000 and ETH at 2,000. The fees are 0.02 % and 0.05 %, and the first tier's rate is
// 0.4 %.
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <memory>
#include <vector>

#include "lockstep_sbe/MarkPrice.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/solvency/watched_market.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep::solvency {
namespace {

using testing::Bytes;
using testing::kIoc;

constexpr std::uint64_t kAlice = 1;
constexpr std::uint64_t kBob = 2;
constexpr std::uint64_t kCarol = 3;
constexpr std::int64_t kCent = kUsdt / 100;
constexpr std::array kIsolated = {true, true};

class SafeguardTest : public ::testing::TestWithParam<std::uint32_t> {
 protected:
  SafeguardTest() { Open({}); }

  void Open(MarketSettings settings) {
    settings.rules = GetParam();
    market_ = std::make_unique<WatchedMarket>(settings);
    market_->KeepEvents(&events_);
    market_->SetUpAccount(kMaker, 100'000'000 * kUsdt, 20);
    // Take the book sample now: rules 7 would add a later one to the mark.
    market_->Wait();
  }
  WatchedMarket& market() { return *market_; }

  static bool IsGuarded() { return GetParam() >= kRulesOfSolvency; }
  // Picks the expected value for the rules under test.
  template <class T>
  static T Either(T under_7, T under_8) {
    return IsGuarded() ? under_8 : under_7;
  }

  // `taker` buys `lots` from `maker`, or sells if negative. `price` is in USDT; 0 means the mark.
  void Trade(std::uint64_t taker, std::uint64_t maker, std::int64_t lots,
             std::size_t contract = kBtc, std::int64_t price = 0) {
    price = price != 0 ? price * kUsdt : market_->books().marks[contract];
    Rest(maker, -lots, price, contract);
    market_->Place({.account = taker,
                    .contract = contract,
                    .lots = lots,
                    .price = price,
                    .time_in_force = kIoc});
    market_->Send(Bytes(testing::CancelAll{.account = maker}));
  }
  Reason::Value Rest(std::uint64_t account, std::int64_t lots, std::int64_t price,
                     std::size_t contract = kBtc, bool is_reducing = false) {
    return market_->Place({.account = account,
                           .contract = contract,
                           .lots = lots,
                           .price = price,
                           .is_reducing = is_reducing});
  }
  // Transfers funds so that the wallet holds exactly this amount.
  void SetWallet(std::uint64_t account, std::int64_t usdt) {
    ASSERT_EQ(market_->ChangeHolding(account, 0, Change::WALLET, usdt * kUsdt - WalletOf(account)),
              Reason::NONE);
  }
  void MoveTo(std::int64_t btc, std::int64_t eth = 2'000) {
    market_->SetPrice(kBtc, btc * kUsdt);
    market_->SetPrice(kEth, eth * kUsdt);
    market_->Wait();
  }
  void Silence(std::size_t contract) {
    market_->SetSilent(contract, true);
    market_->Wait(9);
    market_->Wait(3);
  }
  // Pins the contract's next funding at the highest rate that longs can pay.
  void PinFunding(std::size_t contract) {
    Rest(kMaker, listing.first_prices[kBtc] / listing.first_prices[contract] * 1'000,
         Shifted(listing.first_prices[contract], 70'000), contract);
    market_->Sample();
    market_->Send(Bytes(testing::CancelAll{.account = kMaker}));
    for (int samples = 0; samples < 31; ++samples) {
      market_->Wait(5);
    }
  }

  std::int64_t WalletOf(std::uint64_t account) { return market_->books().traders[account].wallet; }
  std::int64_t LotsOf(std::uint64_t account, std::size_t contract = kBtc) {
    return market_->books().traders[account].positions[contract][0].lots;
  }
  std::int64_t FundOf(std::size_t contract) {
    return market_->books().funds[contract].EquityAt(market_->books().marks[contract]);
  }
  // The prices of forced closes, in whole USDT.
  std::vector<std::int64_t> PricesOf(Change::Value change) {
    std::vector<std::int64_t> prices;
    for (auto update : All<sbe::HoldingUpdate>()) {
      if (update.change() == change) {
        prices.push_back(
            (update.closedNotional() * LotsInUnit() / std::abs(update.closedQuantity()) +
             kUsdt / 2) /
            kUsdt);
      }
    }
    return prices;
  }
  template <class Codec>
  std::vector<Codec> All() {
    std::vector<Codec> all;
    for (const testing::Command& event : events_) {
      if (ReadMessageHeader(event).template_id == Codec::sbeTemplateId()) {
        all.push_back(Decode<Codec>(event));
      }
    }
    return all;
  }
  // The maker's and the taker's report of the last trade.
  std::vector<sbe::ExecutionReport> LastFill() {
    auto reports = All<sbe::ExecutionReport>();
    std::erase_if(reports, [](auto& report) { return report.execType() != sbe::ExecType::TRADE; });
    return {reports.end() - 2, reports.end()};
  }

 private:
  std::vector<testing::Command> events_;
  std::unique_ptr<WatchedMarket> market_;
};

INSTANTIATE_TEST_SUITE_P(Rules, SafeguardTest, ::testing::Values(7U, 8U),
                         ::testing::PrintToStringParamName());

using Amounts = std::vector<std::int64_t>;

TEST_P(SafeguardTest, IndexMark) {
  market().SetUpAccount(kAlice, 1'200 * kUsdt + 30 * kUsdt, 50);
  market().SetUpAccount(kBob, 1'000 * kUsdt, 20);
  Trade(kAlice, kMaker, -1'000);
  Trade(kBob, kMaker, 1, kBtc, 63'000);
  Rest(kBob, 1, 62'999 * kUsdt);
  for (int samples = 0; samples < 14; ++samples) {
    market().Wait(5);
  }
  EXPECT_EQ(market().books().marks[kBtc] == 60'000 * kUsdt, IsGuarded());
  EXPECT_EQ(LotsOf(kAlice), Either(0, -1'000));
}

TEST_P(SafeguardTest, TwoFeeds) {
  market().SetLie(kBtc, -900'000);
  market().Wait();
  EXPECT_EQ(All<sbe::MarkPrice>().end()[-2].index(), Either(6'000, 60'000) * kUsdt);
}

TEST_P(SafeguardTest, Healthy) {
  market().SetUpAccount(kAlice, 1'000 * kUsdt, 100, kIsolated);
  Rest(kMaker, -500, 60'480 * kUsdt);
  Rest(kAlice, 500, 60'480 * kUsdt);
  EXPECT_EQ(LotsOf(kAlice), Either(500, 0));
  EXPECT_EQ(All<sbe::ExecutionReport>().back().endReason(),
            Either(sbe::EndReason::NONE, sbe::EndReason::NO_EQUITY));
}

TEST_P(SafeguardTest, Isolation) {
  market().SetUpAccount(kAlice, 10'000 * kUsdt, 20, kIsolated);
  Trade(kAlice, kMaker, 1'000);
  ASSERT_EQ(WalletOf(kAlice), 7'000 * kUsdt);
  Trade(kAlice, kMaker, -995);
  EXPECT_EQ(WalletOf(kAlice) - 7'000 * kUsdt, Either<std::int64_t>(0, 292'530 * kCent));

  market().SetUpAccount(kBob, 10'000 * kUsdt, 20, kIsolated);
  Trade(kBob, kMaker, 1'000);
  Trade(kBob, kMaker, -1'000, kBtc, 57'000);
  EXPECT_EQ(7'000 * kUsdt - WalletOf(kBob), Either<std::int64_t>(5'850 * kCent, 0));
  EXPECT_EQ(LotsOf(kBob), Either(0, 1'000));
}

TEST_P(SafeguardTest, DryRun) {
  market().SetUpAccount(kAlice, 3'100 * kUsdt, 20);
  market().SetUpAccount(kBob, 10 * kUsdt, 20);
  Trade(kBob, kMaker, 1);
  ASSERT_EQ(Rest(kBob, -100'000, 10 * kCent), Reason::NONE);
  Rest(kMaker, -100'000, 60'000 * kUsdt);
  EXPECT_EQ(market().Place({.account = kAlice, .lots = 100'000}),
            Either(Reason::NONE, Reason::MARGIN_INSUFFICIENT));
  EXPECT_EQ(LotsOf(kAlice), Either(100'000, 0));
}

TEST_P(SafeguardTest, DryRunOfTheImpactPrice) {
  market().SetUpAccount(kAlice, 500 * kUsdt, 125);
  Trade(kAlice, kMaker, -700);
  // A fill would cost the account ten times its equity.
  ASSERT_EQ(Rest(kAlice, 700, 70'000 * kUsdt, kBtc, true), Reason::NONE);
  market().Wait(5);
  EXPECT_EQ(All<sbe::MarkPrice>().end()[-2].premium() == 0, IsGuarded());
}

TEST_P(SafeguardTest, ReduceSum) {
  market().SetUpAccount(kAlice, 1'000 * kUsdt, 20);
  Trade(kAlice, kMaker, 100);
  ASSERT_EQ(Rest(kAlice, -100, 60'100 * kUsdt, kBtc, true), Reason::NONE);
  EXPECT_EQ(Rest(kAlice, -100, 60'100 * kUsdt, kBtc, true),
            Either(Reason::NONE, Reason::NOTHING_TO_REDUCE));
  // An order at a better price displaces the first one.
  ASSERT_EQ(Rest(kAlice, -40, 60'050 * kUsdt, kBtc, true), Reason::NONE);
  EXPECT_EQ(market().books().orders.size(), Either(3U, 1U));
}

TEST_P(SafeguardTest, MarketBound) {
  market().SetUpAccount(kAlice, 100'000 * kUsdt, 20);
  Trade(kAlice, kMaker, 1'000);
  Rest(kMaker, 400, 57'000 * kUsdt);
  Rest(kMaker, 600, 11'000 * kUsdt);
  market().Place({.account = kAlice,
                  .lots = -1'000,
                  .is_reducing = true,
                  .trigger = 59'990 * kUsdt,
                  .is_on_mark = true});
  MoveTo(59'990);
  EXPECT_EQ(LastFill().back().lastPrice() * Tick(), Either(11'000, 57'000) * kUsdt);
  EXPECT_EQ(LotsOf(kAlice), Either(0, 600));
  EXPECT_EQ(market().Place({.account = kAlice, .lots = -1}),
            Either(Reason::NONE, Reason::PRICE_OUTSIDE_BAND));
}

TEST_P(SafeguardTest, EarlyTakeover) {
  PinFunding(kBtc);
  market().SetUpAccount(kAlice, 315 * kUsdt, 125);
  Trade(kAlice, kMaker, 500);
  MoveTo(59'582);  // equity 91, maintenance margin 119
  EXPECT_EQ(LotsOf(kAlice), 500);
  MoveTo(59'462);  // equity 31
  EXPECT_EQ(LotsOf(kAlice), Either(500, 0));
  market().AwaitFunding();
  // Under rules 7, the fund takes the position over only after the funding loss.
  EXPECT_EQ(PricesOf(Change::TAKEOVER), Amounts{Either(59'578, 59'400)});
}

TEST_P(SafeguardTest, FundingCap) {
  PinFunding(kEth);
  market().SetUpAccount(kAlice, 1'000 * kUsdt, 125);
  Trade(kAlice, kMaker, 15'000, kEth);
  const std::int64_t before = WalletOf(kAlice);
  market().AwaitFunding();
  EXPECT_EQ(before - WalletOf(kAlice), Either(225, 90) * kUsdt);
}

TEST_P(SafeguardTest, NoFundingInTheSecondOfAThaw) {
  PinFunding(kEth);
  market().SetUpAccount(kAlice, 1'000 * kUsdt, 125);
  Trade(kAlice, kMaker, 15'000, kEth);
  const std::int64_t before = WalletOf(kAlice);
  market().AwaitFunding(WatchedMarket::Thaw::kWithFunding);
  EXPECT_EQ(before - WalletOf(kAlice), Either(225, 0) * kUsdt);
}

TEST_P(SafeguardTest, SettledShares) {
  market().PayFund(kBtc, 10'000 * kUsdt);
  market().PayFund(kEth, 10'000 * kUsdt);
  market().SetUpAccount(kAlice, 630 * kUsdt, 125);
  Trade(kAlice, kMaker, 500);
  Trade(kAlice, kMaker, 15'000, kEth);
  MoveTo(57'000);
  EXPECT_EQ(PricesOf(Change::TAKEOVER), Either(Amounts{2'031, 57'877}, Amounts{2'000, 58'800}));
}

TEST_P(SafeguardTest, FundLimit) {
  market().PayFund(kBtc, 10'000 * kUsdt);
  market().SetUpAccount(kAlice, 12'600 * kUsdt, 50);
  market().SetUpAccount(kBob, 100'000 * kUsdt, 20);
  Trade(kAlice, kBob, 10'000, kBtc, 60'000);
  SetWallet(kAlice, 12'000);
  // Bankrupt at 58,800. The accomplice bids 1 % below.
  Rest(kBob, 10'000, 58'213 * kUsdt, kBtc, true);
  MoveTo(58'800);
  EXPECT_EQ(FundOf(kBtc), Either(4'130, 10'000) * kUsdt);
  EXPECT_EQ(market().books().funds[kBtc].lots, Either(0, 850));
}

TEST_P(SafeguardTest, FundFunding) {
  PinFunding(kBtc);
  market().PayFund(kBtc, 10'000 * kUsdt);
  market().SetUpAccount(kAlice, 315 * kUsdt, 125);
  market().SetUpAccount(kBob, 10'000 * kUsdt, 20);
  Trade(kAlice, kBob, 500);
  MoveTo(59'400);  // exactly bankrupt
  market().AwaitFunding();
  ASSERT_EQ(market().books().funds[kBtc].lots, 500);
  // The fund has paid the accomplice 89.10.
  MoveTo(59'600);
  Rest(kBob, 500, 59'400 * kUsdt, kBtc, true);
  market().Wait();
  EXPECT_EQ(LotsOf(kBob), Either(0, -500));
  Rest(kBob, 500, 59'579 * kUsdt, kBtc, true);
  market().Wait();
  EXPECT_EQ(FundOf(kBtc) >= 10'000 * kUsdt, IsGuarded());
}

TEST_P(SafeguardTest, AdlOrder) {
  market().SetUpAccount(kAlice, 630 * kUsdt, 100);
  market().SetUpAccount(kBob, 100'000 * kUsdt, 20);
  market().SetUpAccount(kCarol, 100'000 * kUsdt, 20);
  Trade(kBob, kMaker, -1'000, kBtc, 62'000);
  Trade(kAlice, kCarol, 1'000);
  MoveTo(59'000);
  EXPECT_EQ(LotsOf(kBob), Either(-500, 0));
  EXPECT_EQ(LotsOf(kCarol), Either(-500, -1'000));
}

TEST_P(SafeguardTest, AdlSecondPass) {
  market().SetUpAccount(kAlice, 315 * kUsdt, 125);
  market().SetUpAccount(kBob, 621 * kUsdt, 125);
  Trade(kAlice, kBob, 15'000, kEth);
  Trade(kBob, kMaker, 500);
  ASSERT_EQ(WalletOf(kBob), 600 * kUsdt);
  MoveTo(54'000, 1'800);
  EXPECT_EQ(LotsOf(kBob, kEth) == 0, IsGuarded());
  EXPECT_EQ(PricesOf(Change::TAKEOVER), Either(Amounts{1'980}, Amounts{1'980, 58'200}));
  EXPECT_NEAR(static_cast<double>(FundOf(kEth)) / kUsdt, Either(-2'300, 0), Either(30.0, 0.0));
  EXPECT_EQ(FundOf(kBtc), 0);
}

TEST_P(SafeguardTest, DeficitsFirst) {
  market().SetUpAccount(kAlice, 12'300 * kUsdt, 50);
  market().SetUpAccount(kBob, 100'000 * kUsdt, 20);
  market().SetUpAccount(kBystander, 10'000 * kUsdt, 20);
  Trade(kAlice, kBob, 9'999);
  Trade(kAlice, kBystander, 1);
  Rest(kBob, 9'999, 58'190 * kUsdt, kBtc, true);
  MoveTo(58'200);
  EXPECT_EQ(PricesOf(Change::DELEVERAGING), Either(Amounts{6'158'190}, Amounts{58'800, 58'800}));
}

TEST_P(SafeguardTest, HaltFreezes) {
  market().SetUpAccount(kAlice, 6'030 * kUsdt, 10);
  Trade(kAlice, kMaker, 1'000);
  market().SetStatus(kBtc, sbe::TradingStatus::HALT);
  for (int second = 0; second < 3; ++second) {
    MoveTo(53'000);
  }
  EXPECT_EQ(LotsOf(kAlice), Either(0, 1'000));
  market().SetStatus(kBtc, sbe::TradingStatus::POST_ONLY);
  EXPECT_EQ(market().Place(
                {.account = kMaker, .lots = 1, .price = 50'000 * kUsdt, .is_maker_only = true}),
            Reason::NONE);
  market().SetStatus(kBtc, sbe::TradingStatus::TRADING);
  for (int second = 0; second < 3; ++second) {
    MoveTo(60'000);
    EXPECT_EQ(Rest(kMaker, 1, 50'000 * kUsdt), Either(Reason::NONE, Reason::ONLY_REDUCING));
  }
  MoveTo(60'000);
  EXPECT_EQ(Rest(kMaker, 1, 50'000 * kUsdt), Reason::NONE);
}

TEST_P(SafeguardTest, LiveLiquidation) {
  market().SetUpAccount(kAlice, 1'031 * kUsdt, 100);
  Trade(kAlice, kMaker, 1'000);
  Trade(kAlice, kMaker, 1, kEth);
  Silence(kEth);
  MoveTo(57'000);
  EXPECT_EQ(LotsOf(kAlice), Either(1'000, 0));
  EXPECT_EQ(LotsOf(kAlice, kEth), 1);
}

TEST_P(SafeguardTest, FrozenMargin) {
  market().SetUpAccount(kAlice, 30'030 * kUsdt, 100);
  Trade(kAlice, kMaker, 1'000);
  Silence(kBtc);
  const auto withdraw = [this](std::int64_t amount) {
    return market().ChangeHolding(kAlice, 0, Change::WALLET, -amount);
  };
  EXPECT_EQ(withdraw(Either(29'400, 17'750) * kUsdt),
            Either(Reason::NONE, Reason::INSUFFICIENT_BALANCE));
  EXPECT_EQ(withdraw(17'750 * kUsdt - 1), Either(Reason::INSUFFICIENT_BALANCE, Reason::NONE));
}

TEST_P(SafeguardTest, FreePlace) {
  market().SetUpAccount(kAlice, 10'000 * kUsdt, 20);
  market().SetUpAccount(kBob, 630 * kUsdt, 100);
  Trade(kAlice, kMaker, 1'000);
  Trade(kBob, kMaker, 1'000);
  Rest(kMaker, 2'000, 59'600 * kUsdt);
  while (Rest(kMaker, 1, kUsdt) == Reason::NONE) {
  }
  EXPECT_EQ(market().Place({.account = kAlice, .lots = -1'000, .is_reducing = true}),
            Either(Reason::EXCHANGE_FULL, Reason::NONE));
  MoveTo(59'610);
  EXPECT_EQ(LotsOf(kBob) < 1'000, IsGuarded());
  EXPECT_TRUE(PricesOf(Change::TAKEOVER).empty());
}

TEST_P(SafeguardTest, OrderAllowance) {
  const Ticket stop{.account = kAlice, .lots = -1, .trigger = kUsdt, .is_on_mark = true};
  EXPECT_EQ(market().Place(stop), Either(Reason::NONE, Reason::TOO_MANY_OPEN_ORDERS));
  SetWallet(kAlice, 10);
  while (market().Place(stop) == Reason::NONE) {
  }
  EXPECT_EQ(market().books().orders.size(), Either(40U, 10U));
  SetWallet(kAlice, 3);
  market().Wait();
  EXPECT_EQ(market().books().orders.size(), Either(40U, 3U));
}

TEST_P(SafeguardTest, RebateCap) {
  Open({.rates = {-100, 500}});
  const auto sell_to = [this](std::uint64_t buyer, std::uint32_t symbol, std::int64_t price,
                              std::int64_t lots) {
    testing::NewOrder order{.account = kAlice,
                            .symbol = symbol,
                            .side = testing::kSell,
                            .price = price * 100,
                            .quantity = lots};
    market().Send(Bytes(order));
    order.account = buyer;
    order.side = testing::kBuy;
    market().Send(Bytes(order));
    return LastFill();
  };
  const auto sol = sell_to(kAlice, kSolSymbol, 100'000'000, 1);
  EXPECT_EQ(sol[0].fee(), Either<std::int64_t>(-10 * kUsdt, -10));
  EXPECT_EQ(sol[0].feeAsset(), Either(kUsdtAsset, kSolAsset));
  EXPECT_EQ(sol[1].fee(), 50);
  const auto gold = sell_to(kBob, kGoldSymbol, 2'000, 1'999);
  EXPECT_EQ(gold[0].fee(), Either(-399'800'000, 0));
  EXPECT_EQ(gold[1].fee(), 0);
}

TEST_P(SafeguardTest, OwnFees) {
  market().SetUpAccount(kAlice, 10'000 * kUsdt, 20);
  market().SetRates(kAlice, {100, 100});
  Trade(kAlice, kMaker, 1'000);
  EXPECT_EQ(LastFill().back().fee(), Either(30, 6) * kUsdt);
}

TEST_P(SafeguardTest, Numbers) {
  EXPECT_EQ(market().SendNumbered(1, -5), Reason::INSUFFICIENT_BALANCE);
  EXPECT_EQ(market().SendNumbered(2, 7), Reason::NONE);
  EXPECT_EQ(market().SendNumbered(1, -5), Either(Reason::NONE, Reason::NUMBER_PASSED));
  EXPECT_EQ(market().SendNumbered(2, 8), Either(Reason::NONE, Reason::NUMBER_PASSED));
  for (std::uint64_t number = 3; number < 2 + 64; ++number) {
    market().SendNumbered(number, 1);
  }
  EXPECT_EQ(market().SendNumbered(2, 7), Reason::NONE);
  market().SendNumbered(100, 1);
  EXPECT_EQ(market().SendNumbered(2, 7), Either(Reason::NONE, Reason::NUMBER_FORGOTTEN));
}

// A debt from rules 7 stays with the fund, survives a snapshot, and is never charged to a trader.
TEST_P(SafeguardTest, AdlPrice) {
  const auto debts = [](const MatchingEngine& engine) {
    Amounts amounts;
    for (const Debt& debt : engine.Debts()) {
      amounts.push_back(debt.is_new ? -1 : debt.amount / kUsdt);
    }
    return amounts;
  };
  WatchedMarket old({.rules = 7});
  std::vector<testing::Command> events;
  old.KeepEvents(&events);
  const auto gap = [&](std::int64_t price, bool has_bid) {
    old.SetUpAccount(kAlice, 630 * kUsdt, 100);
    old.Place({.account = kMaker, .lots = -1'000, .price = 60'000 * kUsdt});
    old.Place({.account = kAlice, .lots = 1'000});
    if (has_bid) {
      old.Place({.account = kMaker, .lots = 1'000, .price = price * kUsdt});
    }
    old.SetPrice(kBtc, price * kUsdt);
    old.Wait();
    old.SetPrice(kBtc, 60'000 * kUsdt);
    old.Wait();
  };
  old.SetUpAccount(kMaker, 1'000'000 * kUsdt, 20);
  gap(54'400, true);
  ASSERT_EQ(debts(old.engine()), Amounts{5'000});
  old.Send(Bytes(testing::ActivateRules{.rules = GetParam(), .known_by_all = 8}));
  const std::int64_t before = old.books().traders[kMaker].wallet;
  gap(58'800, false);
  // The maker's short is closed at the bankruptcy price of 59,400, or 5,000 above it.
  EXPECT_EQ(old.books().traders[kMaker].wallet - before, (Either(-4'400, 600) - 12) * kUsdt);

  testing_support::MemorySnapshot snapshot;
  ASSERT_TRUE(old.engine().WriteSnapshot(snapshot));
  DiscardingSink sink;
  MatchingEngine copy(EngineLimits::ForTests(), sink);
  ASSERT_TRUE(copy.LoadSnapshot(snapshot).ok());
  EXPECT_EQ(debts(copy), Either(Amounts{}, Amounts{5'000}));
}

// Rules 8 can also leave a debt, if a winner closes before ADL. Here an omitted safeguard causes
// it.
TEST_P(SafeguardTest, AdlPriceAfterANewDebt) {
  Open({.omitted = Safeguards(Safeguard::kFundLimit)});
  market().SetUpAccount(kAlice, 630 * kUsdt, 100);
  Trade(kAlice, kMaker, 1'000);
  Rest(kMaker, 1'000, 58'900 * kUsdt);
  MoveTo(59'400);
  ASSERT_EQ(FundOf(kBtc), -500 * kUsdt);
  MoveTo(60'000);
  market().SetUpAccount(kBob, 630 * kUsdt, 100);
  Trade(kBob, kMaker, 1'000);
  MoveTo(58'800);
  EXPECT_EQ(PricesOf(Change::DELEVERAGING), Amounts{Either(59'900, 59'400)});
}

}  // namespace
}  // namespace lockstep::solvency
