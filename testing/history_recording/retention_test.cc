// History with a retention period must drop expired rows and nothing else.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "history/history_recorder.h"
#include "testing/history_recording/history_comparison.h"
#include "testing/history_recording/history_market.h"
#include "testing/history_recording/recording_fixture.h"

namespace lockstep {
namespace {

using ::testing::IsEmpty;

constexpr HistoryRange kWhole{.from_id = {}, .start_ns = {}, .end_ns = {}, .limit = 1'000'000};
constexpr std::int64_t kKeepSeconds = 3'600;

class RetentionTest : public RecordingFixture {
 protected:
  RetentionTest() {
    options_.keep_seconds = kKeepSeconds;
    options_.rows_per_file = 1;  // RocksDB compacts as soon as there are 24 files
  }

  // Waits after each entry, because several entries could otherwise share one file.
  void WriteFiles(HistoryMarket& market, HistoryRecorder& recorder, int files) {
    for (int i = 0; i < files; ++i) {
      market.ApplyRandomEntry(10);
      QueryAndWait(recorder, market.position(), [](const HistoryView&) {});
    }
  }

  HistoryOptions options_ = Options();
};

// The number of expired closed orders, and how many of them are still stored.
struct Count {
  std::size_t old = 0;
  std::size_t old_stored = 0;
};

Count CompareOrders(const HistoryView& view, const NaiveHistory& naive, std::int64_t since_ns) {
  Count count;
  for (const auto& [key, order] : naive.orders()) {
    const auto found = view.Order(order.account, order.symbol, order.order_id);
    if (order.is_open || order.updated_ns >= since_ns) {
      EXPECT_EQ(found, order);
    } else {
      ++count.old;
      count.old_stored += found ? 1U : 0U;
    }
    if (order.is_open && !order.client_order_id.empty()) {
      EXPECT_EQ(view.OrderByClientId(order.account, order.symbol, order.client_order_id), order);
    }
  }
  return count;
}

template <class Row>
void ExpectNewRows(const std::vector<Row>& found, const std::vector<Row>& all,
                   std::int64_t since_ns) {
  for (const Row& row : all) {
    if (row.time_ns >= since_ns) {
      EXPECT_NE(std::ranges::find(found, row), found.end()) << row.time_ns;
    }
  }
}

TEST_F(RetentionTest, OnlyExpiredRowsAreDropped) {
  HistoryMarket market(21);
  auto recorder = Open(market, options_);
  market.SetUp();
  market.Lead();
  Count orders;
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  do {
    ASSERT_LT(std::chrono::steady_clock::now(), deadline);
    WriteFiles(market, *recorder, 100);
    const std::int64_t since_ns = market.now_ns() - kKeepSeconds * 1'000'000'000;
    QueryAndWait(*recorder, market.position(), [&](const HistoryView& view) {
      const NaiveHistory& naive = market.naive();
      orders = CompareOrders(view, naive, since_ns);
      for (const auto& [symbol, trades] : naive.trades()) {
        ExpectNewRows(view.Trades(symbol, kWhole), trades, since_ns);
        ExpectNewRows(view.AggregateTrades(symbol, kWhole), naive.AggregateTrades(symbol),
                      since_ns);
        EXPECT_EQ(view.Candles(symbol, CandleInterval::k1d, kWhole, market.now_ns()).size(),
                  naive.Candles(symbol, CandleInterval::k1d, market.now_ns()).size());
      }
    });
  } while (orders.old < 100 || orders.old_stored > orders.old / 2);
  EXPECT_THAT(Warnings(), IsEmpty());
}

// Market data continues from the newest trade, however long ago it was.
TEST_F(RetentionTest, TheNewestTradeOfAQuietSymbolIsKept) {
  HistoryMarket market(22);
  // The first file is already at the last level, so only its age makes RocksDB rewrite it.
  options_.keep_seconds = 4;
  auto recorder = Open(market, options_);
  market.SetUp();
  market.Lead();
  while (market.naive().trades().size() < HistoryMarket::kSymbols) {
    WriteFiles(market, *recorder, 1);
  }
  const auto trades = market.naive().trades();
  const auto is_reduced = [&] {
    std::size_t stored = 0;
    QueryAndWait(*recorder, market.position(), [&](const HistoryView& view) {
      stored = 0;
      for (const auto& [symbol, all] : trades) {
        const auto found = view.Trades(symbol, kWhole);
        ASSERT_FALSE(found.empty());
        EXPECT_EQ(found.back(), all.back());
        stored += found.size();
      }
    });
    return stored == trades.size();
  };
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (!is_reduced()) {
    ASSERT_LT(std::chrono::steady_clock::now(), deadline);
    for (int i = 0; i < 30; ++i) {
      market.Apply({}, options_.keep_seconds * 1'000'000'000);
      QueryAndWait(*recorder, market.position(), [](const HistoryView&) {});
    }
  }
  recorder.reset();
  const auto again = OpenOnly(market, options_);
  const auto markets = again->LoadMarkets();
  ASSERT_TRUE(markets.has_value());
  ASSERT_EQ(markets->size(), trades.size());
  for (const StoredMarket& one : *markets) {
    EXPECT_EQ(one.last_trade, trades.at(one.symbol).back());
    EXPECT_EQ(one.current[0].close, one.last_trade.price);
  }
}

}  // namespace
}  // namespace lockstep
