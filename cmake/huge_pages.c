// Preloaded into GCC (jobs.cmake), to ask for huge pages for its syntax trees. GCC maps that memory
// itself, in blocks of 2 MiB, so malloc's settings do not reach it.
#define _GNU_SOURCE
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

void* mmap(void* address, size_t bytes, int protection, int flags, int file, off_t offset) {
  void* mapped = (void*)syscall(SYS_mmap, address, bytes, protection, flags, file, offset);
  if (mapped != MAP_FAILED && (flags & MAP_ANONYMOUS) != 0 && bytes >= 2 << 20) {
    madvise(mapped, bytes, MADV_HUGEPAGE);
  }
  return mapped;
}
