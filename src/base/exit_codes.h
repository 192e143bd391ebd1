// The exit codes of `lockstep`; 0 is success. Scripts and the units in deploy/ depend on them.
#pragma once

#include "base/status.h"

namespace lockstep {

// The command or the start failed; another attempt may succeed.
inline constexpr int kExitFailed = 1;
// The command line, the settings or the keys are invalid. A restart does not help.
inline constexpr int kExitBadInput = 2;
// A reader of the event ring is blocked. Restart the process.
inline constexpr int kExitStalled = 3;
// The log cannot continue: Aeron has stopped, the disk is full, or an entry needs a newer program.
inline constexpr int kExitLogFailed = 4;
// This node's state differs from the cluster's. An operator must decide which is right.
inline constexpr int kExitDiverged = 5;
// This node cannot join with its data, and may not heal itself. An operator must reseed it.
inline constexpr int kExitNeedsReseed = 6;
// As in a shell: a child process could not be executed.
inline constexpr int kExitCannotExecute = 127;
// As in a shell: a signal interrupted the demo's start.
inline constexpr int kExitInterrupted = 130;

[[nodiscard]] inline int ExitCodeOf(const Status& error) {
  return error.code() == StatusCode::kInvalidArgument ? kExitBadInput : kExitFailed;
}

}  // namespace lockstep
