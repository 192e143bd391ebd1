// Compares the answers of history with those of the simple model.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "history/api/history.h"
#include "protocol/candle.h"
#include "testing/history_recording/naive_history.h"

namespace lockstep {

// Compares all rows of all tables completely.
void ExpectSameRows(const HistoryView& view, const NaiveHistory& naive);
// Compares the candles up to `now_ns` of all symbols and of all intervals, except intervals with
// too many candles for the simple model.
void ExpectSameCandles(const HistoryView& view, const NaiveHistory& naive, std::int64_t now_ns);
void ExpectSameCandles(const std::vector<Candle>& candles, const std::vector<Candle>& expected);

// Asks and waits for the answer. A timeout fails the test.
void AskAndWait(History& history, std::int64_t position,
                const std::function<void(const HistoryView&)>& question);

}  // namespace lockstep
