// The SDK against an exchange that is reachable only through its HTTP port, over TLS.
#include <gtest/gtest.h>
#include <stdlib.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <thread>

#include "base/limits.h"
#include "client/credentials.h"
#include "lockstep/client.h"
#include "testing/launch/local_exchange.h"
#include "testing/support/failed_open.h"
#include "testing/support/test_certificate.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

class SdkWebSocketTest : public SystemTest {
 protected:
  void SetUp() override {
    testing_support::WriteCertificate(directory(), "exchange");
    const std::string chain = directory() + "/chain.pem";
    setenv("SSL_CERT_FILE", chain.c_str(), 1);  // NOLINT(concurrency-mt-unsafe): no threads yet
    exchange_ = StartExchange({"--tls-cert", chain, "--tls-key", directory() + "/key.pem"});
    ASSERT_NE(exchange_, nullptr);
    const auto keys = ReadKeysFile(exchange_->keys_path());
    ASSERT_TRUE(keys) << keys.error().message();
    options_.nodes = {{.sbe = "", .rest = "https://" + exchange_->http_address()}};
    options_.api_key = keys->maker.api_key;
    options_.api_secret = keys->maker.api_secret;
  }
  void TearDown() override { unsetenv("SSL_CERT_FILE"); }  // NOLINT(concurrency-mt-unsafe)

  std::unique_ptr<LocalExchange> exchange_;
  sdk::ClientOptions options_;
};

TEST_F(SdkWebSocketTest, ALongCancelAllHasOneResponseAndAnExpiryHasItsReason) {
  std::promise<std::string> reason;
  options_.on_execution = [&](const sdk::Execution& execution) {
    if (!execution.expiry_reason.empty()) {
      reason.set_value(execution.expiry_reason);
    }
  };
  options_.deadline = std::chrono::seconds(60);
  std::string error;
  const auto client = sdk::Client::Open(options_, error);
  ASSERT_NE(client, nullptr) << error;
  sdk::NewOrder order;
  order.symbol = "BTCUSDT";
  order.price = "100";
  order.quantity = "0.1";
  constexpr std::uint32_t kOrders = limits::kMaxCancelsPerEntry + 10;
  for (std::uint32_t i = 0; i < kOrders; ++i) {
    client->PlaceOrder(order, [](const auto& /*result*/) {});
  }
  EXPECT_EQ(client->CancelAll("BTCUSDT").cancelled_count, kOrders);
  order.time_in_force = sdk::TimeInForce::kFillOrKill;
  ASSERT_TRUE(client->PlaceOrder(order).ok());
  EXPECT_EQ(reason.get_future().get(), "FILL_OR_KILL");
}

TEST_F(SdkWebSocketTest, OrdersEventsAndMarketDataWorkOverTls) {
  std::atomic<int> events{0};
  std::atomic<int> books{0};
  options_.on_execution = [&](const sdk::Execution&) { ++events; };
  std::string error;
  const auto client = sdk::Client::Open(options_, error);
  ASSERT_NE(client, nullptr) << error;
  ASSERT_NE(client->SubscribeDepth("BTCUSDT", [&](const sdk::DepthChange&) { ++books; }), 0U);
  sdk::NewOrder order;
  order.symbol = "BTCUSDT";
  order.price = "100";
  order.quantity = "0.1";
  const sdk::OrderAnswer placed = client->PlaceOrder(order);
  ASSERT_TRUE(placed.ok()) << placed.reason;
  // The order keeps its id, as over the binary port.
  const sdk::OrderAnswer moved =
      client->MoveOrder("BTCUSDT", {.order_id = placed.order_id, .client_order_id = ""}, "101", {});
  EXPECT_TRUE(moved.ok()) << moved.reason;
  EXPECT_EQ(moved.order_id, placed.order_id);
  EXPECT_EQ(client->OpenOrders("BTCUSDT").orders.size(), 1U);
  EXPECT_EQ(client->CancelAll("BTCUSDT").cancelled_count, 1U);
  for (int i = 0; i < 10'000 && (events < 3 || books < 3); ++i) {
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
  EXPECT_EQ(events, 3);
  EXPECT_GE(books, 3);
  EXPECT_EQ(client->Statistics().websockets, 1U);
}

TEST_F(SdkWebSocketTest, UntrustedServerReceivesNothing) {
  const std::string elsewhere = directory() + "/elsewhere";
  std::filesystem::create_directory(elsewhere);
  testing_support::WriteCertificate(elsewhere, "other");
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no threads
  setenv("SSL_CERT_FILE", (elsewhere + "/chain.pem").c_str(), 1);
  std::string error;
  EXPECT_TRUE(
      testing_support::OpenFailsWith(options_, "is not trusted: certificate verify failed", error))
      << error;
}

}  // namespace
}  // namespace lockstep::testing_system
