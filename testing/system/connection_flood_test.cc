// Orders continue to work while ten thousand other clients hold connections to the same port.
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <fstream>
#include <string>

#include "client/credentials.h"
#include "client/rest/spot_api.h"
#include "testing/support/crowd.h"
#include "testing/support/limit_order.h"
#include "testing/system/system_fixture.h"

namespace lockstep::testing_system {
namespace {

using testing_support::Crowd;

constexpr int kCrowd = 10'000;
constexpr int kOrders = 300;
// A user would expect one second. Allow five, because ten thousand clients share two cores.
constexpr std::chrono::seconds kSlowest{5};

#if defined(LOCKSTEP_SANITIZE_ADDRESS)
constexpr bool kCanMeasureMemory = false;  // a sanitizer's memory would be counted too
#else
constexpr bool kCanMeasureMemory = true;
#endif

std::int64_t ResidentBytesOf(pid_t pid) {
  std::ifstream statm("/proc/" + std::to_string(pid) + "/statm");
  std::int64_t all = 0;
  std::int64_t resident = 0;
  statm >> all >> resident;
  return resident * 4'096;
}

class ConnectionFloodTest : public SystemTest, public testing::WithParamInterface<const char*> {};

TEST_P(ConnectionFloodTest, OrdersKeepWorking) {
  const std::string config = directory() + "/exchange.toml";
  // All clients have the same address.
  std::ofstream(config) << "[limits]\nconnections_per_address = 10500\n";
  const auto exchange = StartExchange({"--config", config});
  ASSERT_NE(exchange, nullptr);
  const auto keys = ReadKeysFile(exchange->keys_path());
  ASSERT_TRUE(keys.has_value());
  SpotApi api(exchange->http_address(), keys->maker);
  const auto trade = [&] {
    for (int i = 0; i < kOrders; ++i) {
      const auto started = std::chrono::steady_clock::now();
      const auto order =
          api.PlaceOrder(testing_support::LimitOrder("BUY", 50'000'00000000, 100'000));
      ASSERT_TRUE(order.has_value()) << order.error().message();
      ASSERT_TRUE(api.CancelOrder("BTCUSDT", order->order_id).has_value());
      EXPECT_LT(std::chrono::steady_clock::now() - started, kSlowest);
    }
  };
  trade();
  const std::int64_t before = ResidentBytesOf(exchange->pid());
  const std::string& address = exchange->http_address();
  const auto port = static_cast<std::uint16_t>(std::stoi(address.substr(address.rfind(':') + 1)));
  {
    Crowd crowd(port, kCrowd, GetParam());
    trade();
    if (kCanMeasureMemory) {
      EXPECT_LT(ResidentBytesOf(exchange->pid()) - before, std::int64_t{200} << 20U);
    }
  }
  trade();
  const auto code = exchange->Terminate();
  ASSERT_TRUE(code.has_value()) << code.error().message();
  EXPECT_EQ(*code, 0);
}

INSTANTIATE_TEST_SUITE_P(Kinds, ConnectionFloodTest, testing::Values("partial", "websocket"));

}  // namespace
}  // namespace lockstep::testing_system
