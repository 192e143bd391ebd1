#include "gateway/binance/common/market_endpoints.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/market_json.h"
#include "gateway/binance/common/window_ticker.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/ticker_json.h"
#include "protocol/text/json_writer.h"
#include "protocol/timeline/id_jump.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kDefaultDepth = 100;
constexpr std::uint32_t kDefaultFuturesDepth = 500;
constexpr std::uint32_t kMaxDepth = 5'000;
constexpr std::size_t kMaxTickers = 100;  // per window ticker request
// While this many queries wait for the feed, each address may have only its fair number waiting.
constexpr std::size_t kMaxFeedQueries = 4'096;
constexpr std::size_t kFairFeedQueries = 16;

auto MarketRowWriter(const SymbolInfo* symbol) {
  return [symbol](JsonWriter& json, const auto& row) { WriteMarketRow(json, row, *symbol); };
}

// Reads the optional status filter. If the request names one symbol, that symbol must match it.
std::optional<std::string_view> ReadSymbolStatus(ParameterReader& reader, const SymbolInfo* one) {
  const auto status = reader.Optional("symbolStatus");
  if (status && *status != "TRADING" && *status != "HALT" && *status != "BREAK") {
    reader.Fail(ErrorKind::kInvalidSymbolStatus);
  }
  if (status && one != nullptr && *status != ApiName(one->status)) {
    reader.Fail(ErrorKind::kSymbolStatusMismatch);
  }
  return status;
}

// Reads a ticker's `type` parameter.
bool ReadIsMini(ParameterReader& reader) {
  const std::string_view type = reader.Optional("type").value_or("FULL");
  if (type != "MINI" && type != "FULL") {
    reader.Fail(ErrorKind::kInvalidTickerType);
  }
  return type == "MINI";
}

// A contract's trades with consecutive ids, as the SDK needs them: a placeholder of quantity 0 stands
// for each position that was closed off the book. Expired trades get no placeholders.
std::vector<StoredTrade> ReadConsecutiveTrades(const HistoryView& view, SymbolId contract,
                                               const HistoryRange& range) {
  const auto oldest =
      view.Trades(contract, {.from_id = 0, .start_ns = {}, .end_ns = {}, .limit = 1});
  std::vector<StoredTrade> rows;
  if (oldest.empty()) {
    return rows;
  }
  std::uint64_t id = std::max(range.from_id.value_or(0), oldest.front().trade_id.value());
  for (const StoredTrade& trade : view.Trades(contract, range)) {
    id = IsIdJump(id, trade.trade_id.value()) ? trade.trade_id.value() : id;
    for (; id <= trade.trade_id.value() && rows.size() < range.limit; ++id) {
      StoredTrade& row = rows.emplace_back(trade);
      row.trade_id = TradeId(id);
      row.quantity = row.trade_id == trade.trade_id ? trade.quantity : 0;
    }
  }
  return rows;
}

}  // namespace

void MarketEndpoints::Ping(const ApiCall& call, ParameterReader& reader) {
  if (ValidateParameters(call, reader)) {
    call.reply->Send({.body = "{}"});
  }
}

void MarketEndpoints::Time(const ApiCall& call, ParameterReader& reader) {
  if (ValidateParameters(call, reader)) {
    call.SendObject([&](JsonWriter& json) { json.TimeField("serverTime", state_.clock.WallNs()); });
  }
}

void MarketEndpoints::QueryFeed(const ApiCall& call, ParameterReader& reader, MarketQuery query) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const auto own = queries_by_address_.try_emplace(std::string(call.peer)).first;
  if (queries_ >= kMaxFeedQueries && own->second >= kFairFeedQueries) {
    call.Reject(MakeError(ErrorKind::kBusy));
    return;
  }
  ++queries_;
  ++own->second;
  query.microseconds = call.microseconds;
  feed_.Ask(std::move(query), [this, own, reply = call.reply](std::string json) {
    trading_.Post([this, own, reply, body = std::move(json)]() mutable {
      --queries_;
      if (--own->second == 0) {
        queries_by_address_.erase(own);
      }
      reply->Send({.status = 200, .body = std::move(body)});
    });
  });
}

