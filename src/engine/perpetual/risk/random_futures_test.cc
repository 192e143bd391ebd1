// Random accounts trade at random prices. After each step the market must balance, and no margin
// group that needs liquidation may be missed.
#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <random>
#include <string>
#include <vector>

#include "base/int128.h"
#include "engine/perpetual/liquidation/contract_lifecycle.h"
#include "engine/perpetual/liquidation/insurance_funds.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/risk/accounts.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/margin.h"
#include "engine/perpetual/risk/order_margin.h"
#include "engine/perpetual/risk/risk_snapshot.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "testing/support/futures_market.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep {
namespace {

using testing_futures::FuturesMarket;
using testing_futures::kUsdt;

constexpr std::uint32_t kContracts = 3;
constexpr std::uint32_t kMakers = 3;
constexpr std::uint32_t kAccounts = kMakers + 24;
constexpr std::int64_t kUnitsPerTick = 1'000'000;

// Counts the events of a run. Each must occur, or the test proves little.
struct Seen {
  int trades = 0;
  int takeovers = 0;
  int deleveraged = 0;
  int fees = 0;
};

class RandomFutures {
 public:
  RandomFutures(std::uint64_t seed, std::size_t contract_accounts)
      : random_(seed),
        market_({.accounts = kAccounts,
                 .contracts = kContracts,
                 .contract_accounts = contract_accounts}) {}

  void Open() {
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      market_.Open(contract, testing_futures::SmallContractSpec(),
                   Pick({60'000, 3'000, 10}) * kUsdt);
      Deposit(state_, FuturesState::FundOf(contract), 2'000 * kUsdt);
    }
    for (std::uint32_t account = 1; account <= kAccounts; ++account) {
      const bool is_maker = account <= kMakers;
      Deposit(state_, account, (is_maker ? 3'000'000 : Pick({300, 1'000, 5'000, 50'000})) * kUsdt);
      if (!is_maker && Below(4) == 0) {
        SetPositionMode(state_, account, true);
      }
      for (std::uint32_t contract = 1; !is_maker && contract <= kContracts; ++contract) {
        SetLeverage(state_, account, contract, static_cast<std::int32_t>(Pick({5, 20, 50})));
        SetMarginType(state_, account, contract, Below(5) < 2);
      }
    }
  }

  // Runs one command, and starts a new second every third time.
  void Step() {
    ++steps_;
    const std::uint32_t contract = 1 + Below(kContracts);
    switch (Below(12)) {
      case 0:
        Rest(contract);
        break;
      case 1:
        Withdraw(state_, AnyAccount(), 1 + Below(100) * kUsdt);
        break;
      case 2:
        MoveMargin(state_, AnyAccount(), contract, PositionSide::kBoth,
                   (std::int64_t{Below(200)} - 100) * kUsdt);
        break;
      case 3:
        Deposit(state_, AnyAccount(), 1 + Below(100) * kUsdt);
        break;
      default:
        Trade(contract);
    }
    if (steps_ % 97 == 0) {
      BeginFunding(state_, contract, std::int64_t{Below(600'000)} - 300'000);
    }
    for (std::uint32_t number = 1; number <= kContracts; ++number) {
      ContinueFunding(state_, market_, number, 5);
    }
    if (steps_ % 3 == 0) {
      OnSecond();
    }
    CountReports();
  }

  void OnSecond() {
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      const std::int64_t jump = Below(50) == 0 ? 40'000 : 2'000;
      const std::int64_t mark = state_.Contract(contract).mark;
      const std::int64_t ppm = 1'000'000 - jump + Below(static_cast<std::uint32_t>(2 * jump + 1));
      SetMark(state_, contract, Part(mark, ppm));
      SetStale(state_, contract, Below(40) == 0);
      FillBook(contract);
    }
    BeginMarginChecks(state_);
    while (!CheckMargins(state_, market_)) {
    }
    CheckNoneMissed();
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      RunFund(state_, market_, contract);
    }
  }

  // The running sums must equal the totals over all accounts, and must balance.
  void CheckSums() const {
    FuturesSums sums{};
    std::array<std::int64_t, kContracts + 1> lots{};
    const auto add = [&](std::uint32_t account) {
      sums.wallets += state_.Account(account).wallet;
      for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
        const std::uint32_t contract_account = state_.FindContractAccount(account, contract);
        for (std::uint32_t i = 0; contract_account != 0 && i < 2; ++i) {
          const Position& position = state_.PositionAt(2 * contract_account + i);
          sums.wallets += position.isolated;
          sums.costs += position.cost;
          lots[contract] += position.lots;
        }
      }
    };
    for (std::uint32_t account = 1; account <= kAccounts; ++account) {
      add(account);
    }
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      add(FuturesState::FundOf(contract));
    }
    ASSERT_TRUE(sums.wallets == state_.sums().wallets && sums.costs == state_.sums().costs);
    ASSERT_TRUE(state_.Imbalance() == 0);
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      ASSERT_EQ(lots[contract], 0);
      ASSERT_EQ(state_.Contract(contract).net_lots, 0);
    }
  }

  void Close() {
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      SetStale(state_, contract, false);
      while (!ContinueFunding(state_, market_, contract, 1'000)) {
      }
    }
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      BeginClosing(state_, contract);
      while (!ContinueClosing(state_, market_, contract, 7)) {
      }
      EXPECT_EQ(state_.Contract(contract).first, 0U);
    }
  }

