// Request results migrate with a symbol, so that a retry on the target gets its first result.
#pragma once

#include <cstdint>

#include "engine/dedup/deduplicator.h"
#include "engine/events/event_writer.h"
#include "engine/state/current_command.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

// Remembers a result from another cluster. Returns NONE or REQUEST_TABLE_FULL.
RejectReason ImportRequest(Deduplicator& deduplicator, const MigratedRequest& part);

// Selects a page of remembered results.
struct RequestPage {
  std::int64_t since;   // only results with a later log position
  std::uint64_t after;  // the place of the previous page's last row; 0: the first page
  std::uint32_t max_rows;
};

// Writes one page of results as SymbolParts. Sequenced requests come first, by the slot of their
// series, which does not change. The others follow in pages from the newest to the oldest, so a row
// may repeat, but none is missed. `second`: the engine's time.
[[nodiscard]] QuerySummary ExportRequests(const Deduplicator& deduplicator, std::uint32_t second,
                                          const RequestPage& page, EventWriter& events);

}  // namespace lockstep
