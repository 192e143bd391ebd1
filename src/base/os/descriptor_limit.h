// The process's limit on open files and sockets.
#pragma once

#include <cstddef>

namespace lockstep {

// Raises the soft limit to the hard limit and returns the limit in effect.
std::size_t RaiseDescriptorLimit();

}  // namespace lockstep
