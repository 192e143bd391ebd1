// The address formats that people type, both to listen on and to connect to.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "lockstep/client.h"
#include "testing/support/ipv6.h"
#include "testing/system/sdk_order.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using ::testing::HasSubstr;
using testing::StartsWith;

class AddressesTest : public SystemTest {
 protected:
  // Places an order through the SDK, which needs the binary port and the HTTP port. Returns the
  // error.
  static std::string Trade(const LocalExchange& exchange, const std::string& sbe,
                           const std::string& rest) {
    const auto keys = ReadKeysFile(exchange.keys_path());
    if (!keys) {
      return keys.error().message();
    }
    sdk::ClientOptions options;
    options.nodes = {{.sbe = sbe, .rest = rest}};
    options.api_key = keys->maker.api_key;
    options.api_secret = keys->maker.api_secret;
    return PlaceWithSdk(options);
  }
  static std::string PortOf(const std::string& address) {
    return address.substr(address.rfind(':') + 1);
  }
};

TEST_F(AddressesTest, ServerListensOnTheGivenAddress) {
  struct Case {
    const char* text;
    const char* ready;
  };
  for (const Case& one : std::vector<Case>{{"localhost:0", "127.0.0.1:"},
                                           {"HTTP://LocalHost:0/", "127.0.0.1:"},
                                           {"0", "127.0.0.1:"},
                                           {" 127.0.0.1:0 ", "127.0.0.1:"},
                                           {":0", HasIpv6Loopback() ? "[::]:" : "0.0.0.0:"},
                                           {"[::1]:0", "[::1]:"}}) {
    if (one.text == std::string("[::1]:0") && !HasIpv6Loopback()) {
      continue;
    }
    SCOPED_TRACE(one.text);
    const auto exchange = StartExchange({"--listen", one.text, "--sbe", one.text});
    ASSERT_NE(exchange, nullptr);
    EXPECT_THAT(exchange->http_address(), StartsWith(one.ready));
    EXPECT_THAT(exchange->sbe_address(), StartsWith(one.ready));
    EXPECT_EQ(Trade(*exchange, exchange->sbe_address(), exchange->http_address()), "");
    EXPECT_EQ(exchange->Terminate().value_or(-1), 0);
  }
}

TEST_F(AddressesTest, WildcardAddressAcceptsIpv4AndIpv6Clients) {
  const auto exchange = StartExchange({"--listen", ":0"});
  ASSERT_NE(exchange, nullptr);
  const std::string port = PortOf(exchange->http_address());
  for (const char* host : {"127.0.0.1", "localhost", "[::1]"}) {
    if (host == std::string("[::1]") && !HasIpv6Loopback()) {
      continue;
    }
    RestClient client(std::string(host) + ":" + port);
    const auto response = client.Send(MakePublicRequest("/api/v3/time"));
    EXPECT_TRUE(response && response->status == 200) << host;
  }
}

TEST_F(AddressesTest, ClientsAndToolsAcceptTheSameFormats) {
  const auto exchange = StartExchange();
  ASSERT_NE(exchange, nullptr);
  const std::string http = PortOf(exchange->http_address());
  const std::string sbe = PortOf(exchange->sbe_address());
  for (const std::string& before : {std::string("localhost:"), std::string(":"), std::string()}) {
    EXPECT_EQ(Trade(*exchange, before + sbe, before + http), "") << before;
    const Finished listed = RunLockstep(
        {"admin", "--http", before + http, "--keys", exchange->keys_path(), "symbol", "list"});
    EXPECT_EQ(listed.exit_code, 0) << before << listed.output;
  }
  EXPECT_EQ(Trade(*exchange, " LOCALHOST:" + sbe, "HTTP://LocalHost:" + http + "/"), "");
}

TEST_F(AddressesTest, InvalidAddressIsRejectedWithAnExplanation) {
  struct Case {
    std::vector<std::string> options;
    const char* why;
  };
  for (const Case& one : std::vector<Case>{
           {{"--listen", "localhost"}, "'localhost' is not an address: it names no port"},
           {{"--listen", "localhost:70000"}, "ports are 0 to 65535"},
           {{"--sbe", "localhost:9001/x"}, "'/x' must not follow the port"},
           {{"--listen", "nobody.invalid:8080"}, "'nobody.invalid'"},
           {{"--listen", "https://127.0.0.1:0"}, "needs a certificate and its key (--tls-cert"},
           {{"--sbe", "tls://127.0.0.1:0"}, "needs a certificate and its key (--tls-cert"},
       }) {
    std::vector<std::string> arguments = {"exchange", "--data", data()};
    arguments.insert(arguments.end(), one.options.begin(), one.options.end());
    // If the exchange starts anyway, the object that Launch returns kills it.
    ASSERT_FALSE(LocalExchange::Launch(Executable(), arguments)) << one.options.back();
    const Finished refused = RunLockstep(arguments);
    EXPECT_NE(refused.exit_code, 0);
    EXPECT_THAT(refused.output, HasSubstr(one.why));
  }
}

}  // namespace
}  // namespace lockstep::testing_system
