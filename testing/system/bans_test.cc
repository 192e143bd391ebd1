// A client that keeps sending after HTTP 429 is banned from every path on the port.
#include <gtest/gtest.h>

#include <cstdint>
#include <fstream>
#include <initializer_list>
#include <memory>
#include <string>

#include "testing/support/raw_connection.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

class BansTest : public SystemTest {
 protected:
  // Sends requests until the client is banned.
  static void GetBanned(const std::string& address, const std::string& method,
                        const std::string& path, const std::string& body) {
    bool was_warned = false;
    for (int i = 0; i < 50'000; ++i) {
      const int status = HttpSend(address, method, path, body).status;
      if (status == 418) {
        EXPECT_TRUE(was_warned);
        return;
      }
      was_warned = was_warned || status == 429;
    }
    FAIL() << "there is no rate limit on " << path;
  }
  static void ExpectNothingIsServed(const std::string& address,
                                    std::initializer_list<const char*> paths) {
    for (const char* path : paths) {
      EXPECT_EQ(HttpGet(address, path).status, 418) << path;
    }
    EXPECT_EQ(HttpGet(address, "/healthz").status, 200);
    EXPECT_EQ(HttpGet(address, "/leaderz").status, 200);
  }
};

TEST_F(BansTest, ExchangeBanAppliesToAllPaths) {
  const std::string config = directory() + "/exchange.toml";
  std::ofstream(config) << "[limits]\nweight_per_minute = 50\nrefusals_before_ban = 5\n";
  const auto exchange = StartExchange({"--auth", "--config", config});
  ASSERT_NE(exchange, nullptr);
  GetBanned(exchange->http_address(), "GET", "/admin/v1/symbols", "");
  ExpectNothingIsServed(
      exchange->http_address(),
      {"/api/v3/ping", "/admin/v1/symbols", "/node/v1/revocation", "/auth/v1/user",
       "/.well-known/jwks.json", "/metrics", "/ws", "/stream", "/ws-api/v3", "/sbe", "/nothing"});
}

// Refresh requests share a queue with key revocations.
TEST_F(BansTest, AuthServiceBansForInvalidRefreshTokens) {
  const auto service = LocalExchange::Launch(
      Executable(), {"auth", "serve", "--data", data(), "--listen", "127.0.0.1:0"});
  ASSERT_TRUE(service) << service.error().message();
  const std::string& address = (*service)->http_address();
  GetBanned(address, "POST", "/auth/v1/refresh", R"({"refreshToken":"none"})");
  ExpectNothingIsServed(address, {"/auth/v1/user", "/.well-known/jwks.json", "/metrics"});
}

// Without this limit, a single address could use all connections.
TEST_F(BansTest, AuthServiceLimitsConnectionsPerAddress) {
  const auto service =
      LocalExchange::Launch(Executable(), {"auth", "serve", "--data", data(), "--listen",
                                           "127.0.0.1:0", "--connections-per-address", "2"});
  ASSERT_TRUE(service) << service.error().message();
  const std::string& address = (*service)->http_address();
  const auto port = static_cast<std::uint16_t>(std::stoi(address.substr(address.rfind(':') + 1)));
  {
    const testing_support::RawConnection first(port);
    const testing_support::RawConnection second(port);
    EXPECT_EQ(HttpGet(address, "/.well-known/jwks.json").status, 503);
    EXPECT_EQ(HttpGet(address, "/healthz").status, 200);
  }
  EXPECT_EQ(AwaitHttpStatus(address, "/.well-known/jwks.json", 200).status, 200);
}

}  // namespace
}  // namespace lockstep::testing_system
