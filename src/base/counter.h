// A metrics counter: one thread increments it, and other threads read it.
#pragma once

#include <atomic>
#include <cstdint>

namespace lockstep {

using Counter = std::atomic<std::uint64_t>;

inline void Count(Counter& counter, std::uint64_t by = 1) {
  counter.fetch_add(by, std::memory_order_relaxed);
}

}  // namespace lockstep
