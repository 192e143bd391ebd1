// Places an order, subscribes to the order book, and cancels the order.
//
//  trade HOST:PORT          the binary gateway of an exchange, or of any node of a cluster
//  trade http://HOST:PORT   a Coordinator, which knows all clusters
//
// Reads the API key from LOCKSTEP_API_KEY and LOCKSTEP_API_SECRET.
#include <lockstep/sdk.h>

#include <cstdlib>
#include <iostream>
#include <string>
#include <syncstream>

namespace sdk = lockstep::sdk;

namespace {

std::string GetEnv(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

}  // namespace

int main(int count, char** arguments) {
  if (count != 2) {
    std::cerr << "usage: trade HOST:PORT, or http://HOST:PORT of a Coordinator\n";
    return 2;
  }
  sdk::ClientOptions options;
  if (const std::string address = arguments[1]; address.starts_with("http")) {
    options.coordinator = address;
  } else {
    options.nodes = {{.sbe = address, .rest = ""}};
  }
  options.api_key = GetEnv("LOCKSTEP_API_KEY");
  options.api_secret = GetEnv("LOCKSTEP_API_SECRET");
  std::string error;
  const auto client = sdk::Client::Open(options, error);
  if (client == nullptr) {
    std::cerr << "cannot trade: " << error << "\n";
    return 1;
  }

  client->SubscribeDepth("BTCUSDT", [](const sdk::DepthChange& change) {
    for (const sdk::DepthLevel& level : change.levels) {
      // The client calls this on its own thread.
      std::osyncstream(std::cout) << (level.side == sdk::Side::kBuy ? "bid " : "ask ")
                                  << level.price.ToString() << " x " << level.quantity.ToString()
                                  << std::endl;
    }
  });

  sdk::NewOrder order;
  order.symbol = "BTCUSDT";
  order.side = sdk::Side::kBuy;
  order.price = "1000.00";
  order.quantity = "0.01";
  // If the leader fails now, this call takes a little longer, but the order is placed only once.
  const sdk::OrderResponse placed = client->PlaceOrder(order);
  if (!placed.ok()) {
    std::cerr << "order failed: " << placed.reason << "\n";
    return 1;
  }
  std::osyncstream(std::cout) << "order " << placed.order_id << " rests" << std::endl;

  const sdk::OrderResponse cancelled =
      client->CancelOrder("BTCUSDT", {.order_id = placed.order_id, .client_order_id = ""});
  std::osyncstream(std::cout) << (cancelled.ok() ? "cancelled"
                                                 : "not cancelled: " + cancelled.reason)
                              << std::endl;
  return cancelled.ok() ? 0 : 1;
}
