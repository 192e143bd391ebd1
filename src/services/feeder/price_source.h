// Where a feed gets its prices: the public WebSocket of a venue or a file, perhaps converted.
//
//     VENUE:SYMBOL[@ADDRESS]      binance:BTCUSDT@127.0.0.1:8080 reads a Lockstep exchange
//     file:PATH[,OPTION=VALUE…]   see PriceFileOptions
//     SOURCE,multiply=X           X is a number, a venue or a file
//     SOURCE,divide=X
//
// Threads: one at a time.
#pragma once

#include <memory>
#include <string_view>

#include "base/clock.h"
#include "base/status.h"
#include "services/feeder/venue_price.h"

namespace lockstep {

class PriceSource {
 public:
  virtual ~PriceSource() = default;

  // Returns the latest price without blocking. A converted price is as old as its oldest part.
  // kNotFound: end of file. Any other error says why there is no price at the moment.
  [[nodiscard]] virtual Result<VenuePrice> Current() = 0;
};

// A venue is not connected before the first call of Current. For a file, loads all rows of
// `symbol`; that call starts to replay them at their recorded pace, and each price holds until the
// next one.
// Errors: see ParseSubscription and ReadPriceFile.
// Lifetime: `clock` outlives the source.
[[nodiscard]] Result<std::unique_ptr<PriceSource>> OpenPriceSource(std::string_view source,
                                                                   std::string_view symbol,
                                                                   const Clock& clock);

}  // namespace lockstep
