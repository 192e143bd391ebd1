// Followers trust a closed HTTP port as proof of their leader's exit only if no proxy owns the port.

#include <gtest/gtest.h>

#include <string>

#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"

namespace lockstep {
namespace {

bool IsDirectWith(const std::string& listen, const std::string& rest) {
  ExchangeConfig config;
  config.member = 0;
  config.http_address = listen;
  config.members = {{.id = 0, .host = "10.0.0.1", .port = 9100, .rest = rest, .sbe = {}}};
  return IsReachedDirectly(config);
}

TEST(DirectAddressTest, TheNodesOwnPortIsDirect) {
  EXPECT_TRUE(IsDirectWith("203.0.113.1:8080", "https://203.0.113.1:8080"));
  EXPECT_TRUE(IsDirectWith(":8080", "10.0.0.1:8080"));
}

TEST(DirectAddressTest, AnyOtherAddressMayBeAProxy) {
  EXPECT_FALSE(IsDirectWith(":8080", "10.0.0.1:443"));
  EXPECT_FALSE(IsDirectWith(":8080", "203.0.113.1:8080"));
  EXPECT_FALSE(IsDirectWith("127.0.0.1:8080", "10.0.0.1:8080"));
}

}  // namespace
}  // namespace lockstep
