#include "net/address.h"

#include <gtest/gtest.h>
#include <netinet/in.h>

#include <array>
#include <random>
#include <string>

#include "net/client/resolve.h"

namespace lockstep {
namespace {

std::string ParseForConnect(std::string_view text) {
  const auto address = ParseAddress(text);
  return address ? (address->scheme.empty() ? "" : address->scheme + "://") + address->HostAndPort()
                 : address.error().message();
}

std::string ParseForListen(std::string_view text) {
  const auto address = ParseListenAddress(text);
  return address ? address->HostAndPort() : address.error().message();
}

TEST(AddressTest, AcceptsCommonNotations) {
  EXPECT_EQ(ParseForConnect("127.0.0.1:8080"), "127.0.0.1:8080");
  EXPECT_EQ(ParseForConnect("localhost:8080"), "localhost:8080");
  EXPECT_EQ(ParseForConnect(" Exchange.Example.COM:8080\r\n"), "exchange.example.com:8080");
  EXPECT_EQ(ParseForConnect("[::1]:8080"), "[::1]:8080");
  EXPECT_EQ(ParseForConnect("::1:8080"), "[::1]:8080");
  EXPECT_EQ(ParseForConnect("[fe80::1%eth0]:8080"), "[fe80::1%eth0]:8080");
  EXPECT_EQ(ParseForConnect("127.1:8080"), "127.1:8080");
  EXPECT_EQ(ParseForConnect("8080"), "127.0.0.1:8080");
  EXPECT_EQ(ParseForConnect(":8080"), "127.0.0.1:8080");
  EXPECT_EQ(ParseForConnect("http://host:8080/"), "http://host:8080");
  EXPECT_EQ(ParseForConnect("HTTP://Host:8080"), "http://host:8080");
  EXPECT_EQ(ParseForConnect("https://[2001:DB8::1]:8443"), "https://[2001:db8::1]:8443");
  EXPECT_EQ(ParseForConnect("https://exchange.example.com/"), "https://exchange.example.com:443");
  EXPECT_EQ(ParseForConnect("http://[::1]"), "http://[::1]:80");
  EXPECT_EQ(ParseForConnect("tls://10.0.0.1:9001"), "tls://10.0.0.1:9001");
}

TEST(AddressTest, ListenAddressMayOmitTheHost) {
  EXPECT_EQ(ParseForListen("8080"), "127.0.0.1:8080");
  EXPECT_EQ(ParseForListen(":8080"), "[::]:8080");
  EXPECT_EQ(ParseForListen("*:8080"), "[::]:8080");
  EXPECT_EQ(ParseForListen("0.0.0.0:0"), "0.0.0.0:0");
  EXPECT_EQ(ParseForListen("http://localhost:8080/"), "localhost:8080");
}

TEST(AddressTest, ErrorsExplainTheProblemAndShowAnExample) {
  struct Case {
    const char* text;
    const char* why;
  };
  for (const Case& invalid : std::to_array<Case>({
           {"", "it is empty"},
           {"localhost", "it names no port"},
           {"localhost:", "it names no port"},
           {"::1", "it names no port"},
           {"[::1]", "it names no port"},
           {"tls://host", "it names no port"},
           {"localhost:0", "ports are 1 to 65535"},
           {"localhost:70000", "ports are 1 to 65535"},
           {"localhost:99999999999999999999", "ports are 1 to 65535"},
           {"localhost:-1", "'-1' is not a port"},
           {"localhost:http", "'http' is not a port"},
           {"localhost:8080/api", "'/api' must not follow the port"},
           {"http://localhost:8080?x=1", "'?x=1' must not follow the port"},
           {"local host:8080", "it contains whitespace"},
           {"a:1,b:2", "it is a list"},
           {"[::1:8080", "the bracket is not closed"},
           {"[localhost]:8080", "brackets must contain an IPv6 address"},
           {"[::1]8080", "only :PORT may follow the bracket"},
           {"a:b:8080", "it has too many colons"},
           {"300.1.1.1:8080", "'300.1.1.1' is not an IPv4 address"},
           {"8080:8080", "'8080' is not an IPv4 address"},
           {"h\xC3\xB6st:8080", "a host name may contain only letters"},
           {"ftp://host:21", "the scheme must be http"},
           {"*:8080", "a host name may contain only letters"},
       })) {
    const std::string message = ParseForConnect(invalid.text);
    EXPECT_NE(message.find(invalid.why), std::string::npos) << invalid.text << ": " << message;
    EXPECT_NE(message.find("such as 127.0.0.1:8080 or [::1]:8080"), std::string::npos) << message;
  }
  // The error, which may be logged, must not contain the password.
  EXPECT_EQ(ParseForConnect("http://me:secret@host:8080").find("secret"), std::string::npos);
  EXPECT_NE(ParseForListen("localhost:65536").find("ports are 0 to 65535"), std::string::npos);
}

TEST(AddressTest, MemberHostsHaveNoPort) {
  EXPECT_EQ(ParseHost("10.0.0.1").value(), "10.0.0.1");
  EXPECT_EQ(ParseHost(" [::1] ").value(), "::1");
  EXPECT_EQ(ParseHost("2001:DB8::1").value(), "2001:db8::1");
  for (const char* invalid : {"", "host:9100", "http://host", "a b", "1.2.3.4.5", "[]"}) {
    EXPECT_FALSE(ParseHost(invalid)) << invalid;
  }
}

TEST(AddressTest, ListsAcceptAnySeparator) {
  EXPECT_EQ(SplitAddresses(" a:1, b:2;c:3 ,,\n[::1]:4 "),
            (std::vector<std::string>{"a:1", "b:2", "c:3", "[::1]:4"}));
  EXPECT_TRUE(SplitAddresses(" , ").empty());
  EXPECT_EQ(ParseAddressList("HTTP://a:1/, 2").value(),
            (std::vector<std::string>{"http://a:1", "127.0.0.1:2"}));
  EXPECT_FALSE(ParseAddressList("a:1,b"));
  EXPECT_FALSE(ParseAddressList(" "));
}

// Valid addresses round-trip, and arbitrary text is either parsed or cleanly rejected.
TEST(AddressTest, RoundTripsValidAddressesAndSurvivesRandomText) {
  constexpr std::array kHosts = {
      "127.0.0.1", "[::1]",          "[2001:db8::7]", "node-1.example.com",
      "a",         "[fe80::1%eth0]", "my_host",       "10.255.0.9"};
  constexpr std::array kPrefixes = {"", "http://", "HTTPS://", "ws://", " tls://", "\t"};
  constexpr std::array kSuffixes = {"", "/", " ", "/\n"};
  constexpr std::string_view kNoise = "[]:/.-%,@ 019azAZ?*\n\x7f\xC3";
  std::mt19937 random(16);
  const auto pick = [&random](const auto& from) { return from[random() % from.size()]; };
  for (int i = 0; i < 20'000; ++i) {
    const std::string plain =
        std::string(pick(kHosts)) + ":" + std::to_string(1 + random() % 65'535);
    const std::string text = pick(kPrefixes) + plain + pick(kSuffixes);
    const auto address = ParseAddress(text);
    ASSERT_TRUE(address) << text << ": " << address.error().message();
    EXPECT_EQ(address->HostAndPort(), plain) << text;
    std::string mutated = i % 2 == 0 ? text : std::string();
    for (std::size_t n = random() % 12; n > 0; --n) {
      mutated.insert(random() % (mutated.size() + 1), 1, pick(kNoise));
    }
    for (const auto& parsed : {ParseAddress(mutated), ParseListenAddress(mutated)}) {
      if (parsed) {
        EXPECT_EQ(ParseListenAddress(parsed->HostAndPort()).value().HostAndPort(),
                  parsed->HostAndPort())
            << mutated;
      } else {
        EXPECT_EQ(parsed.error().code(), StatusCode::kInvalidArgument);
      }
    }
  }
}

TEST(ResolveTest, ResolvesNumericHostsAndNames) {
  const auto v4 = Resolve({.host = "127.0.0.1", .port = 80});
  ASSERT_TRUE(v4);
  EXPECT_EQ(v4->family(), AF_INET);
  const auto v6 = Resolve({.host = "::1", .port = 80});
  ASSERT_TRUE(v6);
  EXPECT_EQ(v6->family(), AF_INET6);
  EXPECT_EQ(ntohs(reinterpret_cast<const sockaddr_in6*>(v6->data())->sin6_port), 80);
  // IPv4 comes first, so that servers and clients agree on the address.
  EXPECT_EQ(ResolveForListening({.host = "localhost", .port = 0}).value().host, "127.0.0.1");
  const auto unknown = Resolve({.host = "nobody.invalid", .port = 80});
  ASSERT_FALSE(unknown);
  EXPECT_NE(unknown.error().message().find("'nobody.invalid'"), std::string::npos);
}

}  // namespace
}  // namespace lockstep
