// fork() blocks its caller while it copies the page tables, so it slows down as the process grows.
#pragma once

#include <cstddef>
#include <span>

namespace lockstep {

// Excludes the whole pages inside `memory` from all later forks; the child must not touch them. Use
// it for rings and buffers that a snapshot does not need. Errors are ignored, because they only
// make the fork slower.
void KeepOutOfForks(std::span<std::byte> memory);

}  // namespace lockstep
