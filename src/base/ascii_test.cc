#include "base/ascii.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <string_view>

namespace lockstep {
namespace {

TEST(AsciiTest, FindsAByteAtAnyPlaceAndNoneOutsideTheText) {
  const auto is_special = [](auto c) { return (c < 0x20) | (c >= 0x80); };
  for (std::size_t size = 0; size < 50; ++size) {
    for (std::size_t at = 0; at < size + 2; ++at) {
      std::string buffer(size + 2, 'a');
      buffer[at] = at % 2 == 0 ? '\0' : '\xff';
      EXPECT_EQ(HasByte(std::string_view(buffer).substr(1, size), is_special),
                at >= 1 && at <= size);
    }
  }
}

}  // namespace
}  // namespace lockstep
