// Exits with a message if the CPU cannot run this executable. Otherwise the first unsupported
// instruction would raise SIGILL.

#include <unistd.h>

#include <string_view>

#include "base/exit_codes.h"

#if defined(__x86_64__)
#if defined(__AVX2__)
#define LOCKSTEP_INSTRUCTIONS "AVX2"
#define LOCKSTEP_HAS_INSTRUCTIONS (__builtin_cpu_supports("avx2") && __builtin_cpu_supports("bmi2"))
#else
#define LOCKSTEP_INSTRUCTIONS "SSE4.2"
#define LOCKSTEP_HAS_INSTRUCTIONS \
  (__builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("popcnt"))
#endif

namespace lockstep {
namespace {

// Runs before all other static constructors, and is itself compiled for baseline x86-64.
__attribute__((constructor(101), target("arch=x86-64"))) void CheckProcessor() {
  __builtin_cpu_init();
  if (LOCKSTEP_HAS_INSTRUCTIONS) {
    return;
  }
  constexpr std::string_view kMessage =
      "lockstep: this processor has no " LOCKSTEP_INSTRUCTIONS
      ", which this program needs. In a virtual machine, let the hypervisor pass the CPU features "
      "through.\n";
  static_cast<void>(!write(STDERR_FILENO, kMessage.data(), kMessage.size()));
  _exit(kExitFailed);
}

}  // namespace
}  // namespace lockstep
#endif
