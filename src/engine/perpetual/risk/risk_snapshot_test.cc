#include "engine/perpetual/risk/risk_snapshot.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <random>
#include <utility>
#include <vector>

#include "base/status.h"
#include "engine/perpetual/liquidation/margin_checks.h"
#include "engine/perpetual/risk/accounts.h"
#include "engine/perpetual/risk/funding.h"
#include "engine/perpetual/risk/trade_settlement.h"
#include "testing/support/futures_market.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep {
namespace {

using testing_futures::FuturesMarket;
using testing_futures::kUsdt;
using testing_support::MemorySnapshot;

constexpr FuturesSizes kSizes{.accounts = 20, .contracts = 2, .contract_accounts = 30};

// A state with a record of each kind, in the middle of a funding.
std::vector<std::byte> SavedMarket() {
  FuturesMarket market(kSizes);
  for (const std::uint32_t contract : {1U, 2U}) {
    market.Open(contract, testing_futures::SmallContractSpec(), 60'000 * kUsdt);
    for (std::uint32_t account = 1; account <= 10; ++account) {
      Deposit(market.state, account, 5'000 * kUsdt);
      SetMarginType(market.state, account, contract, account % 3 == 0);
    }
    for (std::uint32_t account = 1; account < 10; ++account) {
      BookTrade(market.state, {.contract = contract,
                               .maker = {account, PositionSide::kBoth},
                               .taker = {account + 1, PositionSide::kBoth},
                               .is_taker_buying = true,
                               .lots = account,
                               .price_ticks = 6'000'000});
    }
  }
  BeginMarginChecks(market.state);
  CheckMargins(market.state, market);
  BeginFunding(market.state, 1, 10'000);
  ContinueFunding(market.state, market, 1, 3);
  MemorySnapshot snapshot;
  EXPECT_TRUE(WriteFutures(market.state, snapshot));
  return snapshot.bytes();
}

TEST(FuturesSnapshot, RejectsATruncatedSnapshot) {
  const std::vector<std::byte> whole = SavedMarket();
  FuturesMarket market(kSizes);
  for (std::size_t size = 0; size < whole.size(); size += 41) {
    MemorySnapshot snapshot({whole.begin(), whole.begin() + static_cast<std::ptrdiff_t>(size)});
    market.Clear();
    ASSERT_EQ(ReadFutures(market.state, snapshot).code(), StatusCode::kCorruption) << size;
  }
}

TEST(FuturesSnapshot, RejectsASnapshotThatExceedsTheCapacity) {
  FuturesMarket small({.accounts = 20, .contracts = 2, .contract_accounts = 19});
  MemorySnapshot snapshot(SavedMarket());
  EXPECT_EQ(ReadFutures(small.state, snapshot).code(), StatusCode::kCorruption);
}

// The snapshot's frame has checksums. Even so, no input may crash the process.
TEST(FuturesSnapshot, SurvivesCorruptBytes) {
  const std::vector<std::byte> whole = SavedMarket();
  FuturesMarket market(kSizes);
  std::mt19937_64 random(5);
  int rejected = 0;
  for (int i = 0; i < 2'000; ++i) {
    std::vector<std::byte> wrong = whole;
    wrong[random() % wrong.size()] ^= static_cast<std::byte>(1U << random() % 8);
    MemorySnapshot snapshot(std::move(wrong));
    market.Clear();
    rejected += ReadFutures(market.state, snapshot).ok() ? 0 : 1;
  }
  EXPECT_GT(rejected, 500);
}

}  // namespace
}  // namespace lockstep