  [[nodiscard]] std::vector<std::byte> Save() const {
    testing_support::MemorySnapshot snapshot;
    EXPECT_TRUE(WriteFutures(state_, snapshot));
    return snapshot.bytes();
  }
  // Restores this market from a snapshot of the other.
  void BecomeTwinOf(const RandomFutures& other) {
    random_ = other.random_;
    steps_ = other.steps_;
    market_.books = other.market_.books;
    market_.opening = other.market_.opening;
    market_.Clear();
    testing_support::MemorySnapshot snapshot(other.Save());
    const Status status = ReadFutures(state_, snapshot);
    ASSERT_TRUE(status.ok()) << status.message();
    ASSERT_TRUE(snapshot.AtEnd());
  }
  [[nodiscard]] std::uint64_t digest() const { return state_.digest(); }
  [[nodiscard]] const Seen& seen() const { return seen_; }

 private:
  std::uint32_t Below(std::uint32_t end) { return static_cast<std::uint32_t>(random_() % end); }
  std::int64_t Pick(std::vector<std::int64_t> values) {
    return values[Below(static_cast<std::uint32_t>(values.size()))];
  }
  static std::int64_t Part(std::int64_t amount, std::int64_t ppm) {
    return static_cast<std::int64_t>(static_cast<Int128>(amount) * ppm / 1'000'000);
  }
  std::uint32_t AnyAccount() { return 1 + Below(kAccounts); }

  FuturesOrder AnyOrder(std::uint32_t contract, bool is_buy, std::int64_t lots,
                        std::int64_t ticks) {
    const std::uint32_t account = AnyAccount();
    PositionSide side = PositionSide::kBoth;
    if (state_.Account(account).is_hedged) {
      side = Below(2) == 0 ? PositionSide::kLong : PositionSide::kShort;
    }
    return {.account = account,
            .contract = contract,
            .side = side,
            .is_buy = is_buy,
            .is_reduce_only = false,
            .lots = lots,
            .notional = state_.Contract(contract).spec.Notional(lots, ticks)};
  }
  // Within 0.05 % of the mark.
  std::int64_t AnyTicks(std::uint32_t contract) {
    return Part(state_.Contract(contract).mark, 999'500 + Below(1'001)) / kUnitsPerTick;
  }

  void Trade(std::uint32_t contract) {
    const std::int64_t lots = 1 + Below(400);
    const std::int64_t ticks = AnyTicks(contract);
    const FuturesOrder buy = AnyOrder(contract, true, lots, ticks);
    const FuturesOrder sell = AnyOrder(contract, false, lots, ticks);
    if (buy.account == sell.account ||
        CheckOrder(state_, buy).rejection != FuturesRejection::kNone ||
        CheckOrder(state_, sell).rejection != FuturesRejection::kNone) {
      return;
    }
    ++seen_.trades;
    BookTrade(state_, {.contract = contract,
                       .maker = {buy.account, buy.side},
                       .taker = {sell.account, sell.side},
                       .is_taker_buying = false,
                       .lots = lots,
                       .price_ticks = ticks});
  }

  void Rest(std::uint32_t contract) {
    const FuturesOrder order = AnyOrder(contract, Below(2) == 0, 1 + Below(50), AnyTicks(contract));
    if (MayOpen(order.side, order.is_buy) &&
        CheckOrder(state_, order).rejection == FuturesRejection::kNone) {
      market_.Rest(order);
    }
    if (market_.opening.size() > 20) {
      const FuturesOrder first = market_.opening.front();
      market_.opening.erase(market_.opening.begin());
      ChangeOpenOrders(state_, first, -first.notional);
    }
  }