void MarketEndpoints::QueryTickers(const ApiCall& call, ParameterReader& reader,
                                   MarketQuery query) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  std::vector<const SymbolInfo*> named = reader.Symbols();
  if (one != nullptr && reader.Has("symbols")) {
    reader.Fail(ErrorKind::kBadCombination);
  }
  const auto status = ReadSymbolStatus(reader, one);
  const bool is_futures = IsFutures(*call.endpoint);
  const auto is_other = [is_futures](const auto& entry) {
    return entry.second.perpetual.has_value() != is_futures;
  };
  // The response may have to omit symbols that the feed has.
  const bool is_filtered = status || state_.partition != nullptr ||
                           (one == nullptr && named.empty() &&
                            std::ranges::any_of(state_.reference.symbols(), is_other));
  query.as_array = one == nullptr;
  if (one != nullptr) {
    named = {one};
  } else if (is_filtered && named.empty()) {
    for (const auto& [id, symbol] : state_.reference.symbols()) {
      if (symbol.perpetual.has_value() == is_futures && state_.IsTradedHere(symbol)) {
        named.push_back(&symbol);
      }
    }
  }
  for (const SymbolInfo* symbol : named) {
    if (!status || *status == ApiName(symbol->status)) {
      query.symbols.push_back(symbol->id);
    }
  }
  if (is_filtered && query.symbols.empty()) {  // to the feed, an empty list means all symbols
    if (ValidateParameters(call, reader)) {
      call.reply->Send({.status = 200, .body = "[]"});
    }
    return;
  }
  QueryFeed(call, reader, std::move(query));
}

void MarketEndpoints::Depth(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  MarketQuery query{
      .kind = MarketQueryKind::kDepth,
      .symbols = {},
      .as_array = false,
      .limit = reader.Limit(
          "limit", IsFutures(*call.endpoint) ? kDefaultFuturesDepth : kDefaultDepth, kMaxDepth)};
  ReadSymbolStatus(reader, symbol);
  if (symbol != nullptr) {
    query.symbols = {symbol->id};
  }
  QueryFeed(call, reader, std::move(query));
}

void MarketEndpoints::AveragePrice(const ApiCall& call, ParameterReader& reader) {
  MarketQuery query{.kind = MarketQueryKind::kAvgPrice, .symbols = {}};
  if (const SymbolInfo* const symbol = reader.Symbol()) {
    query.symbols = {symbol->id};
  }
  QueryFeed(call, reader, std::move(query));
}

void MarketEndpoints::MarketStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendObject([&](JsonWriter& json) {
    json.Field("symbol", symbol->name);
    json.Field("tradingStatus", std::string_view(sbe::TradingStatus::c_str(symbol->status)));
    if (symbol->delist_ns != 0) {
      json.TimeField("delistTime", symbol->delist_ns);
      json.Field("delisted", symbol->IsDelistedAt(state_.clock.WallNs()));
    }
  });
}

