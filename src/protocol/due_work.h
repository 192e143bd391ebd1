// Due work is what the engine does in an entry before its commands. It includes the later parts of
// a CancelAll; no other due work has a request id in its events.
#pragma once

#include <cstdint>

namespace lockstep {

// The commandIndex of the events of due work.
inline constexpr std::uint16_t kDueWorkIndex = UINT16_MAX;

}  // namespace lockstep
