#include "gateway/binance/common/history_range.h"

#include <string>

#include "base/time_units.h"

namespace lockstep {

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
  if (parameters.max_hours != 0 && range.start_ns && range.end_ns &&
      *range.end_ns - *range.start_ns > parameters.max_hours * kNsPerHour + kNsPerMs) {
    reader.Fail(ErrorKind::kLookupTooBig, std::to_string(parameters.max_hours));
  }
  return range;
}

}  // namespace lockstep