void MarketEndpoints::DelistSchedule(const ApiCall& call, ParameterReader& reader) {
  // The key suffices, but most client libraries sign every request to /sapi.
  for (const std::string_view name : {"timestamp", "recvWindow", "signature"}) {
    reader.Ignore(name);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  std::map<std::int64_t, std::vector<std::string_view>> schedule;
  for (const auto& [id, symbol] : state_.reference.symbols()) {
    if (symbol.delist_ns != 0 && !symbol.IsDelistedAt(state_.clock.WallNs()) &&
        state_.IsTradedHere(symbol)) {
      schedule[symbol.delist_ns].push_back(symbol.name);
    }
  }
  call.SendJson([&](JsonWriter& json) {
    json.Objects(schedule, [&](const auto& delisting) {
      json.TimeField("delistTime", delisting.first);
      json.ListField("symbols", delisting.second);
    });
  });
}

void MarketEndpoints::Ticker24h(const ApiCall& call, ParameterReader& reader) {
  const bool is_mini = ReadIsMini(reader);
  QueryTickers(call, reader,
               {.kind = is_mini ? MarketQueryKind::kMiniTicker : MarketQueryKind::kTicker24h,
                .symbols = {}});
}

void MarketEndpoints::Ticker(const ApiCall& call, ParameterReader& reader, MarketQueryKind kind) {
  QueryTickers(call, reader, {.kind = kind, .symbols = {}});
}

void MarketEndpoints::WindowTicker(const ApiCall& call, ParameterReader& reader, bool trading_day) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  std::vector<const SymbolInfo*> symbols = reader.Symbols();
  if (one != nullptr) {
    symbols.push_back(one);
  }
  if (symbols.empty()) {
    reader.Fail(ErrorKind::kOneOfParameters, "symbol", "symbols");
  }
  if (symbols.size() > (one != nullptr ? 1 : kMaxTickers)) {
    reader.Fail(ErrorKind::kBadCombination);
  }
  const auto status = ReadSymbolStatus(reader, one);
  const bool is_mini = ReadIsMini(reader);
  const std::string_view name = trading_day ? "timeZone" : "windowSize";
  const std::string_view size = reader.Optional(name).value_or(trading_day ? "0" : "1d");
  const std::int64_t now_ns = state_.clock.WallNs();
  const auto window = trading_day ? DayAround(now_ns, size) : WindowUntil(now_ns, size);
  if (!window) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  std::vector<SymbolText> texts;
  std::vector<SymbolId> ids;
  for (const SymbolInfo* symbol : symbols) {
    if (!status || *status == ApiName(symbol->status)) {
      texts.emplace_back(symbol->name, symbol->price_scale, symbol->quantity_scale);
      ids.push_back(symbol->id);
    }
  }
  history_.Read(
      call,
      [ids = std::move(ids), texts = std::move(texts), window = *window, is_mini,
       as_array = one == nullptr, microseconds = call.microseconds](const HistoryView& view) {
        std::string json(as_array ? "[" : "");
        for (std::size_t i = 0; i < ids.size(); ++i) {
          json += i == 0 ? "" : ",";
          TickerJson(json, texts[i], microseconds)
              .Window(WindowStatistics(view, ids[i], window, texts[i].price_scale()), is_mini);
        }
        json += as_array ? "]" : "";
        return json;
      },
      [](const ApiCall& original, const std::string& json) {
        original.reply->Send({.body = json});
      });
}

void MarketEndpoints::Trades(const ApiCall& call, ParameterReader& reader, bool historical) {
  const SymbolInfo* const symbol = reader.Symbol();
  HistoryRange range;
  if (historical) {
    if (const auto id = reader.Integer("fromId")) {
      range.from_id = static_cast<std::uint64_t>(*id);
    }
  }
  range.limit = reader.Limit("limit", kDefaultRows, kMaxRows);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const bool fills_gaps = symbol->perpetual && range.from_id && !IsFutures(*call.endpoint);
  history_.RespondWithRows(
      call,
      [id = symbol->id, range, fills_gaps](const HistoryView& view) {
        return fills_gaps ? ReadConsecutiveTrades(view, id, range) : view.Trades(id, range);
      },
      MarketRowWriter(symbol));
}

void MarketEndpoints::AggregateTrades(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const HistoryRange range = ReadRange(reader, {.from_id_name = "fromId"});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [id = symbol->id, range](const HistoryView& view) { return view.AggregateTrades(id, range); },
      MarketRowWriter(symbol));
}

void MarketEndpoints::Klines(const ApiCall& call, ParameterReader& reader) {
  RespondWithKlines(call, reader, reader.Symbol());
}

void MarketEndpoints::ContinuousKlines(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol("pair");
  if (reader.Mandatory("contractType") != "PERPETUAL") {
    reader.Fail(ErrorKind::kInvalidParameter, "contractType");
  }
  RespondWithKlines(call, reader, symbol);
}

void MarketEndpoints::RespondWithKlines(const ApiCall& call, ParameterReader& reader,
                                        const SymbolInfo* symbol) {
  const auto interval = ParseCandleInterval(reader.Mandatory("interval"));
  if (!interval) {
    reader.Fail(ErrorKind::kInvalidInterval);
  }
  const HistoryRange range =
      ReadRange(reader, {.max_limit = IsFutures(*call.endpoint) ? kMaxFuturesKlines : kMaxRows});
  if (const auto zone = reader.Optional("timeZone"); zone && *zone != "0" && *zone != "0:00") {
    reader.Fail(ErrorKind::kInvalidParameter, "timeZone");
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [id = symbol->id, interval = *interval, range,
       now_ns = call.received_ns](const HistoryView& view) {
        std::vector<KlineRow> rows;
        for (const Candle& candle : view.Candles(id, interval, range, now_ns)) {
          rows.push_back(
              {.candle = candle, .close_ns = NextCandleOpenNs(interval, candle.open_ns)});
        }
        return rows;
      },
      MarketRowWriter(symbol));
}

}  // namespace lockstep
