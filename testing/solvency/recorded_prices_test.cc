// The referees watch honest traders through January 2022, one engine second for each real second.
// The recording has a price for each minute, and each move takes 1, 5 or 60 of its seconds.
// LOCKSTEP_RECORDED_MONTH=1 plays the whole month instead of a day of its crash.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <span>
#include <vector>

#include "testing/solvency/plays.h"
#include "testing/solvency/watched_market.h"
#include "testing/support/january_prices.h"

namespace lockstep::solvency {
namespace {

void QuoteAt(WatchedMarket& market, std::int64_t price) {
  market.SetPrice(kBtc, price);
  market.Send(testing::Bytes(testing::CancelAll{.account = kMaker}));
  for (const std::int64_t side : {1, -1}) {
    market.Place({.account = kMaker, .lots = side * 100'000, .price = Shifted(price, -side * 100)});
  }
}

// A trader without a position opens one at its full leverage. Others leave now and then.
void TakeTurn(WatchedMarket& market, std::uint64_t account, Dice& dice) {
  const Trader& trader = market.books().traders[account];
  if (const std::int64_t held = trader.At({}).lots; held == 0) {
    const std::int64_t leverage = dice.Pick({50, 100, 100, 125});
    const std::int64_t notional = (leverage == 125 ? 45'000 : 200'000) * kUsdt;
    market.SetUpAccount(account, notional / leverage + notional / 2'000 - trader.wallet, leverage,
                        {account % 2 == 0, false});
    market.Place(
        {.account = account,
         .lots = dice.Pick({1, -1}) * notional * LotsInUnit() / market.books().marks[kBtc]});
  } else if (dice.Chance(5)) {
    market.Place({.account = account, .lots = -held, .is_reducing = true});
  }
}

Findings Replay(std::span<const std::int64_t> prices, std::uint32_t rules, Tally& tally) {
  WatchedMarket market(
      {.rules = rules, .liquidation_ppm = 1'000, .judges_gaps = rules >= kRulesOfHeldGains});
  market.SetUpAccount(kMaker, 100'000'000 * kUsdt, 20);
  market.PayFund(kBtc, 50'000 * kUsdt);
  QuoteAt(market, prices.front() * kUsdt);
  market.Wait();
  market.BeginWatching();
  Dice dice(2'022);
  for (std::size_t minute = 1; minute < prices.size(); ++minute) {
    for (const std::uint64_t account : {1U, 2U, 3U, 5U, 6U, 7U}) {
      TakeTurn(market, account, dice);
    }
    const std::int64_t from = prices[minute - 1] * kUsdt;
    const std::int64_t steps = dice.Pick({1, 5, 60});
    for (std::int64_t second = 1; second <= 60; ++second) {
      if (second <= steps) {
        QuoteAt(market, from + (prices[minute] * kUsdt - from) * second / steps);
      }
      market.Wait();
    }
  }
  tally = market.referee().tally();
  fmt::print("rules {}: {} liquidations, {} takeovers, {} deleveragings; the fund has {}\n", rules,
             tally.liquidations, tally.takeovers, tally.deleveragings,
             InUsdt(market.referee().FundsEquity()));
  return market.findings();
}

TEST(RecordedPricesTest, JanuaryIsFairUnderRules10AndNotUnderRules8) {
  constexpr std::size_t kMinutesOfDay = 1'440;
  const std::vector<std::int64_t> month = testing::JanuaryPrices();
  if (month.empty()) {
    GTEST_SKIP() << "../shared/data/klines does not exist";
  }
  const std::span prices = std::getenv("LOCKSTEP_RECORDED_MONTH") != nullptr
                               ? std::span(month)
                               : std::span(month).subspan(21 * kMinutesOfDay, kMinutesOfDay);
  Tally tally;
  EXPECT_TRUE(Replay(prices, 8, tally).contains("fair takeover"));
  EXPECT_EQ(Replay(prices, 10, tally), Findings());
  EXPECT_GT(std::min(tally.liquidations, tally.takeovers), 0U);
  EXPECT_EQ(tally.deleveragings, 0U);
}

}  // namespace
}  // namespace lockstep::solvency
