// Turns the events of perpetual contracts into rows: incomes, fundings, candles of mark, index and
// premium, the lists of their orders, and what was closed by force.
//
// The current candles are in memory; they are read from the store at a contract's first mark after a
// start.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <unordered_map>

#include "base/status.h"
#include "history/api/history.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

class ContractFold {
 public:
  explicit ContractFold(const HistoryStore& store) : store_(store) {}

  // An ExecutionReport of any symbol.
  void OnReport(std::span<const std::byte> event, RowBatch& rows);
  void OnPositionUpdate(std::span<const std::byte> event, RowBatch& rows);
  // An error: the current candles could not be read; nothing has changed, and the same event may be
  // applied again.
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
  // Incomes and closings have numbers within their entry of the log.
  std::int64_t position_ = 0;
  std::uint32_t incomes_ = 0;
  std::uint32_t closings_ = 0;
  std::string value_;  // reused buffer
};

}  // namespace lockstep
