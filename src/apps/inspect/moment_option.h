// The option `--at`.
#pragma once

#include <string>

#include "base/status.h"
#include "recovery/replay/log_source.h"

namespace lockstep {

// Empty text is the end of the log. kInvalidArgument: the text is neither a position nor a past time.
[[nodiscard]] Result<LogMoment> ParseLogMoment(const std::string& text);

}  // namespace lockstep
