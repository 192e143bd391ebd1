// Buffers of hundreds of megabytes, mapped straight from the system. On a virtual machine new
// memory is expensive: a page that the host has to find first takes 10 µs. So pages are reserved
// while there is nothing else to do, or when they are used, but not all of them at the start.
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

// All bytes are zero. Ends the process if the address space has no room.
[[nodiscard]] LargeBuffer MakeLargeBuffer(std::size_t bytes);

// Reserves the next pages of `piece`, so that no thread has to wait for them later, and adds their
// size to `taken`, which starts at 0. False: all pages are reserved. Any thread; the contents do
// not change.
bool TakeMemoryAhead(std::span<const std::byte> piece, std::size_t& taken);

}  // namespace lockstep
