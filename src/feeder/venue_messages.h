// Parses other venues' public WebSocket messages.
//
// | venue    | messages                     | as documented in                                        |
// |----------|------------------------------|---------------------------------------------------------|
// | Binance  | bookTicker, aggTrade, trade  | "WebSocket Streams for Binance"                         |
// | Coinbase | ticker                       | "Exchange WebSocket Channels"                           |
// | Kraken   | ticker                       | "Ticker (Level 1)" of the WebSocket API v2              |
// | Bitstamp | live_trades                  | "Websocket API v2"                                      |
// | OKX      | tickers                      | "WS / Tickers channel" of the API guide, v5             |
//
// The price is the mid of the best bid and ask, truncated to 1e-8. If the message lacks either side
// or the book is crossed, the price is the last trade.
//
// Threads: any.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "feeder/venue_price.h"

namespace lockstep {

enum class Venue : std::uint8_t { kBinance, kCoinbase, kKraken, kBitstamp, kOkx };

// Returns the message's prices in order; none for a heartbeat or a subscription response. Also
// reads Binance futures messages, but does not count insurance fund takeovers as trades.
//
// kInvalidArgument: the text is truncated, or the named field is missing or invalid.
// kUnavailable: the venue reports an error, such as an unknown symbol; the status quotes it.
[[nodiscard]] Result<std::vector<VenuePrice>> ReadVenueMessage(Venue venue, std::string_view text);

}  // namespace lockstep
