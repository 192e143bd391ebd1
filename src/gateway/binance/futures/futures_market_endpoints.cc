// What everybody may know of perpetual contracts: terms, marks and fundings; and the prices of feeds.
#include <array>
#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/market_json.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "protocol/contracts.h"

namespace lockstep {

void FuturesEndpoints::ExchangeInfo(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  const GatewayState& state = parts_.state;
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  json.BeginObject();
  json.Field("timezone", "UTC");
  json.TimeField("serverTime", state.clock.WallNs());
  json.Field("futuresType", "U_MARGINED");
  json.Key("rateLimits");
  json.BeginArray();
  WriteWeightLimit(json, state.limits.settings(), std::nullopt);
  WriteOrderLimits(json, state.limits.settings(), std::nullopt);
  json.EndArray();
  json.Key("exchangeFilters");
  json.BeginArray();
  json.EndArray();
  json.Key("assets");
  json.BeginArray();
  if (const AssetInfo* const money = state.reference.FindContractMoney()) {
    json.BeginObject();
    json.Field("asset", money->name);
    json.Field("marginAvailable", true);
    json.Field("autoAssetExchange", "0");
    json.EndObject();
  }
  json.EndArray();
  json.ListField("symbols", Contracts(),
                 [&](const SymbolInfo* symbol) { WriteFuturesSymbol(json, *symbol); });
  json.EndObject();
  call.reply->Send(std::move(response));
}

void FuturesEndpoints::PremiumIndex(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  call.reply->Send(AnswerWith(call, [&](JsonWriter& json) {
    const auto write = [&](const SymbolInfo* symbol) {
      const ContractMark mark = parts_.state.MarkOf(symbol->id);
      json.BeginObject();
      json.Field("symbol", ShownName(symbol->name));
      json.DecimalField("markPrice", mark.mark, kContractScale);
      json.DecimalField("indexPrice", mark.index, kContractScale);
      json.DecimalField("estimatedSettlePrice", mark.index, kContractScale);
      json.DecimalField("lastFundingRate", mark.funding_rate, kContractScale);
      json.DecimalField("interestRate", symbol->perpetual->funding_interest, kContractScale);
      json.TimeField("nextFundingTime", mark.next_funding_ns);
      json.TimeField("time", mark.time_ns);
      json.EndObject();
    };
    one != nullptr ? write(one) : json.List(Contracts(), write);
  }));
}

// A feed that does not number its prices is numbered by their times.
void FuturesEndpoints::PostPrice(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  static_cast<void>(reader.Mandatory("price"));
  PriceRequest request;
  request.price = reader.Decimal("price", kContractScale, "PRICE_FILTER").value_or(0);
  request.feed_time_ns = reader.TimeNs("feedTime").value_or(call.received_ns);
  request.number = static_cast<std::uint64_t>(
      reader.Has("number") ? reader.Integer("number").value_or(0) : request.feed_time_ns);
  if (!IsComplete(call, reader)) {
    return;
  }
  request.symbol = symbol->id;
  parts_.desk.Submit(
      call, symbol->id, CommandBytes::PostPrice(request, call.identity.request_id),
      [number = request.number](const CommandOutcome& outcome) {
        if (!outcome.has_posted) {
          return AnswerOf(outcome.WasRejected()
                              ? FuturesError(outcome.rejects.front(), RefusedAction::kPlace)
                              : MakeError(ErrorKind::kUnexpectedResponse));
        }
        ApiResponse response;
        JsonWriter json(response.body);
        json.BeginObject();
        json.Field("number", number);
        json.EndObject();
        return response;
      });
}

void FuturesEndpoints::FundingRates(const ApiCall& call, ParameterReader& reader) {
  struct Row {
    SymbolId symbol;
    std::int64_t time_ns;
    StoredFunding funding;
  };
  const SymbolInfo* const one = reader.OptionalSymbol();
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = {}, .if_not_sent = 100, .most = kMaxRows});
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [ids = ContractIds(one), range](const HistoryView& view) {
        std::vector<Row> rows;
        for (const SymbolId id : ids) {
          std::vector<Row> more;
          for (const StoredFunding& funding : view.Fundings(id, range)) {
            more.push_back({.symbol = id, .time_ns = funding.time_ns, .funding = funding});
          }
          MergeRange(rows, more, range, &Row::time_ns);
        }
        return rows;
      },
      [this, kept = call](const std::vector<Row>& rows) {
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          json.Objects(rows, [&](const Row& row) {
            json.Field("symbol", ShownName(ContractWith(row.symbol).name));
            json.DecimalField("fundingRate", row.funding.rate, kContractScale);
            json.TimeField("fundingTime", row.time_ns);
            json.DecimalField("markPrice", row.funding.mark, kContractScale);
          });
        }));
      });
}

