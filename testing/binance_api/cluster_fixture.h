// A gateway on member 1 of a three-node cluster. The test plays the sequencer and sets the
// leadership.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "base/leadership.h"
#include "base/time_units.h"
#include "gateway/cluster_membership.h"
#include "testing/binance_api/gateway_fixture.h"
#include "testing/support/lease.h"

namespace lockstep {

inline ClusterAddresses ThreeMembers() {
  auto created = ClusterAddresses::Make(
      {{.member = 1, .host = "node-a", .rest_port = 8081, .sbe_port = 9091},
       {.member = 2, .host = "node-b", .rest_port = 8082, .sbe_port = 9092},
       {.member = 3, .scheme = "https", .host = "::1", .rest_port = 8083, .sbe_port = 9093}});
  return created ? *created : ClusterAddresses();
}

class ClusterTest : public ::testing::Test {
 public:
  using enum HttpMethod;
  static constexpr std::string_view kOrder = "/api/v3/order";
  static constexpr std::string_view kAccount = "/api/v3/account";

  static std::string Limit(const std::string& price) {
    return "symbol=BTCUSDT&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=" + price;
  }

  // Makes this node the leader, with a lease of one minute.
  std::uint64_t Lead(std::int64_t term = 1) {
    leadership.SetLeader(1);
    const std::uint64_t ingress_epoch = leadership.Open(term);
    testing_support::GrantLease(leadership, fixture.clock.MonotonicNs() + 60'000 * kNsPerMs);
    fixture.Run();
    return ingress_epoch;
  }
  // Passes the leadership to `leader`, or to kNoLeader.
  void Lose(std::int32_t leader = Leadership::kNoLeader) {
    leadership.Close();
    leadership.SetLeader(leader);
    fixture.Run();
  }
  // Sends a signed request without running the loop, so that the test can act before the response.
  std::shared_ptr<TestResponse> Begin(HttpMethod method, std::string_view path,
                                      const std::string& query, const TestKey& key) {
    const std::string text = fixture.Sign(query, key);
    return method == kPost ? fixture.Start(method, path, {}, text, key.api_key)
                           : fixture.Start(method, path, text, {}, key.api_key);
  }
  // Sends an order that stays in the ring.
  std::shared_ptr<TestResponse> InFlight(const std::string& price) {
    fixture.HoldCommands(true);
    auto response = Begin(kPost, kOrder, Limit(price), fixture.maker);
    fixture.Run();
    EXPECT_EQ(response->status, 0U);
    return response;
  }
  [[nodiscard]] const ClusterCounters& counters() const {
    return fixture.gateway->cluster_counters();
  }

  Leadership leadership;
  ClusterMembership cluster{leadership, ThreeMembers(), 1};
  BinanceFixture fixture{{}, {}, &cluster};
};

}  // namespace lockstep
