// Tests which transport the public client uses when some of the nodes' ports are blocked.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "base/clock.h"
#include "client/credentials.h"
#include "client/node_link.h"
#include "client/sbe_client.h"
#include "lockstep/sdk.h"
#include "sdk/scripted_client_for_test.h"
#include "sdk/scripted_node_for_test.h"
#include "testing/support/failed_open.h"
#include "testing/support/local_listener.h"

namespace lockstep {
namespace {

using testing_support::LocalListener;

class SdkTransportTest : public ScriptedClientTest {
 protected:
  static sdk::ClientOptions OptionsFor(const std::vector<sdk::NodeAddress>& nodes) {
    sdk::ClientOptions options;
    options.nodes = nodes;
    options.api_key = "key";
    options.api_secret = "secret";
    options.deadline = milliseconds(30'000);
    return options;
  }

  std::string Open(const std::vector<sdk::NodeAddress>& nodes,
                   sdk::Transport transport = sdk::Transport::kAutomatic) {
    sdk::ClientOptions options = OptionsFor(nodes);
    options.transport = transport;
    std::string error;
    client_ = sdk::Client::Open(options, error);
    return error;
  }
};

TEST_F(SdkTransportTest, FallsBackToAWebSocketIfTheBinaryPortIsClosed) {
  // A port that refuses connections, and one that never responds, as behind a firewall that drops
  // packets.
  for (const int backlog : {LocalListener::kRefuses, 64}) {
    const LocalListener first(backlog);
    const LocalListener second(backlog);
    ASSERT_EQ(Open({{.sbe = first.address(), .rest = a_.web_address()},
                    {.sbe = second.address(), .rest = "http://" + b_.web_address()}}),
              "");
    EXPECT_TRUE(Place().ok());
    const sdk::ClientStatistics statistics = client_->Statistics();
    EXPECT_GT(statistics.websockets, 0U);
    EXPECT_EQ(statistics.websockets, statistics.connections);
  }
}

TEST_F(SdkTransportTest, UsesNoWebSocketIfTheBinaryPortIsOpen) {
  ASSERT_EQ(Open({{.sbe = a_.address(), .rest = a_.web_address()}}), "");
  EXPECT_TRUE(Place().ok());
  EXPECT_EQ(client_->Statistics().websockets, 0U);
}

TEST_F(SdkTransportTest, ANodeMayBeKnownByItsHttpPortAlone) {
  // The message names both ports of the leader; the client uses the open one.
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  ASSERT_EQ(Open({{.sbe = "", .rest = a_.web_address()}}, sdk::Transport::kWebSocket), "");
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(b_, 1, IdOf(response));
  EXPECT_EQ(client_->Statistics().websockets, client_->Statistics().connections);
}

TEST_F(SdkTransportTest, OpenReportsAMissingAddress) {
  EXPECT_NE(Open({{.sbe = "", .rest = "127.0.0.1:1"}}, sdk::Transport::kBinary), "");
  EXPECT_NE(Open({{.sbe = "127.0.0.1:1", .rest = ""}}, sdk::Transport::kWebSocket), "");
  EXPECT_NE(Open({{.sbe = "", .rest = ""}}), "");
  a_.RefuseHttp();
  std::string error;
  EXPECT_TRUE(testing_support::OpenFailsWith(OptionsFor({{.sbe = "", .rest = a_.web_address()}}),
                                             "the server answers 503", error))
      << error;
}

// The test controls the clock: a link checks every ten seconds whether the binary port works.
TEST_F(SdkTransportTest, SwitchesBackWhenTheBinaryPortOpens) {
  const SystemClock clock;
  NodeLink link({a_.address(), a_.web_address()}, NodeTransport::kEither);
  const Credentials credentials{.api_key = "key", .api_secret = "secret", .private_key = {}};
  const auto is_ready = [&] {
    const bool is_heard = link.Receive(credentials, [] { return LogonOptions(); }).has_value();
    return (is_heard || !link.IsClosed()) && link.IsReady();
  };
  // The connection is closed before the binary port responds.
  std::int64_t now_ns = clock.MonotonicNs();
  ASSERT_TRUE(link.Open(now_ns));
  link.Close(now_ns + 1);
  EXPECT_EQ(link.next_try_ns(), 0) << "the other transport is tried immediately";
  ASSERT_TRUE(link.Open(now_ns));
  ASSERT_TRUE(Await(is_ready));
  EXPECT_TRUE(link.is_over_web());
  EXPECT_FALSE(link.HasBetterTransport(now_ns + 1'000'000'000));
  now_ns += 11'000'000'000;
  EXPECT_TRUE(Await([&] { return link.HasBetterTransport(now_ns); }));
  link.Close(0);
  ASSERT_TRUE(link.Open(now_ns));
  ASSERT_TRUE(Await(is_ready));
  EXPECT_FALSE(link.is_over_web());
  EXPECT_FALSE(link.HasBetterTransport(now_ns));
}

}  // namespace
}  // namespace lockstep
