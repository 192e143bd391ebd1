// What the operators' commands return besides 0.
#pragma once

namespace lockstep {

inline constexpr int kExitFailed = 1;
inline constexpr int kExitBadInput = 2;

}  // namespace lockstep
