#include "testing/history_recording/history_comparison.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <iterator>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/history_recorder.h"
#include "protocol/candle.h"
#include "testing/history_recording/naive_history.h"

namespace lockstep {
namespace {

constexpr std::size_t kAll = 1'000'000;
constexpr HistoryRange kWhole{.from_id = {}, .start_ns = {}, .end_ns = {}, .limit = kAll};

using Pair = std::pair<AccountId, SymbolId>;
using Query = std::function<void(const HistoryView&)>;

void AskAndWait(const std::function<void(const Query&)>& ask, const Query& query) {
  auto done = std::make_shared<std::promise<void>>();
  auto answered = done->get_future();
  ask([&query, done](const HistoryView& view) {
    query(view);
    done->set_value();
  });
  answered.wait();  // without a deadline, because the query uses the caller's variables
}

// A lookup by client order id finds only the last order with that id, and only if the order still
// has it.
void ExpectClientIds(const HistoryView& view, const NaiveHistory& naive) {
  std::map<std::tuple<AccountId, SymbolId, std::string>, int> open;
  for (const auto& [key, order] : naive.orders()) {
    if (order.client_order_id.empty()) {
      continue;
    }
    const auto found = view.OrderByClientId(order.account, order.symbol, order.client_order_id);
    if (order.is_open) {
      ASSERT_TRUE(found.has_value()) << order.client_order_id;
      EXPECT_EQ(*found, order);
    } else if (found) {
      EXPECT_EQ(found->client_order_id, order.client_order_id);
      EXPECT_EQ(*found, naive.orders().at({order.account, order.symbol, found->order_id}));
    }
  }
}

void ExpectSamePrivateRows(const HistoryView& view, const NaiveHistory& naive) {
  std::map<Pair, std::vector<StoredOrder>> orders;
  std::map<AccountId, std::vector<StoredOrder>> open;
  for (const auto& [key, order] : naive.orders()) {
    orders[{order.account, order.symbol}].push_back(order);
    if (order.is_open) {
      open[order.account].push_back(order);
    }
  }
  std::map<Pair, std::vector<StoredFill>> fills;
  std::map<NaiveHistory::OrderKey, std::vector<StoredFill>> fills_of_orders;
  for (const StoredFill& fill : naive.fills()) {
    fills[{fill.account, fill.symbol}].push_back(fill);
    fills_of_orders[{fill.account, fill.symbol, fill.order_id}].push_back(fill);
  }
  for (const auto& [pair, expected] : orders) {
    const auto& [account, symbol] = pair;
    EXPECT_EQ(view.Orders(account, symbol, kWhole), expected);
    std::vector<StoredOrder> open_here;
    std::ranges::copy_if(expected, std::back_inserter(open_here), &StoredOrder::is_open);
    EXPECT_EQ(view.OpenOrders(account, symbol), open_here);
    std::vector<StoredFill> expected_fills = fills[pair];
    std::ranges::sort(expected_fills, {}, [](const StoredFill& fill) {
      return std::pair(fill.trade_id, fill.order_id);
    });
    EXPECT_EQ(view.Fills(account, symbol, std::nullopt, kWhole), expected_fills);
    for (const StoredOrder& order : expected) {
      EXPECT_EQ(view.Order(account, symbol, order.order_id), order);
      EXPECT_EQ(view.Fills(account, symbol, order.order_id, kWhole),
                (fills_of_orders[{account, symbol, order.order_id}]));
    }
  }
  for (const auto& [key, expected] : naive.changes()) {
    const auto& [account, symbol, position, command_index] = key;
    EXPECT_EQ(view.Changes(account, symbol, position, command_index), expected);
  }
  for (const auto& [key, expected] : naive.amendments()) {
    const auto& [account, symbol, order_id] = key;
    EXPECT_EQ(view.Amendments(account, symbol, order_id, kWhole), expected);
  }
  const auto by_match = [](const StoredPrevention& prevention) {
    return std::pair(prevention.match, prevention.order_id);
  };
  for (auto [key, expected] : naive.preventions()) {
    const auto& [account, symbol, order_id] = key;
    std::ranges::sort(expected, {}, by_match);
    EXPECT_EQ(view.Preventions(account, symbol, order_id, kWhole), expected);
    const std::uint64_t match = expected.front().match;
    std::erase_if(expected, [&](const StoredPrevention& one) { return one.match != match; });
    HistoryRange range;
    range.from_id = match;
    EXPECT_EQ(view.Preventions(account, symbol, std::nullopt, range), expected);
  }
  for (const auto& [account, expected] : open) {
    EXPECT_EQ(view.OpenOrders(account, std::nullopt), expected);
  }
}

}  // namespace

void ExpectSameRows(const HistoryView& view, const NaiveHistory& naive) {
  ExpectSamePrivateRows(view, naive);
  ExpectClientIds(view, naive);
  for (const auto& [symbol, trades] : naive.trades()) {
    EXPECT_EQ(view.Trades(symbol, kWhole), trades);
    EXPECT_EQ(view.AggregateTrades(symbol, kWhole), naive.AggregateTrades(symbol));
  }
  const Status status = view.status();
  EXPECT_TRUE(status.ok()) << status.message();
}

void ExpectSameCandles(const std::vector<Candle>& candles, const std::vector<Candle>& expected) {
  ASSERT_EQ(candles.size(), expected.size());
  for (std::size_t i = 0; i < candles.size(); ++i) {
    const auto tie = [](const Candle& c) {
      return std::tie(c.open_ns, c.open, c.high, c.low, c.close, c.volume, c.quote_volume,
                      c.taker_buy_volume, c.taker_buy_quote_volume, c.trade_count, c.first_trade_id,
                      c.last_trade_id);
    };
    ASSERT_TRUE(tie(candles[i]) == tie(expected[i]))
        << "candle " << i << " of " << candles.size() << ", opening at " << candles[i].open_ns;
  }
}

void ExpectSameCandles(const HistoryView& view, const NaiveHistory& naive, std::int64_t now_ns) {
  for (const auto& [symbol, trades] : naive.trades()) {
    for (int i = 0; i < kCandleIntervals; ++i) {
      const auto interval = static_cast<CandleInterval>(i);
      SCOPED_TRACE(CandleIntervalText(interval));
      ExpectSameCandles(view.Candles(symbol, interval, kWhole, now_ns),
                        naive.Candles(symbol, interval, now_ns));
    }
  }
}

void ExpectSameOrders(History& history, std::int64_t position, const NaiveHistory& naive) {
  std::map<AccountId, std::vector<StoredOrder>> open;
  QueryUnwritten(history, position, [&](const HistoryView& view) {
    ExpectClientIds(view, naive);
    for (const auto& [key, order] : naive.orders()) {
      EXPECT_EQ(view.Order(order.account, order.symbol, order.order_id), order);
      EXPECT_FALSE(view.Order(AccountId(order.account.value() + 1), order.symbol, order.order_id));
      if (auto& own = open[order.account]; order.is_open) {
        own.push_back(order);
      }
    }
    EXPECT_TRUE(view.status().ok());
  });
  for (const auto& [account, expected] : open) {
    std::vector<StoredOrder> found;
    const auto read = std::make_shared<std::promise<void>>();
    history.ReadOpen(position, {.account = account}, [&found, read](const OpenPiece& piece) {
      found.insert(found.end(), piece.orders.begin(), piece.orders.end());
      if (piece.max_remaining == 0) {
        read->set_value();
      }
    });
    read->get_future().wait();
    EXPECT_EQ(found, expected);
  }
}

void QueryUnwritten(History& history, std::int64_t position, const Query& query) {
  AskAndWait([&](const Query& wrapped) { history.Ask(position, wrapped); }, query);
}

void QueryAndWait(HistoryRecorder& history, std::int64_t position, const Query& query) {
  QueryUnwritten(history, position, query);
  AskAndWait([&](const Query& wrapped) { history.AskStored(position, wrapped); }, query);
}

}  // namespace lockstep
