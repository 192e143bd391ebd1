// The fixture for all tests of the public client: two scripted nodes and a client connected to
// them.
#pragma once

#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "base/strong_id.h"
#include "lockstep/sdk.h"
#include "sdk/client_on_host.h"
#include "sdk/scripted_node_for_test.h"
#include "sdk/stoppable_host_for_test.h"

namespace lockstep {

using std::chrono::milliseconds;

inline void Accept(const ScriptedRequest& request) { request.Report(1); }
inline void Ignore(const ScriptedRequest&) {}

// Waits for a condition that must become true soon.
inline bool Await(const std::function<bool()>& condition) {
  for (int i = 0; i < 60'000 && !condition(); ++i) {
    std::this_thread::sleep_for(milliseconds(1));
  }
  return condition();
}

class ScriptedClientTest : public ::testing::Test {
 protected:
  // Opens a client that is connected to both nodes.
  void Open(milliseconds deadline = milliseconds(60'000), bool standby = true) {
    OpenWithStoppedClock(deadline, standby);
    host_.ResumeClock();
  }
  void OpenWithStoppedClock(milliseconds deadline, bool standby = true) {
    host_.StopClock();
    sdk::ClientOptions options;
    for (const ScriptedNode* node : {&a_, &b_}) {
      options.nodes.push_back({.sbe = node->address(),
                               .rest = uses_rest_ || transport_ == sdk::Transport::kWebSocket
                                           ? node->web_address()
                                           : ""});
    }
    options.transport = transport_;
    options.api_key = "key";
    options.api_secret = "secret";
    options.deadline = deadline;
    options.standby = standby;
    std::string error;
    client_ = sdk::ClientOnHost::Open(host_, options, error);
    ASSERT_NE(client_, nullptr) << error;
    ASSERT_TRUE(!standby || Await([this] { return client_->Statistics().connections == 2; }));
  }

  static sdk::NewOrder SomeOrder(sdk::OrderType type = sdk::OrderType::kLimit) {
    sdk::NewOrder order;
    order.symbol = "BTCUSDT";
    order.type = type;
    order.price = type == sdk::OrderType::kLimit ? "50000.10" : "0";
    order.quantity = "0.001";
    return order;
  }
  sdk::OrderResponse Place(sdk::OrderType type = sdk::OrderType::kLimit) {
    return client_->PlaceOrder(SomeOrder(type));
  }

  std::future<sdk::OrderResponse> BeginPlacing() {
    const auto response = std::make_shared<std::promise<sdk::OrderResponse>>();
    client_->PlaceOrder(SomeOrder(),
                        [response](const sdk::OrderResponse& done) { response->set_value(done); });
    return response->get_future();
  }
  // Waits until the client has handled this many redirects since it was opened.
  [[nodiscard]] bool AwaitRedirects(std::uint64_t count) const {
    return Await([&] { return client_->Statistics().redirects >= count; });
  }

  // Expects that the node received the test's only command `count` times, always with the same id.
  static void ExpectReceived(const ScriptedNode& node, std::size_t count, const RequestId& id) {
    // A node that has not responded may not have read the command yet.
    Await([&] { return node.received().size() >= count; });
    EXPECT_EQ(node.received(), std::vector<RequestId>(count, id));
  }
  static RequestId IdOf(const sdk::OrderResponse& response) {
    return {response.request_id.high, response.request_id.low};
  }

  sdk::Transport transport_ = sdk::Transport::kAutomatic;
  bool uses_rest_ = false;  // the client knows the nodes' HTTP ports
  ScriptedNode a_{Accept};  // the client tries this node first
  ScriptedNode b_{Accept};
  StoppableHost host_;
  std::unique_ptr<sdk::Client> client_;
};

}  // namespace lockstep
