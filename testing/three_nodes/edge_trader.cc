#include "testing/three_nodes/edge_trader.h"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "client/rest/spot_api.h"
#include "testing/launch/local_port.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {

EdgeTrader::EdgeTrader(std::string coordinators, Credentials credentials)
    : coordinators_(std::move(coordinators)), credentials_(std::move(credentials)) {
  const auto ports = ChooseLocalPorts(1);
  EXPECT_TRUE(ports) << ports.error().message();
  address_ = "127.0.0.1:" + std::to_string(ports ? ports->front() : 0);
  StartEdge();
  thread_ = std::thread([this] { Trade(); });
}

EdgeTrader::~EdgeTrader() {
  if (thread_.joinable()) {
    Stop();
  }
}

void EdgeTrader::StartEdge() {
  auto edge = LocalExchange::Launch(Executable(),
                                    {"edge", "--coordinator", coordinators_, "--listen", address_});
  ASSERT_TRUE(edge) << edge.error().message();
  edge_ = std::move(*edge);
}

void EdgeTrader::KillEdge() {
  edge_->Kill();
  StartEdge();
}

void EdgeTrader::Trade() {
  constexpr std::int64_t kUnit = 100'000'000;
  SpotApi api(address_, credentials_);
  for (int number = 0; !is_stopping_; ++number) {
    const std::string name = "behind-the-edge-" + std::to_string(number);
    const auto placed = api.PlaceOrder({.symbol = "BTCUSDT",
                                        .side = "BUY",
                                        .type = "LIMIT",
                                        .time_in_force = "GTC",
                                        .price_e8 = 10 * kUnit,
                                        .quantity_e8 = 2 * kUnit,
                                        .client_order_id = name});
    ASSERT_TRUE(placed) << name << ": " << placed.error().message();
    const auto cancelled = api.CancelOrder("BTCUSDT", placed->order_id);
    ASSERT_TRUE(cancelled) << name << ": " << cancelled.error().message();
    done_.push_back(placed->order_id);
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}

void EdgeTrader::Stop() {
  is_stopping_ = true;
  thread_.join();
  SpotApi api(address_, credentials_);
  std::vector<std::uint64_t> known;
  for (std::uint64_t from = 0;;) {
    const auto page = api.AllOrders("BTCUSDT", from);
    ASSERT_TRUE(page) << page.error().message();
    for (const SpotOrder& order : *page) {
      EXPECT_EQ(order.status, "CANCELED") << order.client_order_id;
      known.push_back(order.order_id);
    }
    if (page->empty()) {
      break;
    }
    from = known.back() + 1;
  }
  EXPECT_FALSE(done_.empty());
  EXPECT_EQ(known, done_);
}

}  // namespace lockstep::testing_system
