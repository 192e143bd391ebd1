#include "gateway/binance/futures/futures_market_endpoints.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/market_json.h"
#include "gateway/binance/futures/contract_json.h"
#include "gateway/binance/futures/contract_list.h"
#include "gateway/binance/futures/error_codes.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "protocol/contracts.h"

namespace lockstep {

FuturesMarketEndpoints::FuturesMarketEndpoints(const EndpointContext& context, IoThread& trading)
    : EndpointGroup(context),
      contracts_{
          .texts = {state_.reference, trading, SymbolTexts::Market::kFutures, WriteFuturesSymbol},
          .suffix = "}"},
      brackets_{.texts = {state_.reference, trading, SymbolTexts::Market::kFutures, WriteBrackets},
                .suffix = ""} {}

void FuturesMarketEndpoints::RespondWithList(const ApiCall& call, ApiResponse beginning,
                                             CachedList& list) {
  list.texts.WhenCurrent([this, &list, reply = call.reply, response = std::move(beginning)] {
    if (list.joined == nullptr || list.revision != state_.reference.revision()) {
      std::string text;
      text.reserve(list.texts.ArrayBytes());
      JsonWriter json(text);
      json.List(ListContracts(state_),
                [&](const SymbolInfo* symbol) { json.Raw(list.texts.Of(*symbol)); });
      text += list.suffix;
      list.joined = std::make_shared<const std::string>(std::move(text));
      list.revision = state_.reference.revision();
    }
    reply->SendWithTail(response, list.joined);
  });
}

void FuturesMarketEndpoints::ExchangeInfo(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  ApiResponse beginning = JsonResponse(call.microseconds, [&](JsonWriter& json) {
    json.BeginObject();
    json.Field("timezone", "UTC");
    json.TimeField("serverTime", state_.clock.WallNs());
    json.Field("futuresType", "U_MARGINED");
    json.BeginArray("rateLimits");
    WriteWeightLimit(json, state_.limits.settings(), std::nullopt);
    WriteOrderLimits(json, state_.limits.settings(), std::nullopt);
    json.EndArray();
    json.BeginArray("exchangeFilters");
    json.EndArray();
    json.BeginArray("assets");
    if (const AssetInfo* const margin_asset = state_.reference.FindMarginAsset()) {
      json.BeginObject();
      json.Field("asset", margin_asset->name);
      json.Field("marginAvailable", true);
      json.Field("autoAssetExchange", "0");
      json.EndObject();
    }
    json.EndArray();
    json.Key("symbols");
  });
  RespondWithList(call, std::move(beginning), contracts_);
}

void FuturesMarketEndpoints::PremiumIndex(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendJson([&](JsonWriter& json) {
    const auto write = [&](const SymbolInfo* symbol) {
      const ContractMark mark = state_.MarkOf(symbol->id);
      json.BeginObject();
      json.Field("symbol", DisplayName(symbol->name));
      json.DecimalField("markPrice", mark.mark, kContractScale);
      json.DecimalField("indexPrice", mark.index, kContractScale);
      json.DecimalField("estimatedSettlePrice", mark.index, kContractScale);
      json.DecimalField("lastFundingRate", mark.funding_rate, kContractScale);
      json.DecimalField("interestRate", symbol->perpetual->funding_interest, kContractScale);
      json.TimeField("nextFundingTime", mark.next_funding_ns);
      json.TimeField("time", mark.time_ns);
      json.EndObject();
    };
    one != nullptr ? write(one) : json.List(ListContracts(state_), write);
  });
}

// If a feed does not number its prices, their timestamps serve as the numbers.
void FuturesMarketEndpoints::PostPrice(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  static_cast<void>(reader.Mandatory("price"));
  PriceRequest request;
  request.price = reader.Decimal("price", kContractScale, "PRICE_FILTER").value_or(0);
  request.feed_time_ns = reader.TimeNs("feedTime").value_or(call.received_ns);
  request.number = static_cast<std::uint64_t>(
      reader.Has("number") ? reader.Integer("number").value_or(0) : request.feed_time_ns);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  request.symbol = symbol->id;
  submitter_.Submit(call, symbol->id, CommandBytes::PostPrice(request, call.identity.request_id),
                    [number = request.number](const CommandOutcome& outcome) {
                      return outcome.has_posted_price
                                 ? ApiResponse{.body = JsonObject([&](JsonWriter& json) {
                                                 json.Field("number", number);
                                               })}
                                 : FuturesFailure(outcome, RejectedAction::kPlace);
                    });
}

void FuturesMarketEndpoints::FundingRates(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  const bool has_times = reader.Has("startTime") || reader.Has("endTime");
  const HistoryRange range = ReadRange(reader, {.default_limit = has_times ? 100U : 200U});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [id = one == nullptr ? SymbolId() : one->id, range](const HistoryView& view) {
        if (id.IsNone()) {
          return view.AllFundings(range);
        }
        std::vector<ContractFunding> rows;
        for (const StoredFunding& funding : view.Fundings(id, range)) {
          rows.push_back({.symbol = id, .funding = funding});
        }
        return rows;
      },
      [this](JsonWriter& json, const ContractFunding& row) {
        if (state_.reference.FindSymbol(row.symbol) == nullptr) {
          return;  // history is ahead of this loop
        }
        json.BeginObject();
        json.Field("symbol", DisplayName(SymbolById(row.symbol).name));
        json.DecimalField("fundingRate", row.funding.rate, kContractScale);
        json.TimeField("fundingTime", row.funding.time_ns);
        json.DecimalField("markPrice", row.funding.mark, kContractScale);
        json.EndObject();
      });
}

