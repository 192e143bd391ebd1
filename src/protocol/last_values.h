// The highest values of the schema enums that grow most often. The generated code throws on an
// unknown value, so check external values against these constants before converting them.
#pragma once

#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

inline constexpr sbe::RejectReason::Value kLastRejectReason = sbe::RejectReason::HAS_SHORTFALL;
inline constexpr sbe::EndReason::Value kLastEndReason = sbe::EndReason::FILL_LIMIT;

// Whether a command rejected for this reason definitely had no effect. A request that is too old to
// be remembered may have been executed earlier.
constexpr bool IsDefiniteReject(sbe::RejectReason::Value reason) {
  return reason != sbe::RejectReason::NONE && reason <= kLastRejectReason &&
         reason != sbe::RejectReason::REQUEST_ID_TOO_OLD &&
         reason != sbe::RejectReason::NUMBER_FORGOTTEN;
}

}  // namespace lockstep
