#include "base/os/large_buffer.h"

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>

#include "base/assert.h"
#include "base/os/linux_numbers.h"

namespace lockstep {

void LargeBufferDeleter::operator()(std::byte* memory) const { munmap(memory, bytes); }

LargeBuffer MakeLargeBuffer(std::size_t bytes) {
  void* const memory =
      mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
  LOCKSTEP_ASSERT(memory != MAP_FAILED);
  return {static_cast<std::byte*>(memory), LargeBufferDeleter{bytes}};
}

bool TakeMemoryAhead(std::span<const std::byte> piece, std::size_t& taken) {
  // Other threads that change the process's mappings wait meanwhile. With this step that is less
  // than a millisecond, even where a page takes 18 µs.
  constexpr std::size_t kStep = std::size_t{128} << 10U;
  if (taken >= piece.size()) {
    return false;
  }
  const std::size_t step = std::min(piece.size() - taken, kStep);
  const auto begin = reinterpret_cast<std::uintptr_t>(piece.data()) + taken;
  const std::uintptr_t in_page = begin % static_cast<std::uintptr_t>(sysconf(_SC_PAGESIZE));
  // If the system refuses, the pages are only slower later.
  madvise(reinterpret_cast<void*>(begin - in_page), in_page + step, MADV_POPULATE_WRITE);
  taken += step;
  return true;
}

}  // namespace lockstep
