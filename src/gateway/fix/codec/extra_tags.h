// Extra tags are those that FIX 4.4 allows in a message, but that lockstep-fix44.xml does not list
// for it. A purely informational tag is accepted. Any other extra tag has a meaning that the
// exchange would ignore, so the request must be refused.
//
// Each function requires a valid message of the standard dialect.
// Threads: any.
#pragma once

#include <string>

#include "gateway/fix/codec/message.h"

namespace lockstep::fix {

// Cost: one table lookup for each field.
[[nodiscard]] bool HasExtraTags(const Message& message);

// Names the first extra tag that is not purely informational. Empty if there is none.
[[nodiscard]] std::string WhyUnsupported(const Message& message);

}  // namespace lockstep::fix
