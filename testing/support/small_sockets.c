// A preloaded library that caps a process's socket buffers, like a kernel with the default
// net.core.rmem_max and wmem_max. A test cannot lower those settings: they are machine-wide.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <sys/socket.h>

static const int kMaxBytes = 212992;  // Linux's default

int setsockopt(int socket, int level, int name, const void* value, socklen_t size) {
  int (*const real)(int, int, int, const void*, socklen_t) = dlsym(RTLD_NEXT, "setsockopt");
  const int is_buffer = level == SOL_SOCKET && (name == SO_RCVBUF || name == SO_SNDBUF);
  if (is_buffer && size == sizeof(int) && *(const int*)value > kMaxBytes) {
    value = &kMaxBytes;
  }
  return real(socket, level, name, value, size);
}
