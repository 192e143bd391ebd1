// The highest values of the schema's enums that grow most often. The generated code throws for a
// value that it does not know, so code that names a value from outside compares it with these first.
#pragma once

#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

inline constexpr sbe::RejectReason::Value kLastRejectReason = sbe::RejectReason::OLD_PRICE;
inline constexpr sbe::EndReason::Value kLastEndReason = sbe::EndReason::NO_EQUITY;

}  // namespace lockstep