void FuturesEndpoints::FundingInfo(const ApiCall& call, ParameterReader& reader) {
  if (!IsComplete(call, reader)) {
    return;
  }
  call.reply->Send(AnswerWith(call, [&](JsonWriter& json) {
    json.Objects(Contracts(), [&](const SymbolInfo* symbol) {
      json.Field("symbol", ShownName(symbol->name));
      json.DecimalField("adjustedFundingRateCap", symbol->perpetual->funding_cap, kContractScale);
      json.DecimalField("adjustedFundingRateFloor", -symbol->perpetual->funding_cap,
                        kContractScale);
      json.Field("fundingIntervalHours", symbol->perpetual->funding_hours);
      json.Field("disclaimer", false);
    });
  }));
}

void FuturesEndpoints::Klines(const ApiCall& call, ParameterReader& reader) {
  const EndpointId id = call.endpoint->id;
  const PriceSeries series = id == EndpointId::kMarkKlines    ? PriceSeries::kMark
                             : id == EndpointId::kIndexKlines ? PriceSeries::kIndex
                                                              : PriceSeries::kPremium;
  const SymbolInfo* const symbol = reader.Symbol(series == PriceSeries::kIndex ? "pair" : "symbol");
  const CandleInterval interval =
      ParseCandleInterval(reader.Mandatory("interval")).value_or(CandleInterval::k1s);
  if (interval == CandleInterval::k1s) {
    reader.Fail(ErrorKind::kInvalidInterval);
  }
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = {}, .if_not_sent = kDefaultRows, .most = 1'500});
  if (!IsComplete(call, reader)) {
    return;
  }
  parts_.history.Ask(
      call,
      [series, of_symbol = symbol->id, interval, range,
       now_ns = call.received_ns](const HistoryView& view) {
        return view.CandlesOf(series, of_symbol, interval, range, now_ns);
      },
      [kept = call, interval](const std::vector<Candle>& candles) {
        SymbolInfo scales;
        scales.price_scale = kContractScale;
        kept.reply->Send(AnswerWith(kept, [&](JsonWriter& json) {
          json.List(candles, [&](const Candle& candle) {
            WriteMarketRow(json, KlineRow{candle, NextCandleOpenNs(interval, candle.open_ns)},
                           scales);
          });
        }));
      });
}

void FuturesEndpoints::OpenInterest(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  const ContractMark mark = parts_.state.MarkOf(symbol->id);
  call.reply->Send(AnswerWith(call, [&](JsonWriter& json) {
    json.BeginObject();
    json.DecimalField("openInterest", mark.open_interest, symbol->quantity_scale);
    json.Field("symbol", ShownName(symbol->name));
    json.TimeField("time", mark.time_ns);
    json.EndObject();
  }));
}

void FuturesEndpoints::InsuranceFunds(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  call.reply->Send(AnswerWith(call, [&](JsonWriter& json) {
    const auto write = [&](const SymbolInfo* symbol) {
      const ContractMark mark = parts_.state.MarkOf(symbol->id);
      json.BeginObject();
      json.ListField("symbols", std::array{ShownName(symbol->name)});
      json.ObjectsField("assets", std::array{&symbol->quote}, [&](const AssetInfo* money) {
        json.Field("asset", money->name);
        json.DecimalField("marginBalance", mark.fund_equity, kContractScale);
        json.TimeField("updateTime", mark.time_ns);
      });
      json.EndObject();
    };
    one != nullptr ? write(one) : json.List(Contracts(), write);
  }));
}

void FuturesEndpoints::Brackets(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!IsComplete(call, reader)) {
    return;
  }
  call.reply->Send(AnswerWith(call, [&](JsonWriter& json) {
    json.List(Contracts(one), [&](const SymbolInfo* symbol) { WriteBrackets(json, *symbol); });
  }));
}

}  // namespace lockstep
