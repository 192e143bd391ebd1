// Restarts this process with the same arguments and process id. An exec is necessary because a
// process can create a Java virtual machine only once.
#pragma once

namespace lockstep {

// Returns only on failure, which is reported on stderr. No thread, lock or socket survives, but
// the addresses of known names do. Any thread may call this.
void RestartProcess();

}  // namespace lockstep
