// Whether a node that starts may take part in elections.
#pragma once

#include <cstdint>

namespace lockstep {

// Node.java uses the same numbers.
enum class Admission : std::uint8_t {
  kNever = 0,         // the node must stop
  kAtStart = 1,       // no node leads; other nodes may be starting too
  kBehindLeader = 2,  // the other nodes trade, and this node joins them
};

}  // namespace lockstep
