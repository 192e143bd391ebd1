// Lists the accounts that are disabled or hold funds, one bounded page at a time.
// Threads: the engine thread.
#pragma once

#include <cstdint>

#include "engine/engine_parts.h"
#include "engine/events/event_writer.h"

namespace lockstep {

// Skips `skip` accounts. Then writes an AccountDefinition for each listed account, followed by its
// BalanceRows unless `only_disabled`. A futures wallet counts as locked funds. The summary's `rows`
// counts the accounts examined.
[[gnu::cold]] QuerySummary QueryAccountList(EngineParts& parts, std::uint64_t skip,
                                            bool only_disabled);

}  // namespace lockstep
