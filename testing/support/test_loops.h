// The number of event loops in a test's servers: LOCKSTEP_TEST_LOOPS from the environment, or 1.
// CTest runs the gateway suites with several values.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdlib>

namespace lockstep::testing_support {

inline std::size_t TestLoops() {
  const char* const set = std::getenv("LOCKSTEP_TEST_LOOPS");
  return set == nullptr ? 1 : std::max<std::size_t>(std::strtoul(set, nullptr, 10), 1);
}

}  // namespace lockstep::testing_support
