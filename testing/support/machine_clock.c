// A preloaded library that shifts a process's wall clock; see settable_clock.h. The file named by
// LOCKSTEP_TEST_CLOCK holds two 8-byte nanosecond counts:
// - how far the wall clock was set ahead, which affects no other clock
// - how long the machine was suspended, which also advances the time since boot
//
// libfaketime does the same, but it makes the JVM hang.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const long long kSecond = 1000000000;
struct Offsets {
  long long set_ns;
  long long slept_ns;
};
static const struct Offsets kNone = {0, 0};
static const volatile struct Offsets* offsets = &kNone;

__attribute__((constructor)) static void Map(void) {
  const char* path = getenv("LOCKSTEP_TEST_CLOCK");
  const int file = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
  void* mapped = mmap(NULL, sizeof(*offsets), PROT_READ, MAP_SHARED, file, 0);
  if (mapped != MAP_FAILED) {
    offsets = mapped;
  }
  if (file >= 0) {
    close(file);
  }
}

static void Shift(struct timespec* time, long long by_ns) {
  const long long whole = time->tv_sec * kSecond + time->tv_nsec + by_ns;
  time->tv_sec = whole / kSecond;
  time->tv_nsec = whole % kSecond;
}

// Call the kernel directly: looking up the C library's function would allocate memory, and
// AddressSanitizer's allocator reads the clock.
int clock_gettime(clockid_t clock, struct timespec* time) {
  const int result = (int)syscall(SYS_clock_gettime, clock, time);
  if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) {
    Shift(time, offsets->set_ns + offsets->slept_ns);
  } else if (result == 0 && clock == CLOCK_BOOTTIME) {
    Shift(time, offsets->slept_ns);
  }
  return result;
}

int gettimeofday(struct timeval* time, void* zone) {
  (void)zone;
  struct timespec now;
  const int result = clock_gettime(CLOCK_REALTIME, &now);
  time->tv_sec = now.tv_sec;
  time->tv_usec = now.tv_nsec / 1000;
  return result;
}

time_t time(time_t* out) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (out != NULL) {
    *out = now.tv_sec;
  }
  return now.tv_sec;
}

// The kernel waits on the real clock, so convert the deadline. A deadline may also be a time since
// boot, which is always far smaller than a time since 1970 and must stay unchanged.
int pthread_cond_timedwait(pthread_cond_t* condition, pthread_mutex_t* mutex,
                           const struct timespec* until) {
  static int (*real)(pthread_cond_t*, pthread_mutex_t*, const struct timespec*) = NULL;
  if (real == NULL) {
    // x86-64 has two versions of this function
    real = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2");
  }
  if (real == NULL) {
    real = dlsym(RTLD_NEXT, "pthread_cond_timedwait");
  }
  struct timespec shifted = *until;
  if (shifted.tv_sec > 1000000000) {
    Shift(&shifted, -offsets->set_ns - offsets->slept_ns);
  }
  return real(condition, mutex, &shifted);
}
