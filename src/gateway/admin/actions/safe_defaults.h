// The terms that a symbol or contract gets unless the operator names others, and the terms that are
// refused because they would break an invariant of docs/solvency.md. Both apply since rules 8.
#pragma once

#include <cstdint>
#include <string_view>

#include "gateway/api/parameter_reader.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Of a new symbol with this name: a price band, and limits for what one account may have open.
[[nodiscard]] FilterInfo DefaultFilters(std::string_view symbol, std::uint32_t rules);

// These let the reader fail, with the reason.
void CheckSafeFees(ParameterReader& reader, std::int32_t maker_ppm, std::int32_t taker_ppm);
void CheckSafeTiers(ParameterReader& reader, const TierRows& tiers, std::int32_t maker_ppm,
                    std::int32_t taker_ppm);

// `cap`, or the lower limit that the engine applies anyway: the published cap is the one in force.
[[nodiscard]] std::int64_t SafeFundingCap(std::int64_t cap, const TierRows& tiers,
                                          std::uint32_t rules);

}  // namespace lockstep
