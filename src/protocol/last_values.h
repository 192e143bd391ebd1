// The highest values of the schema's enums that grow most often. The generated code throws for a
// value that it does not know, so code that names a value from outside compares it with these first.
#pragma once

#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/RejectReason.h"

namespace lockstep {

inline constexpr sbe::RejectReason::Value kLastRejectReason = sbe::RejectReason::NUMBER_FORGOTTEN;
inline constexpr sbe::EndReason::Value kLastEndReason = sbe::EndReason::NO_EQUITY;

// Whether a command with this reason has certainly changed nothing. A request that is too old to be
// remembered may have been executed before.
constexpr bool IsDefiniteRefusal(sbe::RejectReason::Value reason) {
  return reason != sbe::RejectReason::NONE && reason <= kLastRejectReason &&
         reason != sbe::RejectReason::REQUEST_ID_TOO_OLD &&
         reason != sbe::RejectReason::NUMBER_FORGOTTEN;
}

}  // namespace lockstep
