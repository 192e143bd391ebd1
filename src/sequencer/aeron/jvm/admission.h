// Whether a starting node may take part in elections.
#pragma once

#include <cstdint>

namespace lockstep {

// Node.java uses the same numbers.
enum class Admission : std::uint8_t {
  kNever = 0,         // the node must stop
  kAtStart = 1,       // there is no leader; other nodes may be starting too
  kBehindLeader = 2,  // the other nodes are trading, and this node joins them
};

}  // namespace lockstep
