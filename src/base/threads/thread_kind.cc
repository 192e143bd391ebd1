#include "base/threads/thread_kind.h"

#include <pthread.h>
#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstddef>

namespace lockstep {
namespace {

// The kernel's struct sched_attr, which Debian 12's C library does not declare.
struct SchedulingAttributes {
  std::uint32_t size = sizeof(SchedulingAttributes);
  std::uint32_t policy = SCHED_OTHER;
  std::uint64_t flags = 0;
  std::int32_t nice = 0;
  std::uint32_t priority = 0;
  std::uint64_t runtime_ns = 0;  // since Linux 6.12: the time slice of an ordinary thread
  std::uint64_t deadline_ns = 0;
  std::uint64_t period_ns = 0;
};

// The shortest slice that Linux grants. A woken thread may preempt a running thread that has a
// longer slice; otherwise it waits up to 3 ms for that slice to end.
constexpr std::uint64_t kLowLatencySliceNs = 100'000;
constexpr std::uint64_t kLongSliceNs = 3'000'000;
constexpr int kBackgroundNice = 10;
// The nice value at process startup; individual threads may have changed theirs since.
const int kProcessNice = getpriority(PRIO_PROCESS, 0);

}  // namespace

void ConfigureThread(const char* name, ThreadKind kind) {
  pthread_setname_np(pthread_self(), name);
  SchedulingAttributes attributes;
  attributes.nice = kProcessNice;
  attributes.runtime_ns = kLowLatencySliceNs;
  if (kind == ThreadKind::kBackground) {
    attributes.nice += kBackgroundNice;
  }
  if (kind == ThreadKind::kBackground || kind == ThreadKind::kNormal) {
    attributes.runtime_ns = kLongSliceNs;
  }
  const int default_nice = attributes.nice;
  if (kind == ThreadKind::kUrgent) {
    attributes.nice += kUrgentNice;
  }
  if (syscall(SYS_sched_setattr, 0, &attributes, 0) != 0 && attributes.nice < default_nice) {
    attributes.nice = default_nice;
    syscall(SYS_sched_setattr, 0, &attributes, 0);
  }
}

void PinToCore(int core) {
  if (core == kNoCore) {
    return;
  }
  cpu_set_t mask;
  CPU_ZERO(&mask);
  CPU_SET(static_cast<std::size_t>(core), &mask);
  pthread_setaffinity_np(pthread_self(), sizeof(mask), &mask);
}

void YieldCore() { sched_yield(); }

std::vector<int> UsableCores() {
  cpu_set_t usable;
  CPU_ZERO(&usable);
  sched_getaffinity(0, sizeof(usable), &usable);
  std::vector<int> cores;
  for (int core = 0; core < CPU_SETSIZE; ++core) {
    if (CPU_ISSET(static_cast<std::size_t>(core), &usable)) {
      cores.push_back(core);
    }
  }
  return cores;
}

}  // namespace lockstep
