// Conversion factors between time units.
#pragma once

#include <cstdint>

namespace lockstep {

inline constexpr std::int64_t kNsPerUs = 1'000;
inline constexpr std::int64_t kNsPerMs = 1'000'000;
inline constexpr std::int64_t kNsPerSecond = 1'000'000'000;
inline constexpr std::int64_t kMsPerSecond = 1'000;

}  // namespace lockstep
