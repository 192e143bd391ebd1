#include "base/assert.h"

#include <array>
#include <charconv>
#include <cstdlib>
#include <string_view>

#include "base/logging.h"

namespace lockstep {

void AssertionFailed(const char* expression, const char* file, int line) {
  std::array<char, 12> digits{};
  char* const end = std::to_chars(digits.data(), digits.data() + digits.size(), line).ptr;
  LogCrash("bug",
           {file, ":", std::string_view(digits.data(), end), ": assertion failed: ", expression});
  std::abort();
}

}  // namespace lockstep
