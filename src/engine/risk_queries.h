// Responds to the operator's query for open interest and for the accounts nearest to liquidation.
//
// Cost: a page covers kAccountsPerRiskPage accounts, so that orders are executed between pages.
#pragma once

#include <cstdint>

#include "engine/engine_parts.h"
#include "engine/events/event_writer.h"

namespace lockstep {

// Writes a MarginRow for each account of the page whose weakest margin group has at least this
// margin ratio. Page 0 begins with an OpenInterestRow for each contract.
QuerySummary QueryRisk(EngineParts& parts, std::uint64_t page, std::uint64_t min_ratio_ppm);

inline constexpr std::uint32_t kAccountsPerRiskPage = 512;

}  // namespace lockstep
