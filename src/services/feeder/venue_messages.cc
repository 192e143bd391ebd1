#include "services/feeder/venue_messages.h"

#include <functional>
#include <initializer_list>
#include <iterator>

#include "base/ascii.h"
#include "base/os/text_encoding.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

using MessageKind = VenueMessage::Kind;

constexpr VenueMessage kVenueHeartbeat = {.kind = MessageKind::kHeartbeat};

// Returns `message`, unless one of the fields was invalid.
Result<VenueMessage> Checked(const JsonFields& fields, const VenueMessage& message) {
  return fields.status().ok() ? Result<VenueMessage>(message) : std::unexpected(fields.status());
}

using FieldNames = std::initializer_list<const char*>;

PriceBasis BasisIn(const JsonFields& fields, PriceBasis::Kind kind, FieldNames names) {
  std::string text;
  for (const char* const name : names) {
    text.append(fields.Find(name)).append(" ");
  }
  return {.kind = kind, .hash = std::hash<std::string>()(text)};
}

Result<VenueMessage> Priced(const JsonFields& fields, std::optional<WideDecimal> price,
                            std::int64_t time_ns, const PriceBasis& basis) {
  return Checked(fields,
                 {.kind = MessageKind::kPrice, .price = price, .time_ns = time_ns, .basis = basis});
}

Result<VenueMessage> Traded(const JsonFields& fields, std::optional<WideDecimal> price,
                            std::int64_t time_ns, FieldNames trade) {
  return Priced(fields, price, time_ns, BasisIn(fields, PriceBasis::Kind::kTrade, trade));
}

std::optional<WideDecimal> MidOf(JsonFields& fields, const char* bid, const char* ask) {
  const WideDecimal best_bid = fields.NumberIfAny(bid);
  return MidPrice(best_bid, fields.NumberIfAny(ask));
}

std::optional<WideDecimal> LastOf(JsonFields& fields, const char* last) {
  const WideDecimal price = fields.NumberIfAny(last);
  return price.IsZero() ? std::nullopt : std::optional(price);
}

// `book` names the best bid, the best ask, and their quantities.
Result<VenueMessage> ReadTicker(JsonFields& fields, FieldNames book, std::int64_t time_ns) {
  if (const auto mid = MidOf(fields, *book.begin(), *std::next(book.begin()))) {
    return Priced(fields, mid, time_ns, BasisIn(fields, PriceBasis::Kind::kBook, book));
  }
  const auto last = LastOf(fields, "last");
  return Priced(fields, last, time_ns, BasisIn(fields, PriceBasis::Kind::kUndatedTrade, {"last"}));
}

Result<VenueMessage> VenueError(std::string_view reason) {
  return Error(StatusCode::kUnavailable, "the venue reports '" + PrintableText(reason) + "'");
}

// Returns the string at `index` of a list, or an empty view.
std::string_view ItemText(const rapidjson::Value& list, rapidjson::SizeType index) {
  return list.IsArray() && index < list.Size() && list[index].IsString()
             ? JsonStringView(list[index])
             : std::string_view();
}

// Applies a list whose price is at `index`, followed by the quantity.
Status SetLevel(VenueBook& book, VenueBook::Side side, const rapidjson::Value& level,
                rapidjson::SizeType index) {
  const auto price = WideDecimal::Parse(ItemText(level, index));
  const auto quantity = WideDecimal::Parse(ItemText(level, index + 1));
  if (!price || !quantity) {
    return {StatusCode::kInvalidArgument, "the level '" + PrintableText(ItemText(level, index)) +
                                              "', '" + PrintableText(ItemText(level, index + 1)) +
                                              "' is not a price and a quantity"};
  }
  book.Set(side, *price, *quantity);
  return Status::Ok();
}

// Reads each object in the message's `data` list, and returns the last price.
template <class Read>
Result<VenueMessage> ReadEach(JsonFields& message, const Read& read) {
  VenueMessage last;
  for (const rapidjson::Value& item : message.List("data")) {
    JsonFields fields(item);
    Result<VenueMessage> one = read(fields);
    if (!one) {
      return one;
    }
    last = one->kind == MessageKind::kPrice ? *one : last;
  }
  return Checked(message, last);
}

}  // namespace

Result<VenueMessage> VenueReader::Read(std::string_view text) {
  if (text == "pong" && (venue_ == Venue::kOkx || venue_ == Venue::kBitget)) {
    return kVenueHeartbeat;
  }
  rapidjson::Document message;
  LOCKSTEP_RETURN_IF_ERROR(ParseJsonObject(text, message));
  switch (venue_) {
    case Venue::kBinance:
      return ReadBinance(message);
    case Venue::kBitget:
      return ReadBitget(message);
    case Venue::kBitstamp:
      return ReadBitstamp(message);
    case Venue::kBybit:
      return ReadBybit(message);
    case Venue::kCoinbase:
      return ReadCoinbase(message);
    case Venue::kGate:
      return ReadGate(message);
    case Venue::kKraken:
      return ReadKraken(message);
    case Venue::kKucoin:
      return ReadKucoin(message);
    case Venue::kOkx:
      return ReadOkx(message);
  }
  return Error(StatusCode::kUnimplemented, "unknown venue");
}

