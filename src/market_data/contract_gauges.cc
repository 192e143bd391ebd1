#include "market_data/contract_gauges.h"

#include <algorithm>
#include <cstdlib>

#include "base/time_units.h"

namespace lockstep {

void ContractGauges::Take(SymbolId symbol, const ContractMark& mark) {
  const std::lock_guard lock(mutex_);
  marks_[symbol] = mark;
}

ContractGauges::Summary ContractGauges::Read(std::int64_t engine_ns) const {
  const std::lock_guard lock(mutex_);
  Summary summary;
  for (const auto& [symbol, mark] : marks_) {
    if (mark.time_ns / kNsPerSecond < engine_ns / kNsPerSecond) {
      continue;
    }
    summary.lowest_fund_equity = summary.contracts++ == 0
                                     ? mark.fund_equity
                                     : std::min(summary.lowest_fund_equity, mark.fund_equity);
    summary.fund_debts += mark.fund_lots == 0 ? std::max<std::int64_t>(0, -mark.fund_equity) : 0;
    if (mark.open_interest != 0) {
      const double share =
          static_cast<double>(std::abs(mark.fund_lots)) / static_cast<double>(mark.open_interest);
      summary.max_fund_share = std::max(summary.max_fund_share, share);
    }
    summary.stale += mark.is_stale ? 1U : 0U;
    summary.behind += mark.is_behind ? 1U : 0U;
  }
  return summary;
}

}  // namespace lockstep
