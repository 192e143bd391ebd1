// Reads the public WebSocket messages of one connection to another venue, for one symbol.
//
// | venue    | prices                                 | heartbeats                         |
// |----------|----------------------------------------|------------------------------------|
// | Binance  | bookTicker; aggTrade, trade            | the response to LIST_SUBSCRIPTIONS |
// | Bitget   | books5                                 | pong                               |
// | Bitstamp | order_book; live_trades                | bts:heartbeat                      |
// | Bybit    | orderbook.1                            | pong                               |
// | Coinbase | level2_batch; ticker                   | heartbeat                          |
// | Gate     | spot.book_ticker                       | spot.pong                          |
// | Kraken   | ticker                                 | heartbeat, pong                    |
// | KuCoin   | level2Depth5                           | pong                               |
// | OKX      | tickers                                | pong                               |
//
// The price is the mid of the best bid and ask. The channels after a semicolon report trades, and
// count only until the book has arrived. A one-sided or crossed book has no price, except that the
// tickers of Kraken and OKX then give the last trade.
//
// Threads: not synchronised.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "services/feeder/json_fields.h"
#include "services/feeder/venue_activity.h"
#include "services/feeder/venue_book.h"
#include "services/feeder/wide_decimal.h"

namespace lockstep {

enum class Venue : std::uint8_t {
  kBinance,
  kBitget,
  kBitstamp,
  kBybit,
  kCoinbase,
  kGate,
  kKraken,
  kKucoin,
  kOkx,
};

struct VenueMessage {
  enum class Kind : std::uint8_t {
    kOther,      // an acknowledgement, another symbol's data or an unknown message
    kWelcome,    // the venue is ready for a subscription
    kHeartbeat,  // the venue is alive, and has nothing new
    kPrice,
  };

  Kind kind = Kind::kOther;
  std::optional<WideDecimal> price = {};  // with kPrice; nullopt if the book has no price
  std::int64_t time_ns = 0;               // the venue's timestamp; 0 if the message has none
  PriceBasis basis = {};                  // with kPrice
};

class VenueReader {
 public:
  VenueReader(Venue venue, std::string symbol) : venue_(venue), symbol_(std::move(symbol)) {}

  // After an error the book may be incomplete, so discard the reader.
  // kInvalidArgument: the text is truncated, or the named field is missing or invalid.
  // kUnavailable: the venue reports an error, such as an unknown symbol; the status quotes it.
  [[nodiscard]] Result<VenueMessage> Read(std::string_view text);

 private:
  using Json = rapidjson::Value;

  Result<VenueMessage> ReadBinance(const Json& message);
  Result<VenueMessage> ReadBitget(const Json& message);
  Result<VenueMessage> ReadBitstamp(const Json& message);
  Result<VenueMessage> ReadBybit(const Json& message);
  Result<VenueMessage> ReadCoinbase(const Json& message);
  Result<VenueMessage> ReadGate(const Json& message);
  Result<VenueMessage> ReadKraken(const Json& message);
  Result<VenueMessage> ReadKucoin(const Json& message);
  Result<VenueMessage> ReadOkx(const Json& message);

  // Whether `name` is `prefix` followed by the symbol.
  [[nodiscard]] bool IsOurs(std::string_view name, std::string_view prefix = {}) const;
  // Reads Binance's and Gate's best bid `b` and best ask `a`.
  Result<VenueMessage> ReadBestPrices(JsonFields& fields, std::int64_t time_ns);
  // Both read the lists of [price, quantity, …] in the fields `bids` and `asks`.
  Result<VenueMessage> ReplaceBook(JsonFields& fields, const char* bids, const char* asks,
                                   std::int64_t time_ns);
  Result<VenueMessage> UpdateBook(JsonFields& fields, const char* bids, const char* asks,
                                  std::int64_t time_ns);

  Venue venue_;
  std::string symbol_;
  VenueBook book_;
  bool has_book_ = false;
};

}  // namespace lockstep
