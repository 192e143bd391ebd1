// Responds to the queries about custody, which only gateways send.
#pragma once

#include <cstdint>

#include "engine/engine_parts.h"
#include "engine/events/event_writer.h"
#include "protocol/query_kind.h"

namespace lockstep {

constexpr bool IsCustodyQuery(QueryKind kind) {
  return (kind >= QueryKind::kCustodyTerms && kind <= QueryKind::kHouseFunds) ||
         kind == QueryKind::kUncredited || kind == QueryKind::kWithdrawing ||
         kind == QueryKind::kShortfalls;
}

// Writes the rows. `account` applies to kAddresses and kWithdrawing; `skip` and `max_rows` apply to
// kWithdrawals, kUncredited and kShortfalls.
QuerySummary QueryCustody(EngineParts& parts, QueryKind kind, std::uint64_t account = 0,
                          std::uint64_t skip = 0, std::uint32_t max_rows = 0);

}  // namespace lockstep
