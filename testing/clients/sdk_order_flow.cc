// Places orders on BTCUSDT and ETHUSDT as fast as they are accepted, for order_flow.py.
// About half of them trade. Prints the count after each hundred responses.
// Each number on the standard input allows that many orders in all, and its end allows the rest.
//
//  sdk_order_flow http://COORDINATOR|BINARY_ADDRESS API_KEY API_SECRET ORDERS
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <iostream>
#include <latch>
#include <random>
#include <semaphore>
#include <string>

#include "lockstep/sdk.h"

namespace sdk = lockstep::sdk;

int main(int count, char** arguments) {
  if (count != 5) {
    return 2;
  }
  sdk::ClientOptions options;
  if (const std::string address = arguments[1]; address.starts_with("http://")) {
    options.coordinator = address;
  } else {
    options.nodes = {{.sbe = address, .rest = ""}};
  }
  options.api_key = arguments[2];
  options.api_secret = arguments[3];
  options.deadline = std::chrono::minutes(1);  // the machine may be busy
  const long orders = std::stol(arguments[4]);
  constexpr int kWindow = 200;
  std::counting_semaphore<kWindow> window(kWindow);
  std::latch responses(orders);
  std::string error;
  const auto client = sdk::Client::Open(options, error);
  if (client == nullptr) {
    std::puts(error.c_str());
    return 1;
  }
  std::mt19937 random(static_cast<unsigned>(orders));
  for (long number = 1, allowed = 0; number <= orders; ++number) {
    if (number > allowed && !(std::cin >> allowed)) {
      allowed = orders;
    }
    sdk::NewOrder order;
    order.symbol = number % 2 == 0 ? "BTCUSDT" : "ETHUSDT";
    order.side = random() % 2 == 0 ? sdk::Side::kBuy : sdk::Side::kSell;
    order.price = sdk::Decimal(static_cast<std::int64_t>(1'000 + random() % 2), 0);
    order.quantity = sdk::Decimal(static_cast<std::int64_t>(10 + random() % 10), 3);
    // Only an order that the other side can reach may rest, so the book stays small.
    if ((order.side == sdk::Side::kBuy) != (order.price == sdk::Decimal(1'001, 0))) {
      order.time_in_force = sdk::TimeInForce::kImmediateOrCancel;
    }
    window.acquire();
    client->PlaceOrder(order, [&, number](const sdk::OrderResponse& response) {
      if (!response.ok()) {
        std::printf("failed %s\n", response.reason.c_str());
      }
      if (number % 100 == 0) {
        std::printf("%ld\n", number);
        std::fflush(stdout);
      }
      window.release();
      responses.count_down();
    });
  }
  responses.wait();
}
