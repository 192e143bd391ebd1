#include "net/web/http_date.h"

#include <gtest/gtest.h>

#include "base/time_units.h"

namespace lockstep {
namespace {

TEST(HttpDate, FollowsRfc9110) {
  HttpDate date;
  EXPECT_EQ(date.At(784'111'777 * kNsPerSecond), "Sun, 06 Nov 1994 08:49:37 GMT");
  EXPECT_EQ(date.At(784'111'778 * kNsPerSecond - 1), "Sun, 06 Nov 1994 08:49:37 GMT");
  EXPECT_EQ(date.At(784'111'778 * kNsPerSecond), "Sun, 06 Nov 1994 08:49:38 GMT");
  EXPECT_EQ(date.At(0), "Thu, 01 Jan 1970 00:00:00 GMT") << "the clock stepped back";
}

}  // namespace
}  // namespace lockstep
