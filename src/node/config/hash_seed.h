// Gives an engine a secret seed, so that no client can choose ids that collide in its hash tables.
#pragma once

#include <cstdint>
#include <random>

#include "engine/config/engine_limits.h"

namespace lockstep {

[[nodiscard]] inline EngineLimits WithSeed(EngineLimits limits) {
  std::random_device random;
  limits.hash_seed = std::uint64_t{random()} << 32U | random();
  return limits;
}

}  // namespace lockstep
