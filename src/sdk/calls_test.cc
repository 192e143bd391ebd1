// Tests the public client's methods, including calls from many threads and from handlers.
#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <string>
#include <thread>
#include <vector>

#include "lockstep/sdk.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/OrderStatus.h"
#include "sdk/scripted_client_for_test.h"
#include "sdk/scripted_node_for_test.h"
#include "testing/support/failed_open.h"

namespace lockstep {
namespace {

class SdkCallsTest : public ScriptedClientTest {};

TEST_F(SdkCallsTest, EventsFromAllNodesAreDeliveredOnceAndInOrder) {
  std::vector<std::uint64_t> delivered;
  std::atomic<std::size_t> count{0};
  sdk::ClientOptions options;
  options.nodes = {{.sbe = a_.address(), .rest = ""}, {.sbe = b_.address(), .rest = ""}};
  options.api_key = "key";
  options.api_secret = "secret";
  options.on_execution = [&](const sdk::Execution& execution) {
    delivered.push_back(execution.sequence);
    ++count;
  };
  std::string error;
  client_ = sdk::Client::Open(options, error);
  ASSERT_NE(client_, nullptr) << error;
  ASSERT_TRUE(Await([this] { return client_->Statistics().connections == 2; }));
  for (std::uint64_t sequence = 1; sequence <= 50; ++sequence) {
    a_.PublishReport(sequence);
    b_.PublishReport(sequence);
  }
  ASSERT_TRUE(Await([&] { return count == 50; }));
  client_.reset();
  for (std::size_t i = 0; i < delivered.size(); ++i) {
    EXPECT_EQ(delivered[i], i + 1);
  }
}

TEST_F(SdkCallsTest, ABlockingCallInAHandlerIsInvalid) {
  Open();
  std::atomic<bool> done{false};
  const sdk::NewOrder order = SomeOrder();
  client_->PlaceOrder(order, [&](const sdk::OrderResponse& response) {
    EXPECT_TRUE(response.ok());
    EXPECT_EQ(Place().outcome, sdk::Outcome::kInvalid);
    client_->PlaceOrder(order, [&](const sdk::OrderResponse&) { done.store(true); });
  });
  EXPECT_TRUE(Await([&] { return done.load(); }));
}

TEST_F(SdkCallsTest, InvalidOrdersAreRejectedBeforeSending) {
  Open();
  sdk::NewOrder order;
  order.symbol = "BTCUSDT";
  order.quantity = "0.001";
  order.price = "50000.123";
  EXPECT_EQ(client_->PlaceOrder(order).reason,
            "price 50000.123 has more than 2 decimals, or is too large");
  order.price = "fifty";
  EXPECT_EQ(client_->PlaceOrder(order).reason, "price is not a decimal number");
  order.price = "50000";
  order.client_order_id = std::string(37, 'x');
  EXPECT_EQ(client_->PlaceOrder(order).outcome, sdk::Outcome::kInvalid);
  order.symbol = "NOSUCH";
  EXPECT_EQ(client_->PlaceOrder(order).reason, "there is no symbol 'NOSUCH'");
  EXPECT_TRUE(a_.received().empty());
}

TEST_F(SdkCallsTest, ThreadsShareOneClient) {
  std::atomic<std::uint64_t> sequence{0};
  a_.SetScript([&](const auto& request) { request.Report(++sequence); });
  Open();
  std::vector<std::thread> threads;
  std::atomic<int> done{0};
  constexpr int kThreads = 4;
  threads.reserve(kThreads);
  for (int thread = 0; thread < kThreads; ++thread) {
    threads.emplace_back([&] {
      for (int i = 0; i < 200; ++i) {
        done += Place().ok() ? 1 : 0;
      }
    });
  }
  for (std::thread& thread : threads) {
    thread.join();
  }
  EXPECT_EQ(done.load(), 800);
}

TEST_F(SdkCallsTest, AnOrderThatNeverRestsReturnsItsFinalStatus) {
  a_.SetScript([](const auto& request) {
    request.Report(1);
    request.Report(2, sbe::ExecType::TRADE, sbe::OrderStatus::PARTIALLY_FILLED);
    request.Report(3, sbe::ExecType::EXPIRED, sbe::OrderStatus::EXPIRED);
  });
  Open();
  EXPECT_EQ(Place(sdk::OrderType::kMarket).status, sdk::OrderStatus::kExpired);
  EXPECT_EQ(Place(sdk::OrderType::kLimit).status, sdk::OrderStatus::kNew);
}

TEST_F(SdkCallsTest, OpenFailsIfTheLogonIsRejected) {
  a_.RefuseLogons();
  b_.RefuseLogons();
  sdk::ClientOptions options;
  options.nodes = {{.sbe = a_.address(), .rest = ""}, {.sbe = b_.address(), .rest = ""}};
  options.api_key = "key";
  options.api_secret = "wrong";
  std::string error;
  EXPECT_TRUE(testing_support::OpenFailsWith(options, "BAD_CREDENTIALS", error)) << error;
}

}  // namespace
}  // namespace lockstep
