// Counts allocations: mmap, and malloc and its relatives (which operator new calls).
// memory_counter.cc replaces these functions in the whole test executable.
// Threads: counts only the calls of the thread that created the MemoryCounter.
#pragma once

#include <cstddef>

namespace lockstep::testing {

class MemoryCounter {
 public:
  MemoryCounter();
  ~MemoryCounter();
  MemoryCounter(const MemoryCounter&) = delete;
  MemoryCounter& operator=(const MemoryCounter&) = delete;

  // Calls since this counter was created. Only one counter may exist at a time.
  [[nodiscard]] static std::size_t Calls();
};

}  // namespace lockstep::testing
