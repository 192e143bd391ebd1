#include "services/feeder/venues.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>

#include "base/ascii.h"

namespace lockstep {
namespace {

// In the path and the requests, % stands for the symbol.
struct VenueRow {
  std::string_view name;
  Venue venue;
  bool has_lower_symbols = false;
  std::string_view address;
  std::string_view path;
  std::string_view request = {};
  std::string_view second_request = {};
  std::string_view ping = {};
};

constexpr std::array<VenueRow, 9> kVenueRows = {{
    {.name = "binance",
     .venue = Venue::kBinance,
     .has_lower_symbols = true,
     .address = "wss://stream.binance.com:9443",
     .path = "/ws/%@bookTicker",
     .ping = R"({"method":"LIST_SUBSCRIPTIONS","id":$})"},
    {.name = "bitget",
     .venue = Venue::kBitget,
     .address = "wss://ws.bitget.com",
     .path = "/v2/ws/public",
     .request =
         R"({"op":"subscribe","args":[{"instType":"SPOT","channel":"books5","instId":"%"}]})",
     .ping = "ping"},
    {.name = "bitstamp",
     .venue = Venue::kBitstamp,
     .has_lower_symbols = true,
     .address = "wss://ws.bitstamp.net",
     .path = "/",
     .request = R"({"event":"bts:subscribe","data":{"channel":"order_book_%"}})",
     .second_request = R"({"event":"bts:subscribe","data":{"channel":"live_trades_%"}})",
     .ping = R"({"event":"bts:heartbeat"})"},
    {.name = "bybit",
     .venue = Venue::kBybit,
     .address = "wss://stream.bybit.com",
     .path = "/v5/public/spot",
     .request = R"({"op":"subscribe","args":["orderbook.1.%"]})",
     .ping = R"({"op":"ping"})"},
    {.name = "coinbase",
     .venue = Venue::kCoinbase,
     .address = "wss://ws-feed.exchange.coinbase.com",
     .path = "/",
     .request =
         R"({"type":"subscribe","product_ids":["%"],"channels":["level2_batch","ticker","heartbeat"]})"},
    {.name = "gate",
     .venue = Venue::kGate,
     .address = "wss://api.gateio.ws",
     .path = "/ws/v4/",
     .request = R"({"time":$,"channel":"spot.book_ticker","event":"subscribe","payload":["%"]})",
     .ping = R"({"time":$,"channel":"spot.ping"})"},
    {.name = "kraken",
     .venue = Venue::kKraken,
     .address = "wss://ws.kraken.com",
     .path = "/v2",
     .request =
         R"({"method":"subscribe","params":{"channel":"ticker","symbol":["%"],"event_trigger":"bbo"}})",
     .ping = R"({"method":"ping"})"},
    {.name = "kucoin",
     .venue = Venue::kKucoin,
     .address = "https://api.kucoin.com",
     .path = "/api/v1/bullet-public",
     .request =
         R"({"id":"1","type":"subscribe","topic":"/spotMarket/level2Depth5:%","response":true})",
     .ping = R"({"id":"$","type":"ping"})"},
    {.name = "okx",
     .venue = Venue::kOkx,
     .address = "wss://ws.okx.com",
     .path = "/ws/v5/public",
     .request = R"({"op":"subscribe","args":[{"channel":"tickers","instId":"%"}]})",
     .ping = "ping"},
}};

std::string UpperCased(std::string_view text) {
  std::string upper(text);
  for (char& c : upper) {
    c = IsLower(c) ? static_cast<char>(c - 'a' + 'A') : c;
  }
  return upper;
}

std::string WithSymbol(std::string_view pattern, std::string_view symbol) {
  std::string text(pattern);
  const std::size_t at = text.find('%');
  return at == std::string::npos ? text : text.replace(at, 1, symbol);
}

}  // namespace

Result<Subscription> ParseSubscription(std::string_view source) {
  const std::size_t colon = source.find(':');
  const auto* const row =
      std::ranges::find(kVenueRows, LowerCase(source.substr(0, colon)), &VenueRow::name);
  if (colon == std::string_view::npos || row == kVenueRows.end()) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}' is not a source such as binance:BTCUSDT, bitget:BTCUSDT, "
                             "bitstamp:btcusdt, bybit:BTCUSDT, coinbase:BTC-USDT, gate:BTC_USDT, "
                             "kraken:BTC/USDT, kucoin:BTC-USDT, okx:BTC-USDT or file:prices.csv",
                             source));
  }
  const std::string_view rest = source.substr(colon + 1);
  const std::size_t at = rest.find('@');
  const std::string symbol =
      row->has_lower_symbols ? LowerCase(rest.substr(0, at)) : UpperCased(rest.substr(0, at));
  const auto is_symbol_char = [](char c) {
    return IsAlphanumeric(c) || c == '-' || c == '/' || c == '_';
  };
  if (symbol.empty() || !std::ranges::all_of(symbol, is_symbol_char)) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}': a symbol has letters, digits, '-', '/' and '_'; only "
                             ",multiply= and ,divide= may follow a venue",
                             source));
  }
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto address,
      ParseAddress(at == std::string_view::npos ? row->address : rest.substr(at + 1)));
  return Subscription{.venue = row->venue,
                      .symbol = symbol,
                      .address = address,
                      .path = WithSymbol(row->path, symbol),
                      .request = WithSymbol(row->request, symbol),
                      .second_request = WithSymbol(row->second_request, symbol),
                      .ping = std::string(row->ping)};
}

}  // namespace lockstep
