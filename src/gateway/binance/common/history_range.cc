#include "gateway/binance/common/history_range.h"

#include <cstddef>
#include <string>
#include <utility>

#include "base/time_units.h"

namespace lockstep {
namespace {

std::size_t ReadSkippedRows(ParameterReader& reader, std::size_t limit) {
  const std::size_t skipped = (reader.Limit("page", 1, UINT32_MAX) - 1) * limit;
  if (skipped <= kMaxSkippedRows) {
    return skipped;
  }
  ApiError error = MakeError(ErrorKind::kInvalidParameter, "page");
  error.message += " Pages reach " + std::to_string(kMaxSkippedRows) +
                   " rows deep; narrow the range with startTime or endTime.";
  reader.Fail(std::move(error));
  return 0;
}

}  // namespace

HistoryRange ReadRange(ParameterReader& reader, const RangeParameters& parameters) {
  HistoryRange range;
  if (!parameters.from_id_name.empty()) {
    if (const auto id = reader.Integer(parameters.from_id_name)) {
      range.from_id = static_cast<std::uint64_t>(*id);
    }
  }
  range.start_ns = reader.TimeNs("startTime");
  range.end_ns = reader.TimeNs("endTime");
  if (range.end_ns && *range.end_ns <= INT64_MAX - kNsPerMs && *range.end_ns % kNsPerMs == 0) {
    // Includes the whole last millisecond.
    *range.end_ns += kNsPerMs - 1;
  }
  if (range.start_ns && range.end_ns && *range.end_ns < *range.start_ns) {
    reader.Fail(ErrorKind::kInvalidParameter, "startTime");
  }
  range.limit = reader.Limit("limit", parameters.default_limit, parameters.max_limit);
  if (parameters.has_pages) {
    range.skip = ReadSkippedRows(reader, range.limit);
  }
  if (parameters.max_hours != 0 && range.start_ns && range.end_ns &&
      *range.end_ns - *range.start_ns > parameters.max_hours * kNsPerHour + kNsPerMs) {
    reader.Fail(ErrorKind::kLookupTooBig, std::to_string(parameters.max_hours));
  }
  return range;
}

}  // namespace lockstep
