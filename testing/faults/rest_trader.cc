#include "testing/faults/rest_trader.h"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstddef>
#include <string_view>
#include <utility>

namespace lockstep::testing_system {
namespace {

constexpr std::string_view kRestOrderPrefix = "rest-";
// Most faults last longer, so many outcomes stay unknown.
constexpr std::int64_t kRestRetryMs = 500;

}  // namespace

RestTrader::RestTrader(std::vector<std::string> addresses, Credentials credentials)
    : addresses_(std::move(addresses)),
      credentials_(std::move(credentials)),
      thread_([this](const std::stop_token& stop) { Trade(stop); }) {}

void RestTrader::Trade(const std::stop_token& stop) {
  constexpr std::int64_t kUnit = 100'000'000;
  for (std::size_t number = 0; !stop.stop_requested(); ++number) {
    SpotApi writer(addresses_[number % addresses_.size()], credentials_,
                   {.retry_for_ms = kRestRetryMs});
    const std::string name = fmt::format("{}{}", kRestOrderPrefix, number);
    const auto placed = writer.PlaceOrder({.symbol = "BTCUSDT",
                                           .side = "BUY",
                                           .type = "LIMIT",
                                           .time_in_force = "IOC",
                                           .price_e8 = 10 * kUnit,
                                           .quantity_e8 = 2 * kUnit,
                                           .client_order_id = name});
    if (placed) {
      acknowledged_[name] = placed->order_id;
      for (const std::string& address : addresses_) {
        SpotApi reader(address, credentials_);
        ExpectKnown(reader, placed->order_id);
      }
    } else if (placed.error().code() == StatusCode::kInvalidArgument) {
      rejected_.insert(name);
    } else {
      last_unknown_ = std::chrono::steady_clock::now();
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

void RestTrader::ExpectKnown(SpotApi& api, std::uint64_t order_id) {
  constexpr int kNoSuchOrder = -2013;
  RestParameters parameters;
  parameters.Add("symbol", "BTCUSDT").Add("orderId", order_id);
  const auto response = api.rest().SendWithRetries(
      api.Sign(RestMethod::kGet, "/api/v3/order", parameters), kRestRetryMs / 4);
  if (response) {
    EXPECT_NE(ParseRejection(response->body).value_or(ApiRejection()).code, kNoSuchOrder)
        << "a stale read of order " << order_id;
    reads_ += ParseOrder(response->body) ? 1 : 0;
  }
}

void RestTrader::StopAndCompare() {
  thread_.request_stop();
  thread_.join();
  // An edge retries a request for 3 s, so an order with an unknown outcome may still execute.
  std::this_thread::sleep_until(last_unknown_ + std::chrono::seconds(4));
  SpotApi api(addresses_.front(), credentials_);
  std::map<std::string, std::uint64_t> known;
  for (std::uint64_t from = 0;;) {
    const auto page = api.AllOrders("BTCUSDT", from);
    ASSERT_TRUE(page) << page.error().message();
    if (page->empty()) {
      break;
    }
    for (const SpotOrder& order : *page) {
      if (order.client_order_id.starts_with(kRestOrderPrefix)) {
        EXPECT_TRUE(known.emplace(order.client_order_id, order.order_id).second)
            << order.client_order_id << " was executed twice";
        EXPECT_FALSE(rejected_.contains(order.client_order_id))
            << order.client_order_id << " was rejected but executed";
      }
    }
    from = page->back().order_id + 1;
  }
  for (const auto& [name, order_id] : acknowledged_) {
    EXPECT_EQ(known[name], order_id) << name << " was acknowledged";
  }
  fmt::print("over REST: {} orders acknowledged, {} rejected, {} read back\n", acknowledged_.size(),
             rejected_.size(), reads_);
}

}  // namespace lockstep::testing_system
