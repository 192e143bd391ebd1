#include "admin/api/admin_endpoint.h"

#include <gtest/gtest.h>

#include "net/http_request.h"

namespace lockstep {
namespace {

TEST(AdminEndpoint, IsFoundByMethodAndPath) {
  for (const AdminEndpoint& endpoint : AdminEndpoints()) {
    EXPECT_EQ(FindAdminEndpoint(endpoint.method, endpoint.path).endpoint, &endpoint);
    const AdminEndpointMatch other = FindAdminEndpoint(HttpMethod::kOther, endpoint.path);
    EXPECT_EQ(other.endpoint, nullptr);
    EXPECT_TRUE(other.path_known);
  }
  EXPECT_FALSE(FindAdminEndpoint(HttpMethod::kGet, "/admin/v1").path_known);
  EXPECT_FALSE(FindAdminEndpoint(HttpMethod::kGet, "/admin/v1/audit/").path_known);
}

}  // namespace
}  // namespace lockstep