bool VenueReader::IsOurs(std::string_view name, std::string_view prefix) const {
  return name.starts_with(prefix) && EqualsIgnoringCase(name.substr(prefix.size()), symbol_);
}

Result<VenueMessage> VenueReader::ReadBestPrices(JsonFields& fields, std::int64_t time_ns) {
  if (!IsOurs(fields.Text("s"))) {
    return Checked(fields, {});
  }
  has_book_ = true;
  const auto mid = MidOf(fields, "b", "a");
  return Priced(fields, mid, time_ns,
                BasisIn(fields, PriceBasis::Kind::kBook, {"b", "a", "B", "A"}));
}

Result<VenueMessage> VenueReader::ReplaceBook(JsonFields& fields, const char* bids,
                                              const char* asks, std::int64_t time_ns) {
  book_ = {};
  has_book_ = true;
  return UpdateBook(fields, bids, asks, time_ns);
}

Result<VenueMessage> VenueReader::UpdateBook(JsonFields& fields, const char* bids, const char* asks,
                                             std::int64_t time_ns) {
  for (const Json& level : fields.List(bids)) {
    LOCKSTEP_RETURN_IF_ERROR(SetLevel(book_, VenueBook::Side::kBid, level, 0));
  }
  for (const Json& level : fields.List(asks)) {
    LOCKSTEP_RETURN_IF_ERROR(SetLevel(book_, VenueBook::Side::kAsk, level, 0));
  }
  return Priced(fields, book_.Mid(), time_ns, {.hash = book_.hash()});
}

Result<VenueMessage> VenueReader::ReadBinance(const Json& message) {
  const JsonFields head(message);
  if (head.Has("error")) {
    return VenueError(head.Object("error").Find("msg"));
  }
  if (head.Has("result")) {
    return kVenueHeartbeat;
  }
  // A combined stream wraps its events: {"stream":"btcusdt@trade","data":{…}}.
  JsonFields fields = head.Has("data") ? head.Object("data") : head;
  if (fields.Has("msg")) {
    return VenueError(fields.Find("msg"));
  }
  const std::string_view event = fields.Find("e");
  // The spot bookTicker has neither an event name nor a timestamp.
  if (event == "bookTicker" || (event.empty() && fields.Has("u"))) {
    return ReadBestPrices(fields, event.empty() ? 0 : fields.EpochTime("T"));
  }
  // On futures, a takeover by the insurance fund has another origin.
  const bool is_trade = (event == "trade" || event == "aggTrade") &&
                        (!fields.Has("X") || fields.Find("X") == "MARKET");
  if (!is_trade || has_book_ || !IsOurs(fields.Text("s"))) {
    return Checked(fields, {});
  }
  const WideDecimal price = fields.Price("p");
  return Traded(fields, price, fields.EpochTime("T"), {"p", "T"});
}

Result<VenueMessage> VenueReader::ReadBitget(const Json& message) {
  JsonFields head(message);
  if (head.Find("event") == "error") {
    return VenueError(head.Find("msg"));
  }
  const JsonFields subscription = head.Object("arg");
  if (head.Has("event") || subscription.Find("channel") != "books5" ||
      !IsOurs(subscription.Find("instId"))) {
    return VenueMessage();
  }
  return ReadEach(head, [this](JsonFields& fields) {
    return ReplaceBook(fields, "bids", "asks", fields.EpochTime("ts"));
  });
}

Result<VenueMessage> VenueReader::ReadBitstamp(const Json& message) {
  const JsonFields head(message);
  const std::string_view event = head.Find("event");
  JsonFields fields = head.Object("data");
  if (event == "bts:error") {
    return VenueError(fields.Find("message"));
  }
  if (event == "bts:request_reconnect") {
    return Error(StatusCode::kUnavailable, "the venue asks for a new connection");
  }
  if (event == "bts:heartbeat") {
    return fields.Find("status") == "success" ? kVenueHeartbeat : VenueMessage();
  }
  if (event == "data" && IsOurs(head.Find("channel"), "order_book_")) {
    return ReplaceBook(fields, "bids", "asks", fields.EpochTime("microtimestamp"));
  }
  if (event != "trade" || has_book_ || !IsOurs(head.Find("channel"), "live_trades_")) {
    return VenueMessage();
  }
  // `price` holds the same value as a JSON number, which may be rounded.
  const WideDecimal price = fields.Price(fields.Has("price_str") ? "price_str" : "price");
  return Traded(fields, price, fields.EpochTime("microtimestamp"), {"price", "microtimestamp"});
}

