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

bool PrefaultMemory(std::span<const std::byte> memory, std::size_t& prefaulted) {
  // madvise blocks other threads that change the process's mappings. This step size keeps the wait
  // under a millisecond, even at 18 µs per page.
  constexpr std::size_t kStep = std::size_t{128} << 10U;
  if (prefaulted >= memory.size()) {
    return false;
  }
  const std::size_t step = std::min(memory.size() - prefaulted, kStep);
  const auto begin = reinterpret_cast<std::uintptr_t>(memory.data()) + prefaulted;
  const std::uintptr_t page_offset = begin % static_cast<std::uintptr_t>(sysconf(_SC_PAGESIZE));
  // If madvise fails, the pages are simply faulted in on first use.
  madvise(reinterpret_cast<void*>(begin - page_offset), page_offset + step, MADV_POPULATE_WRITE);
  prefaulted += step;
  return true;
}

}  // namespace lockstep
