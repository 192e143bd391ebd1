// Combines the results of several history queries into one page.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <utility>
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

// Returns the page that `range` selects from the rows of many sources, such as all contracts.
// `read(source, range)` returns one source's page, sorted by `key`. At equal keys, earlier sources
// come first. Requires range.skip == 0.
//
// Cost: O(sources + limit × log sources) rows. The first read asks each source for an even share of
// the page. A source is read again only if all its rows so far are on the page.
template <class Row, class Key, class Read>
std::vector<Row> MergeSources(std::size_t sources, const HistoryRange& range, Key Row::* key,
                              const Read& read) {
  if (sources == 0 || range.limit == 0) {
    return {};
  }
  if (sources == 1) {
    return read(std::size_t{0}, range);
  }
  std::vector<std::vector<Row>> pages(sources);
  std::vector<std::pair<std::size_t, Row*>> chosen;  // with their sources
  HistoryRange share = range;
  share.limit = 0;
  // A source has no more to add once one of its rows misses the page, or it returns too few rows.
  for (std::vector<std::size_t> taken(sources);
       share.limit < range.limit && std::ranges::max(taken) == share.limit;) {
    const std::size_t given = share.limit;
    share.limit = std::min(range.limit, std::max(3 * given, range.limit / sources + 2));
    chosen.clear();
    for (std::size_t source = 0; source < sources; ++source) {
      if (std::exchange(taken[source], 0) == given) {
        pages[source] = read(source, share);
      }
      for (Row& row : pages[source]) {
        chosen.emplace_back(source, &row);
      }
    }
    std::ranges::sort(chosen, {},
                      [key](const auto& one) { return std::pair(one.second->*key, one); });
    const auto excess =
        static_cast<std::ptrdiff_t>(chosen.size() - std::min(chosen.size(), range.limit));
    const auto first = range.HasLowerBound() ? chosen.end() - excess : chosen.begin();
    chosen.erase(first, first + excess);
    for (const auto& [source, row] : chosen) {
      ++taken[source];
    }
  }
  std::vector<Row> rows;
  rows.reserve(chosen.size());
  for (const auto& [source, row] : chosen) {
    rows.push_back(std::move(*row));
  }
  return rows;
}

}  // namespace lockstep
