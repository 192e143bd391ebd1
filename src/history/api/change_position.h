// The log position in the key of a StoredChange.
#pragma once

#include <cstdint>

#include "base/strong_id.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/due_work.h"

namespace lockstep {

// A large CancelAll continues in later entries, which also hold other due work. History stores all
// these later parts under one negative position, with the command index kDueWorkIndex.
[[nodiscard]] constexpr std::int64_t PositionOfLaterParts(const RequestId& id) {
  return static_cast<std::int64_t>(id.high ^ id.low) | INT64_MIN;
}

[[nodiscard]] inline std::int64_t ChangePositionOf(sbe::ExecutionReport& report) {
  const RequestId id{.high = report.reply().requestIdHigh(), .low = report.reply().requestIdLow()};
  return report.header().commandIndex() == kDueWorkIndex && !id.IsNone()
             ? PositionOfLaterParts(id)
             : report.header().position();
}

}  // namespace lockstep
