// The settings of a member for the Java side: `key=value` lines, which Settings.java reads.
#pragma once

#include <string>

#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

[[nodiscard]] std::string AeronSettingsText(const AeronOptions& options);

}  // namespace lockstep
