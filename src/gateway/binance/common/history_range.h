// The paging parameters of history queries: the first id, startTime, endTime, limit and page.
#pragma once

#include <cstdint>
#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "history/api/history.h"
#include "history/api/merge_range.h"

namespace lockstep {

// The default and the maximum number of rows in a response.
inline constexpr std::uint32_t kDefaultRows = 500;
inline constexpr std::uint32_t kMaxRows = 1'000;
// History steps over the rows of all earlier pages, kRowsPerStep at a time.
inline constexpr std::uint32_t kMaxSkippedRows = 250'000;
// The maximum time between startTime and endTime in queries of futures orders and trades.
inline constexpr int kMaxFuturesRangeHours = 7 * 24;

struct RangeParameters {
  std::string_view from_id_name = {};  // empty: the endpoint has no such parameter
  std::uint32_t default_limit = kDefaultRows;
  std::uint32_t max_limit = kMaxRows;
  int max_hours = 0;       // between startTime and endTime; 0: unlimited
  bool has_pages = false;  // whether the endpoint takes `page`, which counts from 1
};

// Errors: kInvalidParameter if endTime is before startTime, or if `page` is 0 or starts beyond
// kMaxSkippedRows; kLookupTooBig beyond `max_hours`.
[[nodiscard]] HistoryRange ReadRange(ParameterReader& reader, const RangeParameters& parameters);

}  // namespace lockstep
