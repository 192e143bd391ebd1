// Buffers of hundreds of megabytes, allocated directly with mmap. New memory is expensive on a
// virtual machine: a page that the host must first provide takes 10 µs. Pages are therefore faulted
// in during idle time or on first use, not all at startup.
#pragma once

#include <cstddef>
#include <memory>
#include <span>

namespace lockstep {

struct LargeBufferDeleter {
  std::size_t bytes = 0;
  void operator()(std::byte* memory) const;
};
using LargeBuffer = std::unique_ptr<std::byte[], LargeBufferDeleter>;

// Returns a zero-filled buffer. Aborts if the address space is exhausted.
[[nodiscard]] LargeBuffer MakeLargeBuffer(std::size_t bytes);

// Faults in the next pages of `memory`, so that no thread stalls on them later, and adds their size
// to `prefaulted`, which starts at 0. Returns false once all pages are done. Leaves the contents
// unchanged and may run on any thread.
bool PrefaultMemory(std::span<const std::byte> memory, std::size_t& prefaulted);

}  // namespace lockstep
