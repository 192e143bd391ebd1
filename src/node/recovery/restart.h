// Restarts this process with the same arguments and process id. An exec is necessary because a
// process can create a Java virtual machine only once.
#pragma once

#include "base/status.h"

namespace lockstep {

// Returns only on failure, which is reported on stderr. No thread, lock or socket survives, but the
// cache of resolved host names does. Any thread may call this.
void RestartProcess();

// For a node whose history has stopped after a disk error. The next start replays the log into it.
[[noreturn]] void RestartForHistory(const Status& problem);

}  // namespace lockstep