void FuturesMarketEndpoints::FundingInfo(const ApiCall& call, ParameterReader& reader) {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendJson([&](JsonWriter& json) {
    json.Objects(ListContracts(state_), [&](const SymbolInfo* symbol) {
      json.Field("symbol", DisplayName(symbol->name));
      json.DecimalField("adjustedFundingRateCap", symbol->perpetual->funding_cap, kContractScale);
      json.DecimalField("adjustedFundingRateFloor", -symbol->perpetual->funding_cap,
                        kContractScale);
      json.Field("fundingIntervalHours", symbol->perpetual->funding_hours);
      json.Field("disclaimer", false);
    });
  });
}

void FuturesMarketEndpoints::Klines(const ApiCall& call, ParameterReader& reader,
                                    PriceSeries series) {
  const SymbolInfo* const symbol = reader.Symbol(series == PriceSeries::kIndex ? "pair" : "symbol");
  const CandleInterval interval =
      ParseCandleInterval(reader.Mandatory("interval")).value_or(CandleInterval::k1s);
  if (interval == CandleInterval::k1s) {
    reader.Fail(ErrorKind::kInvalidInterval);
  }
  const HistoryRange range = ReadRange(reader, {.max_limit = kMaxFuturesKlines});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.RespondWithRows(
      call,
      [series, id = symbol->id, interval, range, now_ns = call.received_ns](
          const HistoryView& view) { return view.CandlesOf(series, id, interval, range, now_ns); },
      [interval](JsonWriter& json, const Candle& candle) {
        SymbolInfo scales;
        scales.price_scale = kContractScale;
        WriteMarketRow(json, KlineRow{candle, NextCandleOpenNs(interval, candle.open_ns)}, scales);
      });
}

void FuturesMarketEndpoints::OpenInterest(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const ContractMark mark = state_.MarkOf(symbol->id);
  call.SendObject([&](JsonWriter& json) {
    json.DecimalField("openInterest", mark.open_interest, symbol->quantity_scale);
    json.Field("symbol", DisplayName(symbol->name));
    json.TimeField("time", mark.time_ns);
  });
}

void FuturesMarketEndpoints::MarketStatus(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  const ContractMark mark = state_.MarkOf(symbol->id);
  call.SendObject([&](JsonWriter& json) {
    json.Field("symbol", DisplayName(symbol->name));
    json.Field("tradingStatus", std::string_view(sbe::TradingStatus::c_str(symbol->status)));
    json.Field("indexStale", mark.is_stale || mark.time_ns == 0);
    json.Field("reduceOnly", symbol->perpetual->closes_ns != 0);
  });
}

void FuturesMarketEndpoints::Constituents(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const symbol = reader.Symbol();
  if (ValidateParameters(call, reader)) {
    call.SendJson([&](JsonWriter& json) {
      WriteConstituents(json, *symbol, state_.feeds[symbol->id], state_.clock.WallNs());
    });
  }
}

void FuturesMarketEndpoints::InsuranceFunds(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendJson([&](JsonWriter& json) {
    const auto write = [&](const SymbolInfo* symbol) {
      const ContractMark mark = state_.MarkOf(symbol->id);
      json.BeginObject();
      json.ListField("symbols", std::array{DisplayName(symbol->name)});
      json.ObjectsField("assets", std::array{&symbol->quote}, [&](const AssetInfo* margin_asset) {
        json.Field("asset", margin_asset->name);
        json.DecimalField("marginBalance", mark.fund_equity, kContractScale);
        json.TimeField("updateTime", mark.time_ns);
      });
      json.EndObject();
    };
    one != nullptr ? write(one) : json.List(ListContracts(state_), write);
  });
}

void FuturesMarketEndpoints::Brackets(const ApiCall& call, ParameterReader& reader) {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if (one == nullptr) {
    RespondWithList(call, {}, brackets_);
    return;
  }
  call.SendJson([&](JsonWriter& json) {
    json.List(ListContracts(state_, one),
              [&](const SymbolInfo* symbol) { WriteBrackets(json, *symbol); });
  });
}

}  // namespace lockstep
