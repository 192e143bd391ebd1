#include "feeder/venue_messages.h"

#include <rapidjson/document.h>

#include <string>
#include <utility>

#include "base/os/text_encoding.h"
#include "feeder/json_fields.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

using Prices = std::vector<VenuePrice>;

// Returns 0 if there is neither a mid nor a last price.
std::int64_t MidOrLast(std::int64_t bid, std::int64_t ask, std::int64_t last) {
  return bid > 0 && bid <= ask ? bid + (ask - bid) / 2 : last;
}

Result<Prices> SinglePrice(const JsonFields& fields, std::string_view symbol, std::int64_t price,
                           std::int64_t time_ns) {
  if (!fields.status().ok()) {
    return std::unexpected(fields.status());
  }
  Prices prices;
  if (price > 0) {
    prices.push_back({.symbol = std::string(symbol), .price = price, .time_ns = time_ns});
  }
  return prices;
}

Result<Prices> VenueError(std::string_view reason) {
  return Error(StatusCode::kUnavailable, "the venue reports '" + PrintableText(reason) + "'");
}

// Reads each object in the message's `data` array.
template <class Read>
Result<Prices> ReadEach(const rapidjson::Value& message, const Read& read) {
  const rapidjson::Value* const list = FindJsonMember(message, "data");
  if (list == nullptr || !list->IsArray()) {
    return Error(StatusCode::kInvalidArgument, "the message has no list 'data'");
  }
  Prices all;
  for (const rapidjson::Value& item : list->GetArray()) {
    Result<Prices> prices = read(JsonFields(item));
    if (!prices) {
      return prices;
    }
    for (VenuePrice& price : *prices) {
      all.push_back(std::move(price));
    }
  }
  return all;
}

// ---- Binance ----

Result<Prices> ReadBinance(const rapidjson::Value& message) {
  if (const rapidjson::Value* const error = FindJsonMember(message, "error"); error != nullptr) {
    return VenueError(JsonFields(*error).Find("msg"));
  }
  // A combined stream wraps its events: {"stream":"btcusdt@trade","data":{…}}.
  const rapidjson::Value* const data = FindJsonMember(message, "data");
  JsonFields fields(data != nullptr ? *data : message);
  if (!fields.Find("msg").empty()) {
    return VenueError(fields.Find("msg"));
  }
  const std::string_view event = fields.Find("e");
  if (event == "trade" || event == "aggTrade") {
    const std::string_view origin = fields.Find("X");
    if (!origin.empty() && origin != "MARKET") {
      return Prices();
    }
    const std::string_view symbol = fields.Text("s");
    const std::int64_t price = fields.Price("p");
    return SinglePrice(fields, symbol, price, fields.EpochTime("T"));
  }
  // The spot bookTicker has neither an event name nor a timestamp.
  if (event == "bookTicker" || (event.empty() && !fields.Find("u").empty())) {
    const std::string_view symbol = fields.Text("s");
    static_cast<void>(fields.Text("b"));
    static_cast<void>(fields.Text("a"));
    const std::int64_t mid = MidOrLast(fields.PriceIfAny("b"), fields.PriceIfAny("a"), 0);
    return SinglePrice(fields, symbol, mid, event.empty() ? 0 : fields.EpochTime("T"));
  }
  return Prices();
}

// ---- Coinbase ----

Result<Prices> ReadCoinbase(const rapidjson::Value& message) {
  JsonFields fields(message);
  const std::string_view type = fields.Text("type");
  if (type == "error") {
    return VenueError(fields.Find("reason").empty() ? fields.Find("message")
                                                    : fields.Find("reason"));
  }
  if (type != "ticker") {
    return SinglePrice(fields, {}, 0, 0);
  }
  const std::string_view symbol = fields.Text("product_id");
  const std::int64_t last = fields.Price("price");
  const std::int64_t price =
      MidOrLast(fields.PriceIfAny("best_bid"), fields.PriceIfAny("best_ask"), last);
  return SinglePrice(fields, symbol, price, fields.UtcTime("time"));
}

// ---- Kraken ----

Result<Prices> ReadKraken(const rapidjson::Value& message) {
  const JsonFields head(message);
  if (!head.Find("error").empty()) {
    return VenueError(head.Find("error"));
  }
  if (head.Find("channel") != "ticker") {
    return Prices();
  }
  return ReadEach(message, [](JsonFields fields) {
    const std::string_view symbol = fields.Text("symbol");
    const std::int64_t price =
        MidOrLast(fields.PriceIfAny("bid"), fields.PriceIfAny("ask"), fields.PriceIfAny("last"));
    // Older messages have no timestamp.
    const bool has_time = !fields.Find("timestamp").empty();
    return SinglePrice(fields, symbol, price, has_time ? fields.UtcTime("timestamp") : 0);
  });
}

// ---- Bitstamp ----

Result<Prices> ReadBitstamp(const rapidjson::Value& message) {
  constexpr std::string_view kChannel = "live_trades_";
  const JsonFields head(message);
  const std::string_view event = head.Find("event");
  const std::string_view channel = head.Find("channel");
  const rapidjson::Value* const data = FindJsonMember(message, "data");
  if (event == "bts:error") {
    return VenueError(data != nullptr ? JsonFields(*data).Find("message") : std::string_view());
  }
  if (event != "trade" || !channel.starts_with(kChannel)) {
    return Prices();
  }
  if (data == nullptr) {
    return Error(StatusCode::kInvalidArgument, "the message has no data");
  }
  JsonFields fields(*data);
  // `price` holds the same value as a JSON number, which may be rounded.
  const std::int64_t price = fields.Price(fields.Find("price_str").empty() ? "price" : "price_str");
  return SinglePrice(fields, channel.substr(kChannel.size()), price,
                     fields.EpochTime("microtimestamp"));
}

// ---- OKX ----

Result<Prices> ReadOkx(const rapidjson::Value& message) {
  const JsonFields head(message);
  if (head.Find("event") == "error") {
    return VenueError(head.Find("msg"));
  }
  const rapidjson::Value* const subscription = FindJsonMember(message, "arg");
  if (!head.Find("event").empty() || subscription == nullptr ||
      JsonFields(*subscription).Find("channel") != "tickers") {
    return Prices();
  }
  return ReadEach(message, [](JsonFields fields) {
    const std::string_view symbol = fields.Text("instId");
    const std::int64_t price = MidOrLast(fields.PriceIfAny("bidPx"), fields.PriceIfAny("askPx"),
                                         fields.PriceIfAny("last"));
    return SinglePrice(fields, symbol, price, fields.EpochTime("ts"));
  });
}

}  // namespace

Result<Prices> ReadVenueMessage(Venue venue, std::string_view text) {
  // OKX replies to a ping in plain text, not JSON.
  if (venue == Venue::kOkx && text == "pong") {
    return Prices();
  }
  rapidjson::Document message;
  LOCKSTEP_RETURN_IF_ERROR(ParseJsonObject(text, message));
  switch (venue) {
    case Venue::kBinance:
      return ReadBinance(message);
    case Venue::kCoinbase:
      return ReadCoinbase(message);
    case Venue::kKraken:
      return ReadKraken(message);
    case Venue::kBitstamp:
      return ReadBitstamp(message);
    case Venue::kOkx:
      return ReadOkx(message);
  }
  return Error(StatusCode::kUnimplemented, "unknown venue");
}

}  // namespace lockstep
