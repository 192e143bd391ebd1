// Counts what January 2022 costs a crowd with leverage from 2 to 100, beside a fund that starts
// empty. Each minute takes one second, and the book is empty one hour in four.
// LOCKSTEP_CONTRACT_ACCOUNTS sets the size of the crowd.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarkPrice.h"
#include "testing/contracts/contract_market.h"
#include "testing/support/january_prices.h"

namespace lockstep::testing {
namespace {

class JanuaryCrowd {
 public:
  JanuaryCrowd(std::uint64_t traders, std::int64_t price, std::uint32_t rules, std::int32_t fee_ppm)
      : maker_(traders + 1), market_(maker_, 500 * kUsdt, price * kUsdt, rules) {
    constexpr std::int64_t kCapital = 10'000'000'000 * kUsdt;
    market_.Apply(
        {Bytes(SetContract{.symbol = kPerpetual, .hours = 1, .liquidation_fee_ppm = fee_ppm}),
         Bytes(
             AdjustBalance{.target = maker_, .asset = 2, .amount = kCapital, .number = maker_ + 1}),
         Bytes(ChangeHolding{.account = maker_, .change = kWallet, .value = kCapital})});
    Advance(price, true);
    std::mt19937_64 random(2'022);
    const auto draw = [&](std::int64_t below) {
      return static_cast<std::int64_t>(random() % static_cast<std::uint64_t>(below));
    };
    for (std::uint64_t account = 1; account <= traders; ++account) {
      const std::int64_t leverage = 2 + draw(99);
      market_.Apply(
          {Bytes(ChangeHolding{.account = account, .change = kLeverage, .value = leverage}),
           Bytes(ChangeHolding{.account = account, .change = kMarginType, .value = draw(2)}),
           Bytes(NewOrder{.account = account,
                          .symbol = kPerpetual,
                          .side = draw(2) == 0 ? kBuy : kSell,
                          .type = kMarket,
                          .time_in_force = kIoc,
                          .quantity = 1 + draw(480 * leverage * 1'000 / price)})});
    }
  }

  void Advance(std::int64_t price, bool has_book) {
    market_.log.clear();
    market_.Send(Bytes(CancelAll{.account = maker_, .symbol = kPerpetual}));
    for (const std::uint8_t side : {kBuy, kSell}) {
      if (has_book) {
        market_.Send(Bytes(NewOrder{.account = maker_,
                                    .symbol = kPerpetual,
                                    .side = side,
                                    .price = (price + (side == kBuy ? -1 : 1)) * 100,
                                    .quantity = 100'000'000}));
      }
    }
    market_.Post(price * kUsdt);
    market_.now_ns += kNsPerSecond;
    do {
      const auto began = std::chrono::steady_clock::now();
      const ContractMarket::Events events = market_.Send(Bytes(Tick{}));
      slowest_entry = std::max(slowest_entry, std::chrono::steady_clock::now() - began);
      Count(events, has_book);
    } while (market_.engine.NextDeadlineNs() <= market_.now_ns);
    seconds_in_debt += market_.engine.Debts().empty() ? 0 : 1;
  }

  std::map<sbe::HoldingChange::Value, int> changes;
  int deleveraged_beside_book = 0;
  int seconds_in_debt = 0;
  std::int64_t fund = 0;
  // An order waits for no more than one entry. Only printed.
  std::chrono::steady_clock::duration slowest_entry{};

 private:
  void Count(const ContractMarket::Events& events, bool has_book) {
    for (const std::vector<std::byte>& event : events) {
      const std::uint16_t kind = ReadMessageHeader(event).template_id;
      if (kind == sbe::MarkPrice::sbeTemplateId()) {
        fund = Decode<sbe::MarkPrice>(event).fundEquity();
      } else if (kind == sbe::HoldingUpdate::sbeTemplateId()) {
        const auto change = Decode<sbe::HoldingUpdate>(event).change();
        ++changes[change];
        deleveraged_beside_book += has_book && change == sbe::HoldingChange::DELEVERAGING ? 1 : 0;
      }
    }
  }

  std::uint64_t maker_;
  ContractMarket market_;
};

TEST(JanuaryCrowdTest, Rules10DeleverageNobodyBesideADeepBook) {
  const std::vector<std::int64_t> prices = JanuaryPrices();
  if (prices.empty()) {
    GTEST_SKIP() << "../shared/data/klines does not exist";
  }
  const char* const accounts = std::getenv("LOCKSTEP_CONTRACT_ACCOUNTS");
  for (const auto& [rules, fee_ppm] :
       {std::pair(7U, 5'000), {8U, 5'000}, {10U, 5'000}, {10U, 1'250}}) {
    JanuaryCrowd crowd(accounts == nullptr ? 1'000 : std::stoull(accounts), prices.front(), rules,
                       fee_ppm);
    for (std::size_t minute = 0; minute < prices.size(); ++minute) {
      crowd.Advance(prices[minute], minute / 60 % 4 != 3);
    }
    using Change = sbe::HoldingChange;
    fmt::print(
        "rules {}, fee {} ppm: {} liquidations, {} takeovers, {} deleveragings, {} of them beside "
        "the book; the fund has {}; the slowest entry took {:.1f} ms\n",
        rules, fee_ppm, crowd.changes[Change::LIQUIDATION_FEE], crowd.changes[Change::TAKEOVER],
        crowd.changes[Change::DELEVERAGING], crowd.deleveraged_beside_book, crowd.fund / kUsdt,
        std::chrono::duration<double, std::milli>(crowd.slowest_entry).count());
    if (rules == 10) {
      EXPECT_GT(crowd.changes[Change::TAKEOVER], 0);
      EXPECT_EQ(crowd.deleveraged_beside_book, 0);
      EXPECT_EQ(crowd.seconds_in_debt, 0);
    }
  }
}

}  // namespace
}  // namespace lockstep::testing