  // Bids below the mark or offers above it, since a forced order needs one of them.
  void FillBook(std::uint32_t contract) {
    const std::uint32_t fund =
        state_.FindPosition(FuturesState::FundOf(contract), contract, PositionSide::kBoth);
    const bool is_bid = state_.PositionAt(fund).lots > 0 || Below(2) == 0;
    market_.books[contract].clear();
    for (std::int64_t i = 1, orders = Pick({0, 3, 50}); i <= orders; ++i) {
      market_.books[contract].push_back(
          {.price_ticks =
               Part(state_.Contract(contract).mark, 1'000'000 + (is_bid ? -500 : 500) * i) /
               kUnitsPerTick,
           .lots = 1 + Below(300),
           .maker = 1 + Below(kMakers)});
    }
  }

  // Scans all margin groups, which the engine never does. While funding is being booked, a group
  // that still owes funding may already need liquidation.
  void CheckNoneMissed() {
    for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
      if (state_.Contract(contract).next_visit != 0) {
        return;
      }
    }
    for (std::uint32_t account = 1; account <= kAccounts; ++account) {
      CheckMarginGroup({.account = account, .contract = 0, .side = PositionSide::kBoth}, 0);
      for (std::uint32_t contract = 1; contract <= kContracts; ++contract) {
        const std::uint32_t contract_account = state_.FindContractAccount(account, contract);
        for (std::uint32_t i = 0; contract_account != 0 && i < 2; ++i) {
          if (state_.ContractAccountAt(contract_account).is_isolated) {
            CheckMarginGroup(state_.MarginGroupOf(2 * contract_account + i),
                             2 * contract_account + i);
          }
        }
      }
    }
  }
  void CheckMarginGroup(const MarginGroup& group, std::uint32_t position) {
    const MarginGroupHealth health = HealthOf(state_, group);
    const bool is_next = state_.check_queue.Has(MarginGroupNumber(state_, group, position));
    ASSERT_TRUE(health.IsHealthy() || is_next)
        << "account " << group.account << ", contract " << group.contract;
    if (health.positions == 0) {
      const std::int64_t collateral = group.contract == 0 ? state_.Account(group.account).wallet
                                                          : state_.PositionAt(position).isolated;
      ASSERT_GE(collateral, 0) << "account " << group.account;
    }
  }

  void CountReports() {
    for (const PositionReport& report : market_.reports) {
      seen_.takeovers += report.change == PositionChangeReason::kTakeover ? 1 : 0;
      seen_.deleveraged += report.change == PositionChangeReason::kDeleveraging ? 1 : 0;
      seen_.fees += report.change == PositionChangeReason::kLiquidationFee ? 1 : 0;
    }
    market_.reports.clear();
  }

  std::mt19937_64 random_;
  FuturesMarket market_;
  FuturesState& state_ = market_.state;
  int steps_ = 0;
  Seen seen_;
};

TEST(RandomFutures, BalanceAndMissNoLiquidation) {
  Seen all;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    RandomFutures market(seed, 100);
    market.Open();
    for (int step = 0; step < 3'000 && !testing::Test::HasFatalFailure(); ++step) {
      market.Step();
      market.CheckSums();
    }
    market.Close();
    market.CheckSums();
    all.trades += market.seen().trades;
    all.takeovers += market.seen().takeovers;
    all.deleveraged += market.seen().deleveraged;
    all.fees += market.seen().fees;
    ASSERT_FALSE(testing::Test::HasFatalFailure());
  }
  EXPECT_GT(all.trades, 1'000);
  EXPECT_GT(all.takeovers, 10);
  EXPECT_GT(all.deleveraged, 10);
  EXPECT_GT(all.fees, 10);
}

TEST(RandomFutures, ContinueIdenticallyAfterARestart) {
  RandomFutures market(77, 100);
  market.Open();
  RandomFutures twin(0, 90);  // with a different size and slot order
  for (int i = 0; i < 20; ++i) {
    for (int step = 0; step < 95; ++step) {  // often in the middle of a funding
      market.Step();
    }
    twin.BecomeTwinOf(market);
    ASSERT_EQ(twin.Save(), market.Save());
    for (int step = 0; step < 300; ++step) {
      twin.Step();
      market.Step();
      ASSERT_EQ(twin.digest(), market.digest()) << step;
    }
    ASSERT_EQ(twin.Save(), market.Save());
  }
}

}  // namespace
}  // namespace lockstep
