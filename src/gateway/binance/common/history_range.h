// The parameters that select a page of a list: the id to begin at, startTime, endTime, limit.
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

// Rows of a list, by default and at most.
inline constexpr std::uint32_t kDefaultRows = 500;
inline constexpr std::uint32_t kMaxRows = 1'000;

struct RangeParameters {
  std::string_view from_id_name;  // empty: the list has no such parameter
  std::uint32_t if_not_sent = kDefaultRows;
  std::uint32_t most = kMaxRows;
};

// kInvalidParameter when endTime is before startTime.
[[nodiscard]] HistoryRange ReadRange(ParameterReader& reader, const RangeParameters& parameters);

// kLookupTooBig when both times are given and are further apart than `longest_hours`.
void CheckLookup(ParameterReader& reader, const HistoryRange& range, int longest_hours);

// Adds `more` to `rows`, both sorted by time, and keeps those that one question with `range` would have
// returned.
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
