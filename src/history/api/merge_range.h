// Combines the results of several history queries into one page.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <vector>

#include "history/api/history.h"

namespace lockstep {

// Merges `more` into `rows`, both sorted by time, and keeps the rows that a single query with
// `range` would have returned. At equal times, `rows` come first. Requires range.skip == 0.
template <class Row>
void MergeRange(std::vector<Row>& rows, const std::vector<Row>& more, const HistoryRange& range,
                std::int64_t Row::* time_ns) {
  if (more.empty() && rows.size() <= range.limit) {
    return;
  }
  std::vector<Row> merged;
  merged.reserve(rows.size() + more.size());
  std::ranges::merge(rows, more, std::back_inserter(merged), {}, time_ns, time_ns);
  const auto kept = static_cast<std::ptrdiff_t>(std::min(merged.size(), range.limit));
  const auto first = range.HasLowerBound() ? merged.begin() : merged.end() - kept;
  rows.assign(first, first + kept);
}

}  // namespace lockstep
