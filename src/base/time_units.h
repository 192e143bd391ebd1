// Conversion factors between time units.
#pragma once

#include <cstdint>

namespace lockstep {

inline constexpr std::int64_t kNsPerUs = 1'000;
inline constexpr std::int64_t kNsPerMs = 1'000'000;
inline constexpr std::int64_t kNsPerSecond = 1'000'000'000;
inline constexpr std::int64_t kNsPerMinute = 60 * kNsPerSecond;
inline constexpr std::int64_t kNsPerHour = 60 * kNsPerMinute;
inline constexpr std::int64_t kNsPerDay = 24 * kNsPerHour;
inline constexpr std::int64_t kMsPerSecond = 1'000;
inline constexpr std::int64_t kMsPerHour = kNsPerHour / kNsPerMs;
inline constexpr std::int64_t kMsPerDay = kNsPerDay / kNsPerMs;

}  // namespace lockstep
