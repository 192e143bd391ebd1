// Where a feed gets its prices: the public WebSocket of a venue, or a file.
//
// A source is written as VENUE:SYMBOL, VENUE:SYMBOL@ADDRESS or file:PATH, with the venue's own
// symbol name. A Lockstep exchange serves the Binance API: binance:BTCUSDT@127.0.0.1:8080.
//
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/clock.h"
#include "base/status.h"
#include "feeder/venue_messages.h"
#include "feeder/venue_price.h"

namespace lockstep {

// How to subscribe to a symbol's prices at a venue.
struct Subscription {
  Venue venue = Venue::kBinance;
  std::string address;
  std::string path;
  std::string request;  // the first message to send; empty if the path is enough
};

// kInvalidArgument describes the problem and lists the venues.
[[nodiscard]] Result<Subscription> ParseSubscription(std::string_view source);

class PriceSource {
 public:
  virtual ~PriceSource() = default;

  // Waits until `end_ns` on the monotonic clock, and returns the latest price received in that
  // time. After an error, the next call retries. kNotFound: end of file.
  [[nodiscard]] virtual Result<std::optional<VenuePrice>> NewestUntil(std::int64_t end_ns) = 0;
};

// Does not connect yet. For a file, loads all rows of `symbol` and starts replaying them at their
// recorded pace; each price holds until the next one.
// Errors: see ParseSubscription and PriceFile. kInvalidArgument if a file has no prices, or if its
// timestamps go backwards.
// Lifetime: `clock` outlives the source.
[[nodiscard]] Result<std::unique_ptr<PriceSource>> OpenPriceSource(std::string_view source,
                                                                   std::string_view symbol,
                                                                   const Clock& clock);

}  // namespace lockstep
