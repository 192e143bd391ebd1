#include "gateway/binance/common/market_endpoints.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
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

namespace lockstep {
namespace {

constexpr std::uint32_t kDefaultDepth = 100;
constexpr std::uint32_t kMaxDepth = 5'000;
constexpr std::size_t kMaxTickers = 100;  // of windows, in one request

template <class Row>
void SendRows(const ApiCall& call, const ReferenceData& reference, SymbolId symbol_id,
              const std::vector<Row>& rows) {
  const SymbolInfo& symbol = *reference.FindSymbol(symbol_id);
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  json.List(rows, [&](const Row& row) { WriteMarketRow(json, row, symbol); });
  call.reply->Send(std::move(response));
}

// The status that shown symbols must have, if one was sent. If the request names one symbol, that
// symbol must have it.
std::optional<std::string_view> ReadSymbolStatus(ParameterReader& reader, const SymbolInfo* one) {
  const auto status = reader.Optional("symbolStatus");
  if (status && *status != "TRADING" && *status != "HALT" && *status != "BREAK") {
    reader.Fail(ErrorKind::kInvalidSymbolStatus);
  }
  if (status && one != nullptr && *status != WordOf(one->status)) {
    reader.Fail(ErrorKind::kSymbolStatusMismatch);
  }
  return status;
}

// The parameter `type` of tickers.
bool ReadIsMini(ParameterReader& reader) {
  const std::string_view type = reader.Optional("type").value_or("FULL");
  if (type != "MINI" && type != "FULL") {
    reader.Fail(ErrorKind::kInvalidTickerType);
  }
  return type == "MINI";
}

}  // namespace

void MarketEndpoints::AskFeed(const ApiCall& call, ParameterReader& reader, MarketQuery query) {
  if (!IsComplete(call, reader)) {
    return;
  }
  query.microseconds = call.microseconds;
  feed_.Ask(std::move(query), [&trading = trading_, reply = call.reply](std::string json) {
    trading.Post([reply, body = std::move(json)]() mutable {
      reply->Send({.status = 200, .body = std::move(body)});
    });
  });
}

void MarketEndpoints::AskTickers(const ApiCall& call, ParameterReader& reader, MarketQuery query) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  std::vector<const SymbolInfo*> named = reader.Symbols();
  if (one != nullptr && reader.Has("symbols")) {
    reader.Fail(ErrorKind::kBadCombination);
  }
  const auto status = ReadSymbolStatus(reader, one);
  const bool of_futures = IsOfFutures(*call.endpoint);
  const auto is_other = [of_futures](const auto& entry) {
    return entry.second.perpetual.has_value() != of_futures;
  };
  // The answer may leave out symbols that the feed has.
  const bool chooses = status || state_.partition != nullptr ||
                       std::ranges::any_of(state_.reference.symbols(), is_other);
  query.as_array = one == nullptr;
  if (one != nullptr) {
    named = {one};
  } else if (chooses && named.empty()) {
    for (const auto& [id, symbol] : state_.reference.symbols()) {
      if (symbol.perpetual.has_value() == of_futures &&
          (state_.partition == nullptr ||
           state_.partition->Find(symbol.name).place == PartitionView::Place::kHere)) {
        named.push_back(&symbol);
      }
    }
  }
  for (const SymbolInfo* symbol : named) {
    if (!status || *status == WordOf(symbol->status)) {
      query.symbols.push_back(symbol->id);
    }
  }
  if (chooses && query.symbols.empty()) {  // the feed takes an empty list for all symbols
    if (IsComplete(call, reader)) {
      call.reply->Send({.status = 200, .body = "[]"});
    }
    return;
  }
  AskFeed(call, reader, std::move(query));
}

void MarketEndpoints::Depth(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  MarketQuery query{.kind = MarketQueryKind::kDepth,
                    .symbols = {},
                    .as_array = false,
                    .limit = reader.Limit("limit", kDefaultDepth, kMaxDepth)};
  ReadSymbolStatus(reader, symbol);
  if (symbol != nullptr) {
    query.symbols = {symbol->id};
  }
  AskFeed(call, reader, std::move(query));
}

