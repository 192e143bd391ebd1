// The size of the socket buffers that the kernel actually grants.
//
// The kernel silently limits a requested size to net.core.rmem_max and wmem_max, and drops
// datagrams that do not fit. So the actual size limits how much the members send unacknowledged.
#pragma once

#include "base/status.h"

namespace lockstep {

// The requested size for each socket between members, in both directions. It holds a few
// milliseconds of orders at the peak rate.
inline constexpr int kRequestedSocketBytes = 2 << 20;

// Requests a receive buffer and a send buffer of `wanted_bytes`, and returns the smaller granted
// size. 0: no socket can be opened.
[[nodiscard]] int GrantedSocketBytes(int wanted_bytes);

// kUnavailable: the kernel grants less than kRequestedSocketBytes; the message says what to change.
[[nodiscard]] Status CheckSocketBuffers();

}  // namespace lockstep
