// Compares the futures history with the engine's wallets.
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <random>
#include <set>
#include <vector>

#include "lockstep_sbe/HoldingUpdate.h"
#include "testing/contracts/contract_market.h"
#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"

namespace lockstep {
namespace {

using testing::kPerpetual;
using testing::kUsdt;

constexpr std::uint64_t kTraders = 12;
constexpr HistoryRange kEverything{.from_id = {}, .start_ns = 0, .end_ns = {}, .limit = 1'000'000};

class ContractHistoryTest : public RecordingFixture {
 protected:
  // Nine hours, in which the price moves so fast that many traders are liquidated.
  void Trade() {
    std::int64_t price = 60'000;
    for (int second = 0; second < 9 * 3'600; ++second) {
      if (second % 20 == 0) {
        price += Draw(601) - 300;
        SendOne(price);
      }
      market_.AdvanceSecond(price * kUsdt);
    }
  }

  void SendOne(std::int64_t price) {
    const auto account = static_cast<std::uint64_t>(1 + Draw(kTraders));
    if (Draw(8) == 0) {
      market_.Apply({Bytes(testing::CancelAll{.account = account, .symbol = kPerpetual}),
                     Bytes(testing::ChangeHolding{
                         .account = account, .change = testing::kMarginType, .value = Draw(2)}),
                     Bytes(testing::ChangeHolding{
                         .account = account, .change = testing::kLeverage, .value = 100})});
      return;
    }
    market_.Send(Bytes(testing::NewOrder{.account = account,
                                         .symbol = kPerpetual,
                                         .side = Draw(2) == 0 ? testing::kBuy : testing::kSell,
                                         .price = (price - 200 + Draw(400)) * 100,
                                         .quantity = 1 + Draw(3'000)}));
  }

  // By account: the wallet plus isolated margins, as reported by the engine.
  std::map<std::uint64_t, std::int64_t> Balances() {
    std::map<std::uint64_t, std::int64_t> balances;
    for (std::uint64_t account = 1; account <= kTraders; ++account) {
      for (const auto& event : market_.Send(Bytes(testing::ChangeHolding{
               .account = account, .change = testing::kLeverage, .value = 100}))) {
        if (ReadMessageHeader(event).template_id == sbe::HoldingUpdate::sbeTemplateId()) {
          const auto update = Decode<sbe::HoldingUpdate>(event);
          balances[account] = update.wallet() + update.allIsolated();
        }
      }
    }
    return balances;
  }

  std::int64_t Draw(std::uint64_t below) { return static_cast<std::int64_t>(random_() % below); }

  std::mt19937_64 random_{1};
  testing::ContractMarket market_{kTraders, 10'000 * kUsdt};
};

TEST_F(ContractHistoryTest, AnAccountsIncomeAddsUpToItsBalance) {
  Trade();
  const auto balances = Balances();
  ASSERT_GT(balances.size(), kTraders / 2);
  HistoryMarket replayed(1);
  const auto recorder = Open(replayed);
  std::vector<LoggedEntry> entries;
  entries.reserve(market_.log.size());
  for (const auto& [time_ns, bytes] : market_.log) {
    entries.push_back({.position = static_cast<std::int64_t>(entries.size()) + 1,
                       .timestamp_ns = time_ns,
                       .bytes = bytes});
  }
  replayed.Replay(entries);
  replayed.Lead();
  QueryAndWait(*recorder, replayed.position(), [&](const HistoryView& view) {
    std::set<IncomeKind> seen;
    for (const auto& [account, expected] : balances) {
      std::int64_t sum = 0;
      for (const IncomeKind kind :
           {IncomeKind::kTransfer, IncomeKind::kProfit, IncomeKind::kFunding, IncomeKind::kFee,
            IncomeKind::kInsurance}) {
        const SymbolId symbol(kind == IncomeKind::kTransfer ? 0 : kPerpetual);
        for (const StoredIncome& income :
             view.Incomes(AccountId(account), symbol, kind, kEverything)) {
          sum += income.amount;
          seen.insert(kind);
        }
      }
      EXPECT_EQ(sum, expected) << "account " << account;
    }
    EXPECT_EQ(seen.size(), 5U);
    const auto fundings = view.Fundings(SymbolId(kPerpetual), kEverything);
    ASSERT_EQ(fundings.size(), 1U);
    const ContractFunding only{.symbol = SymbolId(kPerpetual), .funding = fundings.front()};
    EXPECT_EQ(view.AllFundings(kEverything), std::vector{only});
    EXPECT_EQ(fundings.front().time_ns % (24 * 3'600 * kNsPerSecond), 0);
    EXPECT_EQ(view.CandlesOf(PriceSeries::kMark, SymbolId(kPerpetual), CandleInterval::k1h,
                             kEverything, market_.now_ns)
                  .size(),
              10U);
    EXPECT_TRUE(view.status().ok());
  });
}

}  // namespace
}  // namespace lockstep
