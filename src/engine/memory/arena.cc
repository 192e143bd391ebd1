#include "engine/memory/arena.h"

#include <sys/mman.h>

#include "base/assert.h"
#include "base/os/linux_numbers.h"

namespace lockstep {

Arena::Arena(std::size_t bytes, bool prefault, bool uses_huge_pages)
    : size_(bytes), prefault_(prefault) {
  void* memory = mmap(nullptr, bytes, PROT_READ | PROT_WRITE,
                      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
  LOCKSTEP_ASSERT(memory != MAP_FAILED);
  memory_ = static_cast<std::byte*>(memory);
  // Huge pages spare the hash tables most TLB misses and shorten the fork for a snapshot. If the
  // system refuses them, the engine is merely slower.
  madvise(memory_, size_, uses_huge_pages ? MADV_HUGEPAGE : MADV_NOHUGEPAGE);
  Prefault();
}

Arena::~Arena() { munmap(memory_, size_); }

void Arena::Clear() {
  LOCKSTEP_ASSERT(madvise(memory_, size_, MADV_DONTNEED) == 0);
  Prefault();
}

void Arena::Prefault() {
  if (prefault_) {
    madvise(memory_, size_, MADV_POPULATE_WRITE);
  }
}

void* Arena::Take(std::size_t bytes) {
  const std::size_t rounded = (bytes + kAlignment - 1) & ~(kAlignment - 1);
  LOCKSTEP_ASSERT(rounded <= size_ - used_);
  std::byte* piece = memory_ + used_;
  // Touch the first page now rather than with the first order: the system may need milliseconds to
  // clear a huge page.
  *piece = std::byte{0};
  used_ += rounded;
  return piece;
}

void Arena::UseSmallPages(const std::byte* begin, std::size_t bytes) const {
  // The engine does not query the page size. It uses the processor's largest base page size, which
  // is a multiple of the others: arm64 has pages of 4, 16 or 64 KiB.
#ifdef __x86_64__
  constexpr std::size_t kPage = 4096;
#else
  constexpr std::size_t kPage = 65'536;
#endif
  // Rounded inwards: pages shared with neighbouring arrays stay as they are. The mapping starts at
  // a page boundary.
  const auto offset = static_cast<std::size_t>(begin - memory_);
  const std::size_t first = (offset + kPage - 1) & ~(kPage - 1);
  const std::size_t end = (offset + bytes) & ~(kPage - 1);
  if (!prefault_ && first < end) {
    madvise(memory_ + first, end - first, MADV_NOHUGEPAGE);
  }
}

}  // namespace lockstep
