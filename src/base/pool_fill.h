// The utilisation of a state machine's pools.
#pragma once

#include <array>
#include <cstdint>

namespace lockstep {

struct PoolFill {
  std::uint32_t used = 0;
  std::uint32_t size = 0;  // capacity
};
// The state machine defines the order; unused entries are 0.
using PoolFills = std::array<PoolFill, 8>;

}  // namespace lockstep
