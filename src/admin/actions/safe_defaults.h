// The default parameters of symbols and contracts, and checks that reject parameters which would
// break an invariant in docs/internals/solvency.md. Both apply from rules 8 on.
#pragma once

#include <cstdint>
#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Returns a new symbol's filters: a price band, and per-account limits on open orders.
[[nodiscard]] FilterInfo DefaultFilters(std::string_view symbol, std::uint32_t rules);

// Both record the reason for a rejection in the reader.
void CheckSafeFees(ParameterReader& reader, std::int32_t maker_ppm, std::int32_t taker_ppm);
void CheckSafeTiers(ParameterReader& reader, const TierRows& tiers, std::int32_t maker_ppm,
                    std::int32_t taker_ppm);

// Clamps `cap` to the limit that the engine applies anyway, so the published cap is the real one.
[[nodiscard]] std::int64_t SafeFundingCap(std::int64_t cap, const TierRows& tiers,
                                          std::uint32_t rules);

}  // namespace lockstep
