#include "base/os/descriptor_limit.h"

#include <sys/resource.h>

#include <algorithm>

namespace lockstep {

std::size_t RaiseDescriptorLimit() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) {
    return 0;
  }
  if (limit.rlim_cur < limit.rlim_max) {
    const rlimit raised = {.rlim_cur = limit.rlim_max, .rlim_max = limit.rlim_max};
    if (setrlimit(RLIMIT_NOFILE, &raised) == 0) {
      limit = raised;
    }
  }
  return limit.rlim_cur;
}

// The kernel hands out the lowest free number, so a high number means that all below are in use.
bool IsReservedDescriptor(int descriptor) {
  constexpr rlim_t kReserved = 768;  // history opens up to 512 files
  rlimit limit{};
  return getrlimit(RLIMIT_NOFILE, &limit) == 0 &&
         static_cast<rlim_t>(descriptor) >=
             limit.rlim_cur - std::min(kReserved, limit.rlim_cur / 4);
}

}  // namespace lockstep
