// The paging parameters of history queries: the first id, startTime, endTime and limit.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string_view>
#include <vector>

#include "gateway/api/parameter_reader.h"
#include "history/api/history.h"

namespace lockstep {

// The default and the maximum number of rows in a response.
inline constexpr std::uint32_t kDefaultRows = 500;
inline constexpr std::uint32_t kMaxRows = 1'000;

struct RangeParameters {
  std::string_view from_id_name = {};  // empty: the endpoint has no such parameter
  std::uint32_t default_limit = kDefaultRows;
  std::uint32_t max_limit = kMaxRows;
  int max_hours = 0;  // between startTime and endTime; 0: unlimited
};

// Errors: kInvalidParameter if endTime is before startTime, kLookupTooBig beyond `max_hours`.
[[nodiscard]] HistoryRange ReadRange(ParameterReader& reader, const RangeParameters& parameters);

// Merges `more` into `rows`, both sorted by time, and keeps the rows that a single query with
// `range` would have returned.
template <class Row>
void MergeRange(std::vector<Row>& rows, const std::vector<Row>& more, const HistoryRange& range,
                std::int64_t Row::* time_ns) {
  std::vector<Row> merged;
  merged.reserve(rows.size() + more.size());
  std::ranges::merge(rows, more, std::back_inserter(merged), {}, time_ns, time_ns);
  const auto kept = static_cast<std::ptrdiff_t>(std::min(merged.size(), range.limit));
  const auto first = range.start_ns ? merged.begin() : merged.end() - kept;
  rows.assign(first, first + kept);
}

}  // namespace lockstep
