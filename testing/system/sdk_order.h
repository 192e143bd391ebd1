// Places one order through the SDK.
#pragma once

#include <string>

#include "lockstep/client.h"
#include "lockstep/orders.h"

namespace lockstep::testing_system {

// Opens a client and places an order. Returns the error; empty: the order was accepted.
[[nodiscard]] inline std::string PlaceWithSdk(const sdk::ClientOptions& options) {
  std::string error;
  const auto client = sdk::Client::Open(options, error);
  if (client == nullptr) {
    return error;
  }
  const sdk::OrderAnswer response =
      client->PlaceOrder({.symbol = "BTCUSDT", .price = "100", .quantity = "0.1"});
  return response.ok() ? std::string() : "rejected: " + response.reason;
}

}  // namespace lockstep::testing_system