Result<VenueMessage> VenueReader::ReadBybit(const Json& message) {
  JsonFields head(message);
  if (const Json* const success = FindJsonMember(message, "success");
      success != nullptr && success->IsFalse()) {
    return VenueError(head.Find("ret_msg"));
  }
  if (head.Find("ret_msg") == "pong" || head.Find("op") == "pong") {
    return kVenueHeartbeat;
  }
  const bool is_snapshot = head.Find("type") == "snapshot";
  if (!IsOurs(head.Find("topic"), "orderbook.1.") || (!is_snapshot && !has_book_)) {
    return VenueMessage();
  }
  const std::int64_t time_ns = head.EpochTime("ts");
  LOCKSTEP_RETURN_IF_ERROR(head.status());
  JsonFields fields = head.Object("data");
  return is_snapshot ? ReplaceBook(fields, "b", "a", time_ns)
                     : UpdateBook(fields, "b", "a", time_ns);
}

Result<VenueMessage> VenueReader::ReadCoinbase(const Json& message) {
  JsonFields fields(message);
  const std::string_view type = fields.Text("type");
  if (type == "error") {
    return VenueError(fields.Find(fields.Find("reason").empty() ? "message" : "reason"));
  }
  if (!IsOurs(fields.Find("product_id"))) {
    return Checked(fields, {});
  }
  if (type == "heartbeat") {
    return Checked(fields, {.kind = MessageKind::kHeartbeat, .time_ns = fields.UtcTime("time")});
  }
  if (type == "snapshot") {
    return ReplaceBook(fields, "bids", "asks", fields.Has("time") ? fields.UtcTime("time") : 0);
  }
  if (type == "l2update" && has_book_) {
    for (const Json& change : fields.List("changes")) {
      const std::string_view side = ItemText(change, 0);
      if (side != "buy" && side != "sell") {
        return Error(StatusCode::kInvalidArgument,
                     "the side '" + PrintableText(side) + "' is neither buy nor sell");
      }
      LOCKSTEP_RETURN_IF_ERROR(SetLevel(
          book_, side == "buy" ? VenueBook::Side::kBid : VenueBook::Side::kAsk, change, 1));
    }
    return Priced(fields, book_.Mid(), fields.UtcTime("time"), {.hash = book_.hash()});
  }
  if (type == "ticker" && !has_book_) {
    const auto mid = MidOf(fields, "best_bid", "best_ask");
    const auto price = mid ? mid : LastOf(fields, "price");
    return Traded(fields, price, fields.UtcTime("time"), {"price", "trade_id"});
  }
  return Checked(fields, {});
}

Result<VenueMessage> VenueReader::ReadGate(const Json& message) {
  const JsonFields head(message);
  if (head.Has("error")) {
    return VenueError(head.Object("error").Find("message"));
  }
  if (head.Find("channel") == "spot.pong") {
    return kVenueHeartbeat;
  }
  if (head.Find("channel") != "spot.book_ticker" || head.Find("event") != "update") {
    return VenueMessage();
  }
  JsonFields fields = head.Object("result");
  return ReadBestPrices(fields, fields.EpochTime("t"));
}

Result<VenueMessage> VenueReader::ReadKraken(const Json& message) {
  JsonFields head(message);
  const std::string_view channel = head.Find("channel");
  if (head.Has("error")) {
    return VenueError(head.Find("error"));
  }
  if (channel == "heartbeat" || head.Find("method") == "pong") {
    return kVenueHeartbeat;
  }
  if (channel == "status") {
    // During maintenance the heartbeats go on, while the book stands still.
    return ReadEach(head, [](const JsonFields& fields) {
      const std::string_view system = fields.Find("system");
      return system == "maintenance" || system == "cancel_only" ? VenueError(system)
                                                                : VenueMessage();
    });
  }
  if (channel != "ticker") {
    return VenueMessage();
  }
  return ReadEach(head, [this](JsonFields& fields) {
    if (!IsOurs(fields.Text("symbol"))) {
      return Checked(fields, {});
    }
    return ReadTicker(fields, {"bid", "ask", "bid_qty", "ask_qty"},
                      fields.Has("timestamp") ? fields.UtcTime("timestamp") : 0);
  });
}

Result<VenueMessage> VenueReader::ReadKucoin(const Json& message) {
  const JsonFields head(message);
  const std::string_view type = head.Find("type");
  if (type == "error") {
    return VenueError(head.Find("data"));
  }
  if (type == "welcome") {
    return VenueMessage{.kind = MessageKind::kWelcome};
  }
  if (type == "pong") {
    return kVenueHeartbeat;
  }
  if (type != "message" || !IsOurs(head.Find("topic"), "/spotMarket/level2Depth5:")) {
    return VenueMessage();
  }
  JsonFields fields = head.Object("data");
  return ReplaceBook(fields, "bids", "asks", fields.EpochTime("timestamp"));
}

Result<VenueMessage> VenueReader::ReadOkx(const Json& message) {
  JsonFields head(message);
  if (head.Find("event") == "error") {
    return VenueError(head.Find("msg"));
  }
  if (head.Has("event") || head.Object("arg").Find("channel") != "tickers") {
    return VenueMessage();
  }
  return ReadEach(head, [this](JsonFields& fields) {
    if (!IsOurs(fields.Text("instId"))) {
      return Checked(fields, {});
    }
    return ReadTicker(fields, {"bidPx", "askPx", "bidSz", "askSz"}, fields.EpochTime("ts"));
  });
}

}  // namespace lockstep
