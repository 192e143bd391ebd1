// The process's limit on open files and sockets.
#pragma once

#include <cstddef>

namespace lockstep {

// Raises the soft limit to the hard limit and returns the limit in effect.
std::size_t RaiseDescriptorLimit();

// Whether a new descriptor is among the last few that the limit allows. If so, close the client's
// socket, so that the log, snapshots and history can always open their files.
[[nodiscard]] bool IsReservedDescriptor(int descriptor);

}  // namespace lockstep
