#include "net/web/trusted_proxies.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace lockstep {
namespace {

using testing::HasSubstr;

TrustedProxies Trusting(std::string_view list) {
  auto proxies = TrustedProxies::Parse(list);
  EXPECT_TRUE(proxies.has_value()) << proxies.error().message();
  return *proxies;
}

TEST(TrustedProxiesTest, TrustsOnlyListedProxies) {
  EXPECT_FALSE(TrustedProxies().Trusts("127.0.0.1"));
  EXPECT_EQ(TrustedProxies().ClientOf("127.0.0.1", "192.0.2.1"), "127.0.0.1");
  EXPECT_FALSE(Trusting("").Trusts("127.0.0.1"));
  EXPECT_EQ(Trusting("10.0.0.0/8").ClientOf("11.0.0.1", "192.0.2.1"), "11.0.0.1");
}

TEST(TrustedProxiesTest, ClientIsTheLastUntrustedHop) {
  const TrustedProxies proxies = Trusting("10.0.0.0/8, 2001:db8::1");
  EXPECT_EQ(proxies.ClientOf("10.0.0.1", "192.0.2.1"), "192.0.2.1");
  // The first proxy appends the client's address to the header that the client sent.
  EXPECT_EQ(proxies.ClientOf("10.0.0.1", "203.0.113.9, 192.0.2.1"), "192.0.2.1");
  EXPECT_EQ(proxies.ClientOf("10.0.0.1", "10.0.0.9,192.0.2.1 ,10.0.0.2"), "192.0.2.1");
  EXPECT_EQ(proxies.ClientOf("2001:db8::1", "2001:DB8::2"), "2001:db8::2");
  // The request originates inside the trusted network.
  EXPECT_EQ(proxies.ClientOf("10.0.0.1", "10.0.0.7"), "10.0.0.7");
}

TEST(TrustedProxiesTest, ProxyIsTheClientIfTheHeaderIsInvalid) {
  const TrustedProxies proxies = Trusting("10.0.0.0/8");
  for (const char* forwarded :
       {"", " ", "unknown", "192.0.2.1,", "192.0.2.1, x", "192.0.2.0/24", "1.2.3.4.5"}) {
    EXPECT_EQ(proxies.ClientOf("10.0.0.1", forwarded), "10.0.0.1") << forwarded;
  }
}

TEST(TrustedProxiesTest, PortsAndMappedAddressesAreTheSameClient) {
  const TrustedProxies proxies = Trusting("10.0.0.1");
  for (const char* forwarded : {"192.0.2.1:4711", "::ffff:192.0.2.1", "[::ffff:192.0.2.1]:80"}) {
    EXPECT_EQ(proxies.ClientOf("::ffff:10.0.0.1", forwarded), "192.0.2.1") << forwarded;
  }
  EXPECT_EQ(proxies.ClientOf("10.0.0.1", "[2001:db8::2]:80"), "2001:db8::2");
}

TEST(TrustedProxiesTest, ListAcceptsCommonNotations) {
  for (const char* list : {"10.0.0.1,::1", " 10.0.0.1; [::1] ", "10.0.0.1 ::1,\n"}) {
    const TrustedProxies proxies = Trusting(list);
    EXPECT_TRUE(proxies.Trusts("10.0.0.1")) << list;
    EXPECT_TRUE(proxies.Trusts("::1")) << list;
  }
}

TEST(TrustedProxiesTest, ErrorNamesTheInvalidEntry) {
  for (const char* list : {"10.0.0.1,proxy.example", "10.0.0.1/33", "10.0.0.1/8", ","}) {
    const auto proxies = TrustedProxies::Parse(list);
    ASSERT_FALSE(proxies.has_value()) << list;
    EXPECT_EQ(proxies.error().code(), StatusCode::kInvalidArgument);
  }
  EXPECT_THAT(TrustedProxies::Parse("10.0.0.1, proxy.example").error().message(),
              HasSubstr("'proxy.example'"));
}

}  // namespace
}  // namespace lockstep
