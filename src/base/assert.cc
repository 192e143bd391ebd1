#include "base/assert.h"

#include <array>
#include <charconv>
#include <cstdlib>
#include <string_view>

#ifdef LOCKSTEP_ENGINE_LIBRARY
#include <cstdio>
#else
#include "base/logging.h"
#endif

namespace lockstep {

void AssertionFailed(const char* expression, const char* file, int line) {
  std::array<char, 12> digits{};
  char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), line).ptr;
#ifdef LOCKSTEP_ENGINE_LIBRARY  // which has no logger
  *end = '\0';
  std::fprintf(stderr, "%s:%s: assertion failed: %s\n", file, digits.data(), expression);
#else
  LogCrash("bug",
           {file, ":", std::string_view(digits.data(), end), ": assertion failed: ", expression});
#endif
  std::abort();
}

}  // namespace lockstep
