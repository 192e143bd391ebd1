// Validates the definitions of assets and symbols: §7 of docs/reference/matching.md.
#pragma once

#include <cstdint>

#include "engine/book/records.h"
#include "engine/state/account_profiles.h"
#include "engine/state/engine_state.h"

namespace lockstep {

// Whether a name is printable, not empty, and padded with zeros.
[[nodiscard]] bool IsValidPaddedName(const char (&name)[16]);
[[nodiscard]] bool IsKnownTradingStatus(std::uint32_t rules, std::uint8_t status);
[[nodiscard]] bool AreValidSymbolRules(const Filters& filters, const FeeRates& fees);
// Requires that the record's assets exist.
[[nodiscard]] bool IsValidSymbol(const EngineState& state, const SymbolRecord& record);

}  // namespace lockstep
