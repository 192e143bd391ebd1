// Which paths the bans and rate limits apply to.
#include "gateway/rate_limit/address_guard.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "net/web/request_parser.h"

namespace lockstep {
namespace {

constexpr std::int64_t kNowNs = 1'700'000'000'000'000'000;

class AddressGuardTest : public testing::Test {
 protected:
  // Returns the status of the rejection; 0 if the request is admitted.
  unsigned Send(const std::string& path, const std::string& peer = "192.0.2.1") {
    RequestParser parser;
    parser.Begin(1'024, 1'024);
    parser.Feed("GET " + path + " HTTP/1.1\r\n\r\n");
    EXPECT_EQ(parser.state(), RequestParser::State::kComplete);
    parser.SetOrigin(peer, kNowNs);
    const auto rejected = guard_.Refuse(parser.request());
    if (!rejected) {
      return 0;
    }
    // Clients read their used weight and the retry delay from every rejection.
    EXPECT_EQ(rejected->headers.size(), 3U);
    EXPECT_EQ(rejected->headers.front(),
              std::pair(std::string_view("X-MBX-USED-WEIGHT"),
                        std::to_string(limits_.UsedWeight(peer, kNowNs))));
    EXPECT_EQ(rejected->headers.back().first, "Retry-After");
    return rejected->status;
  }

  GatewayCounters counters_;
  RateLimits limits_{{.weight_per_minute = 2, .refusals_before_ban = 2}};
  AddressGuard guard_{limits_, counters_.addresses_banned};
};

TEST_F(AddressGuardTest, ABanCoversAllButInternalPaths) {
  EXPECT_EQ(Send("/auth/v1/refresh"), 0U);
  EXPECT_EQ(Send("/admin/v1/symbols"), 0U);
  EXPECT_EQ(Send("/auth/v1/refresh"), 429U);
  EXPECT_EQ(Send("/auth/v1/refresh"), 418U);
  EXPECT_EQ(counters_.addresses_banned.load(), 1U);
  for (const char* path : {"/", "/api/v3/order", "/ws-api/v3", "/admin/v1/symbols", "/metrics",
                           "/ws/btcusdt@trade", "/stream", "/sbe", "/clusters", "/auth/v1/feeds"}) {
    EXPECT_EQ(Send(path), 418U) << path;
  }
  // A node or an edge may have the same address.
  for (const char* path : {"/cluster/v1/status", "/coordinator/v1/map", "/auth/v1/feed?q=1",
                           "/admin/v1/moves/import", "/admin/v1/transfers"}) {
    EXPECT_EQ(Send(path), 0U) << path;
  }
  EXPECT_EQ(Send("/auth/v1/refresh", "192.0.2.2"), 0U);
}

// Otherwise many clients that reconnect after a failure would be banned.
TEST_F(AddressGuardTest, StreamHandshakesAndScrapesHaveNoWeight) {
  for (int i = 0; i < 100; ++i) {
    EXPECT_EQ(Send("/ws"), 0U);
    EXPECT_EQ(Send("/metrics"), 0U);
    EXPECT_EQ(Send("/api/v3/ping"), 0U) << "REST charges its own weights";
  }
  EXPECT_EQ(Send("/auth/v1/user"), 0U);
}

}  // namespace
}  // namespace lockstep
