#include "base/threads/thread_kind.h"

#include <pthread.h>
#include <sched.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cstddef>
#include <cstdint>
#include <vector>

namespace lockstep {
namespace {

// The kernel's structure; the C library of Debian 12 does not declare it.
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

// The shortest slice that Linux grants. A woken thread with a shorter slice than the running one
// may replace it; otherwise it waits up to 3 ms for the other slice to end.
constexpr std::uint64_t kPromptSliceNs = 100'000;
constexpr std::uint64_t kPatientSliceNs = 3'000'000;
constexpr int kPatientNice = 10;
// The nice value with which the process was started; a thread may have another one by now.
const int kProcessNice = getpriority(PRIO_PROCESS, 0);

}  // namespace

void DescribeThread(const char* name, ThreadKind kind) {
  pthread_setname_np(pthread_self(), name);
  SchedulingAttributes attributes;
  attributes.nice = kProcessNice;
  attributes.runtime_ns = kPromptSliceNs;
  if (kind == ThreadKind::kPatient) {
    attributes.nice += kPatientNice;
    attributes.runtime_ns = kPatientSliceNs;
  }
  const int usual_nice = attributes.nice;
  if (kind == ThreadKind::kUrgent) {
    attributes.nice += kUrgentNice;
  }
  if (syscall(SYS_sched_setattr, 0, &attributes, 0) != 0 && attributes.nice < usual_nice) {
    attributes.nice = usual_nice;
    syscall(SYS_sched_setattr, 0, &attributes, 0);
  }
}

void StayOnCore(int core) {
  if (core == kNoCore) {
    return;
  }
  cpu_set_t only;
  CPU_ZERO(&only);
  CPU_SET(static_cast<std::size_t>(core), &only);
  pthread_setaffinity_np(pthread_self(), sizeof(only), &only);
}

void Relax() { sched_yield(); }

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
