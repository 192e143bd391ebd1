// Quotes both sides of BTCUSDT until it is killed, for test_market_makers.py. It knows nothing of
// clusters or leaders. Each response prints a line: "ok", or the reason of the failure.
//
//  sdk_market_maker http://COORDINATOR API_KEY API_SECRET
#include <array>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <thread>

#include "lockstep/sdk.h"

namespace sdk = lockstep::sdk;

namespace {

struct Quote {
  sdk::Side side;
  std::array<const char*, 2> prices;  // the quote alternates between them
  std::uint64_t order_id = 0;
};

void Requote(sdk::Client& client, Quote& quote) {
  sdk::NewOrder order;
  order.symbol = "BTCUSDT";
  order.side = quote.side;
  order.type = sdk::OrderType::kLimitMaker;
  order.price = quote.prices[0];
  order.quantity = "0.01";
  const sdk::OrderResponse response =
      quote.order_id == 0
          ? client.PlaceOrder(order)
          : client.ReplaceOrder(order.symbol, {.order_id = quote.order_id, .client_order_id = ""},
                                order.price, order.quantity);
  if (response.ok()) {
    quote.order_id = response.order_id;
    quote.prices = {quote.prices[1], quote.prices[0]};
  } else if (response.reason == "UNKNOWN_ORDER") {
    quote.order_id = 0;
  }
  std::puts(response.ok() ? "ok" : response.reason.c_str());
  std::fflush(stdout);
}

}  // namespace

int main(int count, char** arguments) {
  if (count != 4) {
    return 2;
  }
  sdk::ClientOptions options;
  options.coordinator = arguments[1];
  options.api_key = arguments[2];
  options.api_secret = arguments[3];
  options.cancel_on_disconnect = sdk::CancelOnDisconnectScope::kConnection;
  options.deadline = std::chrono::minutes(1);  // the machine may be busy
  std::string error;
  const auto client = sdk::Client::Open(options, error);
  if (client == nullptr) {
    std::puts(error.c_str());
    return 1;
  }
  Quote bid{.side = sdk::Side::kBuy, .prices = {"1000", "1001"}};
  Quote ask{.side = sdk::Side::kSell, .prices = {"1010", "1011"}};
  for (;;) {
    Requote(*client, bid);
    Requote(*client, ask);
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
}
