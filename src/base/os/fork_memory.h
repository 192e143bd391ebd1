// A fork copies the page table, and the caller waits meanwhile: the more memory a process has, the
// longer.
#pragma once

#include <cstddef>
#include <span>

namespace lockstep {

// Excludes the whole pages inside `memory` from every later fork: the child must not touch them.
// For rings and buffers that a snapshot does not need. A failure is ignored: the fork is only
// slower.
void KeepOutOfForks(std::span<std::byte> memory);

}  // namespace lockstep
