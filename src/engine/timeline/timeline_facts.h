// Lists what a reconciliation must know about this cluster. Works under any rules.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/events/event_writer.h"
#include "engine/state/engine_state.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

// The max number that a repair may set: half of what fits the 39 bits in a fact's `place` cursor.
inline constexpr std::uint64_t kMaxTransferNumber = std::uint64_t{1} << 38U;

// Finds the first fact after `place`, which starts at 0, and advances `place` to it. Returns false
// at the end. Open transfers precede crossings, so a transfer that ends meanwhile is not missed.
[[nodiscard]] bool NextTimelineFact(const EngineState& state, std::uint64_t& place,
                                    TimelineFact& fact);

void WriteTimelineReport(EventWriter& events, const TimelineState& timeline, std::int64_t result);

// Writes a TimelineReport and the facts after `place`. The first page ends after the pairs.
[[gnu::cold]] QuerySummary QueryTimeline(const EngineState& state, EventWriter& events,
                                         std::uint64_t place, std::uint32_t max_rows);
// Writes the RECEIPT of a withdrawal or, if `withdrawal` is 0, of a deposit.
[[gnu::cold]] QuerySummary QueryReceipt(const EngineState& state, EventWriter& events,
                                        std::uint64_t withdrawal, std::string_view deposit);

}  // namespace lockstep
