// The fundings of all contracts in the order of time. The store has them only by contract.
//
// Cost: 32 bytes of memory for each funding, or 35 kB a year for a contract that has three a day.
// Threads: one.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "history/api/history.h"

namespace lockstep {

class FundingIndex {
 public:
  FundingIndex() = default;
  explicit FundingIndex(std::vector<ContractFunding> rows) : rows_(std::move(rows)) {
    std::ranges::sort(rows_, {}, KeyOf);
  }

  void Add(const ContractFunding& row) {
    rows_.insert(std::ranges::upper_bound(rows_, KeyOf(row), {}, KeyOf), row);
  }

  // See HistoryView::AllFundings.
  [[nodiscard]] std::vector<ContractFunding> Read(const HistoryRange& range) const {
    const auto time_of = [](const ContractFunding& row) { return row.funding.time_ns; };
    const auto begin = std::ranges::lower_bound(rows_, range.start_ns.value_or(0), {}, time_of);
    const auto end =
        std::ranges::upper_bound(begin, rows_.end(), range.end_ns.value_or(INT64_MAX), {}, time_of);
    const auto count =
        static_cast<std::ptrdiff_t>(std::min(range.limit, static_cast<std::size_t>(end - begin)));
    const auto first = range.start_ns ? begin : end - count;
    return {first, first + count};
  }

 private:
  static std::pair<std::int64_t, SymbolId> KeyOf(const ContractFunding& row) {
    return {row.funding.time_ns, row.symbol};
  }

  std::vector<ContractFunding> rows_;
};

}  // namespace lockstep
