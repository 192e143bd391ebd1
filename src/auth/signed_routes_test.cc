#include "auth/signed_routes.h"

#include <gtest/gtest.h>

#include "base/time_units.h"

namespace lockstep {
namespace {

TEST(SignedRoutesTest, ASignatureStaysOnItsFirstRouteWhileItCanBeValid) {
  SignedRoutes routes;
  EXPECT_TRUE(routes.Bind({1, 1}, {.route = "POST /claim"}, 0));
  EXPECT_TRUE(routes.Bind({1, 2}, {.route = "POST /release"}, 0));
  EXPECT_TRUE(routes.Bind({1, 1}, {.route = "POST /claim"}, kNsPerSecond));
  EXPECT_FALSE(routes.Bind({1, 1}, {.route = "POST /release"}, 65 * kNsPerSecond));
  EXPECT_TRUE(routes.Bind({1, 1}, {.route = "POST /release"}, 71 * kNsPerSecond));
}

TEST(SignedRoutesTest, ReadsWithoutParametersShareASignatureOnlyWithEachOther) {
  SignedRoutes routes;
  EXPECT_TRUE(routes.Bind({1, 1}, {.route = "GET /assets", .is_plain_read = true}, 0));
  EXPECT_TRUE(routes.Bind({1, 1}, {.route = "GET /symbols", .is_plain_read = true}, 0));
  EXPECT_FALSE(routes.Bind({1, 1}, {.route = "POST /stepdown"}, 0));
}

}  // namespace
}  // namespace lockstep
