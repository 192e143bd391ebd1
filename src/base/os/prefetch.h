// Prefetching for code that reads or fills a large buffer record by record. The CPU's own prefetcher
// stops at each page boundary, and loses track when many buffers take turns.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>

namespace lockstep {

// Prefetches `bytes` bytes that begin `distance` after `record`. They need not exist.
// Without always_inline, GCC drops the call, because the function has no visible effect.
[[gnu::always_inline]] inline void PrefetchAhead(const void* record, std::size_t bytes,
                                                 std::size_t distance = 1'024) {
  constexpr std::size_t kLineBytes = 64;
  const std::uintptr_t begin = std::bit_cast<std::uintptr_t>(record) + distance;
  for (std::size_t at = 0; at < bytes; at += kLineBytes) {
    __builtin_prefetch(std::bit_cast<const void*>(begin + at));
  }
}

}  // namespace lockstep
