// `lockstep demo`: a standalone exchange with a generated past, bots, a price feeder and custody.
#pragma once

#include <atomic>

#include "apps/demo/launch/demo_options.h"
#include "base/status.h"

namespace lockstep {

// Prints the addresses, runs until `stop` is set or the time is up, and prints a summary.
// kInvalidArgument: an option cannot be used. Any other error: a process has failed.
[[nodiscard]] Status RunStandaloneDemo(const DemoOptions& options, const std::atomic<bool>& stop);

}  // namespace lockstep
