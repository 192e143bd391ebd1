// The lists of a perpetual contract, read page by page as a Binance client reads them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "history/api/closings.h"
#include "testing/contracts/contract_market.h"
#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"

namespace lockstep {
namespace {

using ::testing::ElementsAre;
using ::testing::FieldsAre;

class ContractListsTest : public RecordingFixture {
 protected:
  static constexpr std::int64_t kUsdt = testing::kUsdt;
  static constexpr SymbolId kContract{testing::kPerpetual};
  static constexpr AccountId kLong{1};
  static constexpr AccountId kShort{2};
  static constexpr HistoryRange kAll{.from_id = {}, .start_ns = 0, .end_ns = {}, .limit = 100'000};

  void Place(AccountId account, std::uint8_t side, std::int64_t price, std::int64_t lots) {
    market_.now_ns += kNsPerMs;
    market_.Send(Bytes(testing::NewOrder{
        .account = account.value(), .side = side, .price = price * 100, .quantity = lots}));
  }
  void Trade(std::int64_t price, std::int64_t lots) {
    Place(kShort, testing::kSell, price, lots);
    Place(kLong, testing::kBuy, price, lots);
  }
  void Change(AccountId account, std::uint8_t change, std::int64_t value) {
    market_.Send(Bytes(
        testing::ChangeHolding{.account = account.value(), .change = change, .value = value}));
  }
  void Pass(int seconds, std::int64_t price) {
    for (int second = 0; second < seconds; ++second) {
      market_.AdvanceSecond(price * kUsdt);
    }
  }

  // Starts history on its directory, lets it catch up with the market, and runs the query.
  void Query(const std::function<void(const HistoryView&)>& query) {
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
      query(view);
      EXPECT_TRUE(view.status().ok());
    });
  }

  // Asks for the last id + 1 until a page is empty, or until it is clear that none will be.
  template <class Read, class Row, class Id>
  static std::vector<Row> PageById(std::size_t limit, Read read, Id Row::* id) {
    std::vector<Row> rows;
    HistoryRange range{.from_id = 0, .start_ns = {}, .end_ns = {}, .limit = limit};
    for (auto page = read(range); !page.empty() && rows.size() < 1'000; page = read(range)) {
      rows.insert(rows.end(), page.begin(), page.end());
      range.from_id = (page.back().*id).value() + 1;
    }
    return rows;
  }

