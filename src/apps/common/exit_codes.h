// Non-zero exit codes of the operator commands.
#pragma once

namespace lockstep {

inline constexpr int kExitFailed = 1;
inline constexpr int kExitBadInput = 2;

}  // namespace lockstep
