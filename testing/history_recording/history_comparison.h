// Compares history's query results with NaiveHistory.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "history/api/history.h"
#include "history/history_recorder.h"
#include "protocol/candle.h"
#include "testing/history_recording/naive_history.h"

namespace lockstep {

// Compares every field of every row in all tables.
void ExpectSameRows(const HistoryView& view, const NaiveHistory& naive);
// Compares the results of Ask and ReadOpen, which need no write.
void ExpectSameOrders(History& history, std::int64_t position, const NaiveHistory& naive);
// Compares the candles up to `now_ns` for all symbols and intervals.
void ExpectSameCandles(const HistoryView& view, const NaiveHistory& naive, std::int64_t now_ns);
void ExpectSameCandles(const std::vector<Candle>& candles, const std::vector<Candle>& expected);

// Runs a query and waits for it to finish. A timeout fails the test.
void QueryUnwritten(History& history, std::int64_t position,
                    const std::function<void(const HistoryView&)>& query);
// Runs it twice: on the unwritten batch, and after the batch has been written.
void QueryAndWait(HistoryRecorder& history, std::int64_t position,
                  const std::function<void(const HistoryView&)>& query);

}  // namespace lockstep
