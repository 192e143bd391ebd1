// Finds free ports on 127.0.0.1 for the demo's servers.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

[[nodiscard]] inline std::string LoopbackAddress(int port) {
  return "127.0.0.1:" + std::to_string(port);
}

// Whether `count` consecutive ports are free for both TCP and UDP.
[[nodiscard]] bool ArePortsFree(int first, int count);

// Returns the first of `count` consecutive free ports: `usual`, or else a later one, which it
// announces on stderr. kUnavailable: a hundred tries have failed.
[[nodiscard]] Result<int> FindFreePorts(int usual, int count);

}  // namespace lockstep
