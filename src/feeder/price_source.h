// Where a feed gets its prices: the public WebSocket of a venue, or a file.
//
// A source is written as VENUE:SYMBOL, VENUE:SYMBOL@ADDRESS or file:PATH. The symbol is as the venue
// writes it. A Lockstep exchange speaks Binance's dialect: binance:BTCUSDT@127.0.0.1:8080.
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

// How to ask a venue for the prices of a symbol.
struct Subscription {
  Venue venue = Venue::kBinance;
  std::string address;
  std::string path;
  std::string request;  // the first message; empty: the path says all
};

// kInvalidArgument: names what is wrong, and the venues.
[[nodiscard]] Result<Subscription> ParseSubscription(std::string_view source);

class PriceSource {
 public:
  virtual ~PriceSource() = default;

  // Waits until this time of the monotonic clock, and returns the newest price that came meanwhile.
  // After an error the next call tries again. kNotFound: the file is at its end.
  [[nodiscard]] virtual Result<std::optional<VenuePrice>> NewestUntil(std::int64_t end_ns) = 0;
};

// Connects to nobody yet. A file is read as a whole, with its rows of `symbol`; it is played from
// now on at the pace of its times, and each price holds until the next one.
// Errors: those of ParseSubscription and of PriceFile; kInvalidArgument if a file has no price, or
// if its times go back.
// Lifetime: `clock` outlives the source.
[[nodiscard]] Result<std::unique_ptr<PriceSource>> OpenPriceSource(std::string_view source,
                                                                   std::string_view symbol,
                                                                   const Clock& clock);

}  // namespace lockstep
