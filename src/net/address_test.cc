#include "net/address.h"

#include <gtest/gtest.h>
#include <netinet/in.h>

#include <array>
#include <random>
#include <string>

#include "net/client/resolve.h"

namespace lockstep {
namespace {

std::string Connects(std::string_view text) {
  const auto address = ParseAddress(text);
  return address ? (address->scheme.empty() ? "" : address->scheme + "://") + address->HostAndPort()
                 : address.error().message();
}

std::string Listens(std::string_view text) {
  const auto address = ParseListenAddress(text);
  return address ? address->HostAndPort() : address.error().message();
}

TEST(AddressTest, IsReadAsPeopleWriteIt) {
  EXPECT_EQ(Connects("127.0.0.1:8080"), "127.0.0.1:8080");
  EXPECT_EQ(Connects("localhost:8080"), "localhost:8080");
  EXPECT_EQ(Connects(" Exchange.Example.COM:8080\r\n"), "exchange.example.com:8080");
  EXPECT_EQ(Connects("[::1]:8080"), "[::1]:8080");
  EXPECT_EQ(Connects("::1:8080"), "[::1]:8080");
  EXPECT_EQ(Connects("[fe80::1%eth0]:8080"), "[fe80::1%eth0]:8080");
  EXPECT_EQ(Connects("127.1:8080"), "127.1:8080");
  EXPECT_EQ(Connects("8080"), "127.0.0.1:8080");
  EXPECT_EQ(Connects(":8080"), "127.0.0.1:8080");
  EXPECT_EQ(Connects("http://host:8080/"), "http://host:8080");
  EXPECT_EQ(Connects("HTTP://Host:8080"), "http://host:8080");
  EXPECT_EQ(Connects("https://[2001:DB8::1]:8443"), "https://[2001:db8::1]:8443");
  EXPECT_EQ(Connects("https://exchange.example.com/"), "https://exchange.example.com:443");
  EXPECT_EQ(Connects("http://[::1]"), "http://[::1]:80");
  EXPECT_EQ(Connects("tls://10.0.0.1:9001"), "tls://10.0.0.1:9001");
}

TEST(AddressTest, OfAPortToListenOnMayLeaveTheHostOut) {
  EXPECT_EQ(Listens("8080"), "127.0.0.1:8080");
  EXPECT_EQ(Listens(":8080"), "[::]:8080");
  EXPECT_EQ(Listens("*:8080"), "[::]:8080");
  EXPECT_EQ(Listens("0.0.0.0:0"), "0.0.0.0:0");
  EXPECT_EQ(Listens("http://localhost:8080/"), "localhost:8080");
}

TEST(AddressTest, SaysWhatIsWrongAndHowARightOneLooks) {
  struct Case {
    const char* text;
    const char* why;
  };
  for (const Case& wrong : std::to_array<Case>({
           {"", "it is empty"},
           {"localhost", "it names no port"},
           {"localhost:", "it names no port"},
           {"::1", "it names no port"},
           {"[::1]", "it names no port"},
           {"tls://host", "it names no port"},
           {"localhost:0", "ports are 1 to 65535"},
           {"localhost:70000", "ports are 1 to 65535"},
           {"localhost:99999999999999999999", "ports are 1 to 65535"},
           {"localhost:-1", "'-1' is no port"},
           {"localhost:http", "'http' is no port"},
           {"localhost:8080/api", "'/api' must not stand behind the port"},
           {"http://localhost:8080?x=1", "'?x=1' must not stand behind the port"},
           {"local host:8080", "there is a blank in it"},
           {"a:1,b:2", "it is a list"},
           {"[::1:8080", "the bracket is not closed"},
           {"[localhost]:8080", "in brackets stands an IPv6 address"},
           {"[::1]8080", "behind the bracket stands :PORT"},
           {"a:b:8080", "it has too many colons"},
           {"300.1.1.1:8080", "'300.1.1.1' is no IPv4 address"},
           {"8080:8080", "'8080' is no IPv4 address"},
           {"h\xC3\xB6st:8080", "a host's name has only letters"},
           {"ftp://host:21", "before :// stands http"},
           {"*:8080", "a host's name has only letters"},
       })) {
    const std::string said = Connects(wrong.text);
    EXPECT_NE(said.find(wrong.why), std::string::npos) << wrong.text << ": " << said;
    EXPECT_NE(said.find("such as 127.0.0.1:8080 or [::1]:8080"), std::string::npos) << said;
  }
  // The error, which may be logged, must not contain the password.
  EXPECT_EQ(Connects("http://me:secret@host:8080").find("secret"), std::string::npos);
  EXPECT_NE(Listens("localhost:65536").find("ports are 0 to 65535"), std::string::npos);
}

TEST(AddressTest, HostsOfMembersHaveNoPort) {
  EXPECT_EQ(ParseHost("10.0.0.1").value(), "10.0.0.1");
  EXPECT_EQ(ParseHost(" [::1] ").value(), "::1");
  EXPECT_EQ(ParseHost("2001:DB8::1").value(), "2001:db8::1");
  for (const char* wrong : {"", "host:9100", "http://host", "a b", "1.2.3.4.5", "[]"}) {
    EXPECT_FALSE(ParseHost(wrong)) << wrong;
  }
}

TEST(AddressTest, ListsHaveAnySignBetween) {
  EXPECT_EQ(SplitAddresses(" a:1, b:2;c:3 ,,\n[::1]:4 "),
            (std::vector<std::string>{"a:1", "b:2", "c:3", "[::1]:4"}));
  EXPECT_TRUE(SplitAddresses(" , ").empty());
  EXPECT_EQ(ParseAddressList("HTTP://a:1/, 2").value(),
            (std::vector<std::string>{"http://a:1", "127.0.0.1:2"}));
  EXPECT_FALSE(ParseAddressList("a:1,b"));
  EXPECT_FALSE(ParseAddressList(" "));
}

// The parser accepts what Address::Url writes as the same address, and survives any text.
TEST(AddressTest, AnyAddressIsReadBackAndAnyTextIsAnswered) {
  constexpr std::array kHosts = {
      "127.0.0.1", "[::1]",          "[2001:db8::7]", "node-1.example.com",
      "a",         "[fe80::1%eth0]", "my_host",       "10.255.0.9"};
  constexpr std::array kBefore = {"", "http://", "HTTPS://", "ws://", " tls://", "\t"};
  constexpr std::array kBehind = {"", "/", " ", "/\n"};
  constexpr std::string_view kOdd = "[]:/.-%,@ 019azAZ?*\n\x7f\xC3";
  std::mt19937 random(16);
  const auto pick = [&random](const auto& from) { return from[random() % from.size()]; };
  for (int i = 0; i < 20'000; ++i) {
    const std::string plain =
        std::string(pick(kHosts)) + ":" + std::to_string(1 + random() % 65'535);
    const std::string text = pick(kBefore) + plain + pick(kBehind);
    const auto address = ParseAddress(text);
    ASSERT_TRUE(address) << text << ": " << address.error().message();
    EXPECT_EQ(address->HostAndPort(), plain) << text;
    std::string odd = i % 2 == 0 ? text : std::string();
    for (std::size_t n = random() % 12; n > 0; --n) {
      odd.insert(random() % (odd.size() + 1), 1, pick(kOdd));
    }
    for (const auto& parsed : {ParseAddress(odd), ParseListenAddress(odd)}) {
      if (parsed) {
        EXPECT_EQ(ParseListenAddress(parsed->HostAndPort()).value().HostAndPort(),
                  parsed->HostAndPort())
            << odd;
      } else {
        EXPECT_EQ(parsed.error().code(), StatusCode::kInvalidArgument);
      }
    }
  }
}

TEST(ResolveTest, FindsNumbersAndNames) {
  const auto v4 = Resolve({.host = "127.0.0.1", .port = 80});
  ASSERT_TRUE(v4);
  EXPECT_EQ(v4->family(), AF_INET);
  const auto v6 = Resolve({.host = "::1", .port = 80});
  ASSERT_TRUE(v6);
  EXPECT_EQ(v6->family(), AF_INET6);
  EXPECT_EQ(ntohs(reinterpret_cast<const sockaddr_in6*>(v6->data())->sin6_port), 80);
  // IPv4 first, so that servers and clients meet.
  EXPECT_EQ(ResolveForListening({.host = "localhost", .port = 0}).value().host, "127.0.0.1");
  const auto unknown = Resolve({.host = "nobody.invalid", .port = 80});
  ASSERT_FALSE(unknown);
  EXPECT_NE(unknown.error().message().find("'nobody.invalid'"), std::string::npos);
}

}  // namespace
}  // namespace lockstep