  // Checks that the account's fills and orders add up to `position`, with any page size.
  static void ExpectListsAddUp(const HistoryView& view, AccountId account, std::int64_t position) {
    const auto read_fills = [&](const HistoryRange& range) {
      return view.ContractFills(account, kContract, std::nullopt, range);
    };
    const auto read_orders = [&](const HistoryRange& range) {
      return view.OrdersIn(ContractOrders::kPlain, account, kContract, range);
    };
    const auto fills = read_fills(kAll);
    const auto orders = read_orders(kAll);
    for (const std::size_t limit : {1U, 2U, 3U, 1'000U}) {
      EXPECT_EQ(PageById(limit, read_fills, &StoredFill::trade_id), fills) << limit;
      EXPECT_EQ(PageById(limit, read_orders, &StoredOrder::order_id), orders) << limit;
    }
    std::int64_t lots = 0;
    std::int64_t profit = 0;
    for (const StoredFill& fill : fills) {
      lots += fill.is_buyer ? fill.quantity : -fill.quantity;
      profit += fill.profit;
    }
    EXPECT_EQ(lots, position);
    for (const StoredOrder& order : orders) {
      lots -= order.side == sbe::Side::BUY ? order.cumulative_quantity : -order.cumulative_quantity;
      EXPECT_EQ(view.Order(account, kContract, order.order_id), order);
    }
    EXPECT_EQ(lots, 0);
    for (const StoredIncome& income : view.Incomes(account, kContract, IncomeKind::kProfit, kAll)) {
      profit -= income.amount;
      EXPECT_NE(std::ranges::find(fills, income.trade_id, &StoredFill::trade_id), fills.end());
    }
    EXPECT_EQ(profit, 0);
    EXPECT_TRUE(std::ranges::is_sorted(fills, {}, &StoredFill::time_ns));
    EXPECT_TRUE(std::ranges::is_sorted(
        fills, {}, [](const StoredFill& fill) { return fill.trade_id.value(); }));
    EXPECT_THAT(read_fills({.from_id = {}, .start_ns = {}, .end_ns = {}, .limit = 1}),
                ElementsAre(fills.back()));
  }

  static std::vector<ClosingKind> KindsOfClosings(const HistoryView& view, AccountId account) {
    std::vector<ClosingKind> kinds;
    for (const StoredClosing& closing : view.Closings(account, kContract, std::nullopt, kAll)) {
      kinds.push_back(closing.kind);
      EXPECT_LE(closing.id, limits::kMaxClientVisibleId);
      EXPECT_THAT(view.ContractFills(account, kContract, OrderId(closing.id), kAll),
                  ElementsAre(FillOfClosing(account, closing)));
    }
    return kinds;
  }

  testing::ContractMarket market_{2};
};

TEST_F(ContractListsTest, FillsAndOrdersAddUpToThePositionAfterEveryKindOfClosing) {
  using enum ClosingKind;
  Change(kLong, testing::kMarginType, 1);
  Change(kLong, testing::kLeverage, 50);
  for (const std::int64_t price : {60'000, 58'000}) {
    Trade(price, 100);
    Pass(5, price - 2'000);  // beyond the bankruptcy price, and the insurance fund is empty
  }
  Trade(56'000, 30);
  Place(kShort, testing::kSell, 56'000, 5);
  Place(kShort, testing::kBuy, 56'000, 5);  // a self-trade
  Query([](const HistoryView& view) {
    ExpectListsAddUp(view, kLong, 30);
    ExpectListsAddUp(view, kShort, -30);
  });

  market_.Send(Bytes(testing::DelistContract{}));
  Pass(30 * 60 + 2, 56'100);
  Query([](const HistoryView& view) {
    EXPECT_THAT(KindsOfClosings(view, kLong), ElementsAre(kTakeover, kTakeover, kDelisting));
    EXPECT_THAT(KindsOfClosings(view, kShort),
                ElementsAre(kDeleveraging, kDeleveraging, kDelisting));
    ExpectListsAddUp(view, kLong, 0);
    ExpectListsAddUp(view, kShort, 0);
  });
}

TEST_F(ContractListsTest, AHedgedAccountsTwoClosingsOfOneEntryArePagedOneByOne) {
  Change(kLong, testing::kPositionMode, 1);
  for (const auto& [side, other, held] :
       {std::tuple(testing::kBuy, testing::kSell, sbe::HoldingSide::LONG),
        std::tuple(testing::kSell, testing::kBuy, sbe::HoldingSide::SHORT)}) {
    Place(kShort, other, 60'000, 10);
    market_.Send(Bytes(testing::NewOrder{.account = kLong.value(),
                                         .side = side,
                                         .price = 6'000'000,
                                         .quantity = 10,
                                         .holding_side = static_cast<std::uint8_t>(held)}));
  }
  market_.Send(Bytes(testing::DelistContract{}));
  Pass(30 * 60 + 2, 60'100);
  Query([](const HistoryView& view) {
    EXPECT_EQ(KindsOfClosings(view, kLong).size(), 2U);
    ExpectListsAddUp(view, kLong, 0);
  });
}

TEST_F(ContractListsTest, TheIncomeOfALargeSweepIsPagedToItsEndInBothDirections) {
  constexpr std::int64_t kOrders = 1'050;
  Trade(60'000, kOrders);
  for (std::int64_t order = 0; order < kOrders; ++order) {
    Place(kShort, testing::kBuy, 60'010, 1);
  }
  Place(kLong, testing::kSell, 60'010, kOrders);
  Query([](const HistoryView& view) {
    const auto all = view.Incomes(kLong, std::nullopt, std::nullopt, kAll);
    ASSERT_EQ(all.size(), 2 + 2 * std::size_t{kOrders});
    const auto read_in_steps = [&](const HistoryRange& whole) {
      HistoryRange rest = whole;
      while (view.SkipIncomes(kLong, std::nullopt, std::nullopt, rest)) {
      }
      EXPECT_LT(rest.skip, kRowsPerStep);
      auto page = view.Incomes(kLong, std::nullopt, std::nullopt, rest);
      EXPECT_TRUE(page == view.Incomes(kLong, std::nullopt, std::nullopt, whole));
      return page;
    };
    std::vector<StoredIncome> forward;
    std::vector<StoredIncome> backward;
    for (std::size_t skip = 0; skip <= 5'000; skip += 1'000) {
      HistoryRange range{.from_id = {}, .start_ns = {}, .end_ns = {}, .limit = 1'000, .skip = skip};
      const auto older = read_in_steps(range);
      backward.insert(backward.begin(), older.begin(), older.end());
      range.start_ns = range.end_ns = all.back().time_ns;
      const auto newer = read_in_steps(range);
      forward.insert(forward.end(), newer.begin(), newer.end());
    }
    EXPECT_TRUE(backward == all);
    EXPECT_TRUE(std::ranges::equal(forward, std::span(all).subspan(2)));
    std::set<std::uint64_t> ids;
    std::int64_t sum = 0;
    for (const StoredIncome& income : all) {
      ids.insert(income.id);
      sum += income.amount;
    }
    EXPECT_EQ(ids.size(), all.size());
    EXPECT_LE(*ids.rbegin(), limits::kMaxClientVisibleId);
    // A profit of 10.50, and fees of 31.50 and 31.50525.
    EXPECT_EQ(sum, 100'000 * kUsdt + 1'050'000'000 - 3'150'000'000 - 3'150'525'000);
  });
}

TEST_F(ContractListsTest, ModificationsKeepTheOldTermsAndTheirCountAcrossRestarts) {
  const auto replace = [&](std::int64_t price, std::int64_t lots) {
    market_.Send(Bytes(
        testing::ReplaceOrder{.order_id = 1, .new_price = price * 100, .new_quantity = lots}));
  };
  Place(kLong, testing::kBuy, 59'000, 10);
  replace(59'001, 12);
  Query([](const HistoryView&) {});
  replace(59'002, 12);
  Query([](const HistoryView&) {});
  Place(kShort, testing::kSell, 59'002, 1);
  market_.Send(Bytes(testing::AmendOrder{.order_id = 1, .new_quantity = 8}));
  replace(59'003, 9);
  Query([](const HistoryView& view) {
    using ::testing::_;
    EXPECT_THAT(view.Modifications(kLong, kContract, OrderId(1), kAll),
                ElementsAre(FieldsAre(_, 1U, 5'900'000, 5'900'100, 10, 12, _),
                            FieldsAre(_, 2U, 5'900'100, 5'900'200, 12, 12, _),
                            FieldsAre(_, 3U, 5'900'200, 5'900'200, 12, 8, _),
                            FieldsAre(_, 4U, 5'900'200, 5'900'300, 8, 9, _)));
  });
}

TEST_F(ContractListsTest, OpenInterestIsTheLastSampleOfEachPeriodThatHasEnded) {
  const std::int64_t start_ns = CandleOpenNs(CandleInterval::k1h, market_.now_ns);
  for (int period = 0; period < 4; ++period) {
    Trade(60'000, 10);
    Pass(300, 60'000);
  }
  const auto at = [&](std::int64_t minutes, std::int64_t lots) {
    return StoredOpenInterest{
        .time_ns = start_ns + minutes * kNsPerMinute, .quantity = lots, .mark = 60'000 * kUsdt};
  };
  Query([&](const HistoryView& view) {
    using enum CandleInterval;
    const auto read = [&](CandleInterval period, const HistoryRange& range) {
      return view.OpenInterests(kContract, period, range, market_.now_ns);
    };
    EXPECT_THAT(read(k5m, kAll), ElementsAre(at(5, 10), at(10, 20), at(15, 30), at(20, 40)));
    EXPECT_THAT(read(k15m, kAll), ElementsAre(at(15, 30)));
    EXPECT_THAT(read(k15m, {}), ElementsAre(at(15, 30)));
    EXPECT_THAT(read(k1h, {}), ElementsAre());
    EXPECT_THAT(read(k5m, {.from_id = {}, .start_ns = {}, .end_ns = {}, .limit = 2}),
                ElementsAre(at(15, 30), at(20, 40)));
    EXPECT_THAT(
        read(k5m, {.from_id = {}, .start_ns = at(10, 0).time_ns, .end_ns = at(15, 0).time_ns}),
        ElementsAre(at(10, 20), at(15, 30)));
  });
}

}  // namespace
}  // namespace lockstep