void MarketEndpoints::AveragePrice(const ApiCall& call, ParameterReader& reader) {
  MarketQuery query{.kind = MarketQueryKind::kAvgPrice, .symbols = {}};
  if (const SymbolInfo* const symbol = reader.Symbol()) {
    query.symbols = {symbol->id};
  }
  AskFeed(call, reader, std::move(query));
}

void MarketEndpoints::Ticker24h(const ApiCall& call, ParameterReader& reader) {
  const bool is_mini = ReadIsMini(reader);
  AskTickers(call, reader,
             {.kind = is_mini ? MarketQueryKind::kMiniTicker : MarketQueryKind::kTicker24h,
              .symbols = {}});
}

void MarketEndpoints::Ticker(const ApiCall& call, ParameterReader& reader, MarketQueryKind kind) {
  AskTickers(call, reader, {.kind = kind, .symbols = {}});
}

void MarketEndpoints::WindowTicker(const ApiCall& call, ParameterReader& reader, bool of_day) {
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
  const std::string_view name = of_day ? "timeZone" : "windowSize";
  const std::string_view size = reader.Optional(name).value_or(of_day ? "0" : "1d");
  const std::int64_t now_ns = state_.clock.WallNs();
  const auto window = of_day ? DayAround(now_ns, size) : WindowUntil(now_ns, size);
  if (!window) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
  }
  if (!IsComplete(call, reader)) {
    return;
  }
  std::vector<SymbolText> texts;
  std::vector<SymbolId> ids;
  for (const SymbolInfo* symbol : symbols) {
    if (!status || *status == WordOf(symbol->status)) {
      texts.emplace_back(symbol->name, symbol->price_scale, symbol->quantity_scale);
      ids.push_back(symbol->id);
    }
  }
  history_.Ask(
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
      [kept = call](const std::string& json) { kept.reply->Send({.status = 200, .body = json}); });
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
  if (!IsComplete(call, reader)) {
    return;
  }
  const SymbolId id = symbol->id;
  history_.Ask(
      call, [id, range](const HistoryView& view) { return view.Trades(id, range); },
      [this, kept = call, id](const std::vector<StoredTrade>& rows) {
        SendRows(kept, state_.reference, id, rows);
      });
}

void MarketEndpoints::AggregateTrades(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = "fromId", .if_not_sent = kDefaultRows, .most = kMaxRows});
  if (!IsComplete(call, reader)) {
    return;
  }
  const SymbolId id = symbol->id;
  history_.Ask(
      call, [id, range](const HistoryView& view) { return view.AggregateTrades(id, range); },
      [this, kept = call, id](const std::vector<StoredAggregateTrade>& rows) {
        SendRows(kept, state_.reference, id, rows);
      });
}

void MarketEndpoints::Klines(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  const auto interval = ParseCandleInterval(reader.Mandatory("interval"));
  if (!interval) {
    reader.Fail(ErrorKind::kInvalidInterval);
  }
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = {}, .if_not_sent = kDefaultRows, .most = kMaxRows});
  if (const auto zone = reader.Optional("timeZone"); zone && *zone != "0" && *zone != "0:00") {
    reader.Fail(ErrorKind::kInvalidParameter, "timeZone");
  }
  if (!IsComplete(call, reader)) {
    return;
  }
  const SymbolId id = symbol->id;
  history_.Ask(
      call,
      [id, interval = *interval, range, now_ns = call.received_ns](const HistoryView& view) {
        std::vector<KlineRow> rows;
        for (const Candle& candle : view.Candles(id, interval, range, now_ns)) {
          rows.push_back(
              {.candle = candle, .close_ns = NextCandleOpenNs(interval, candle.open_ns)});
        }
        return rows;
      },
      [this, kept = call, id](const std::vector<KlineRow>& rows) {
        SendRows(kept, state_.reference, id, rows);
      });
}

}  // namespace lockstep
