// Turns the events of perpetual contracts into rows: income, funding, candles of the mark price,
// index price and premium, open interest, order indexes, margin changes and closings.
//
// The current candles stay in memory. They load at a contract's first mark price after startup.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>

#include "base/status.h"
#include "history/api/funding_index.h"
#include "history/api/history.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

class ContractFold {
 public:
  explicit ContractFold(const HistoryStore& store) : store_(store) {}

  // Reads the stored fundings. Call it before the first event.
  [[nodiscard]] Status Load();
  [[nodiscard]] const FundingIndex& fundings() const { return fundings_; }

  // Accepts an ExecutionReport of any symbol. `is_new`: the result of OrderFold::Apply.
  void OnReport(std::span<const std::byte> event, bool is_new, RowBatch& rows);
  void OnPositionUpdate(std::span<const std::byte> event, RowBatch& rows);
  // Fails if the current candles are unreadable. Nothing has changed then, and the caller may retry
  // the event.
  [[nodiscard]] Status OnMarkPrice(std::span<const std::byte> event, RowBatch& rows);

 private:
  static constexpr std::array kSeries = {PriceSeries::kMark, PriceSeries::kIndex,
                                         PriceSeries::kPremium};
  static constexpr std::array kIntervals = {CandleInterval::k1m, CandleInterval::k1h,
                                            CandleInterval::k1d};
  using Candles = std::array<std::array<Candle, kIntervals.size()>, kSeries.size()>;

  [[nodiscard]] Result<Candles*> CandlesOf(SymbolId symbol);

  const HistoryStore& store_;
  std::unordered_map<std::uint32_t, Candles> candles_;
  FundingIndex fundings_;
  // Income and closing rows are numbered within their log entry.
  std::int64_t log_position_ = 0;
  std::uint32_t incomes_ = 0;
  std::uint32_t closings_ = 0;
  std::string value_;  // reused buffer
};

}  // namespace lockstep
