// Orders for tests that trade over REST.
#pragma once

#include <cstdint>
#include <string_view>

#include "client/rest/spot_api.h"

namespace lockstep::testing_support {

// An order that rests in the book until it is filled or cancelled. `side`: "BUY" or "SELL".
[[nodiscard]] inline OrderFields LimitOrder(std::string_view side, std::int64_t price_e8,
                                            std::int64_t quantity_e8,
                                            std::string_view symbol = "BTCUSDT") {
  return {.symbol = symbol,
          .side = side,
          .type = "LIMIT",
          .time_in_force = "GTC",
          .price_e8 = price_e8,
          .quantity_e8 = quantity_e8,
          .client_order_id = {}};
}

}  // namespace lockstep::testing_support
