#include "gateway/binance/spot/exchange_info.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/routing/partition_map.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/market_json.h"
#include "gateway/binance/common/symbol_texts.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "net/io_thread.h"
#include "protocol/decimal.h"
#include "protocol/default_bounds.h"
#include "protocol/order_attributes.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/symbol_limits.h"
#include "protocol/text/exchange_info_parts.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteStrings(JsonWriter& json, std::string_view key,
                  std::initializer_list<std::string_view> values) {
  json.ListField(key, values);
}

void WriteNotional(JsonWriter& json, const SymbolInfo& symbol) {
  const FilterInfo& filters = symbol.filters;
  json.BeginObject();
  json.Field("filterType", "NOTIONAL");
  json.DecimalField("minNotional", filters.min_notional, symbol.quote.scale);
  json.Field("applyMinToMarket", true);
  json.DecimalField("maxNotional", PublishedMax(filters.max_notional), symbol.quote.scale);
  json.Field("applyMaxToMarket", true);
  json.Field("avgPriceMins", 0);  // the filter uses the last trade's price
  json.EndObject();
}

void WritePercentPrice(JsonWriter& json, const FilterInfo& filters) {
  const std::uint32_t all = filters.bid_multiplier_up_ppm | filters.bid_multiplier_down_ppm |
                            filters.ask_multiplier_up_ppm | filters.ask_multiplier_down_ppm;
  if (all == 0) {
    return;
  }
  json.BeginObject();
  json.Field("filterType", "PERCENT_PRICE_BY_SIDE");
  json.DecimalField("bidMultiplierUp", filters.bid_multiplier_up_ppm, kPpmScale);
  json.DecimalField("bidMultiplierDown", filters.bid_multiplier_down_ppm, kPpmScale);
  json.DecimalField("askMultiplierUp", filters.ask_multiplier_up_ppm, kPpmScale);
  json.DecimalField("askMultiplierDown", filters.ask_multiplier_down_ppm, kPpmScale);
  json.Field("avgPriceMins", 0);
  json.EndObject();
}

void WriteIcebergParts(JsonWriter& json) {
  json.BeginObject();
  json.Field("filterType", "ICEBERG_PARTS");
  json.Field("limit", kMaxParts);
  json.EndObject();
}

void WriteTrailingDelta(JsonWriter& json) {
  json.BeginObject();
  json.Field("filterType", "TRAILING_DELTA");
  for (const std::string_view direction : {"Above", "Below"}) {
    json.Field(std::string("minTrailing").append(direction).append("Delta"), kMinTrailingDelta);
    json.Field(std::string("maxTrailing").append(direction).append("Delta"), kMaxTrailingDelta);
  }
  json.EndObject();
}

// Writes a per-account limit on open orders, unless it is disabled (0).
void WriteMaxNum(JsonWriter& json, std::string_view type, std::string_view name,
                 std::uint32_t max) {
  if (max == 0) {
    return;
  }
  json.BeginObject();
  json.Field("filterType", type);
  json.Field(name, max);
  json.EndObject();
}

void WriteLimits(JsonWriter& json, const SymbolInfo& symbol) {
  const SymbolLimits& limits = symbol.filters.limits;
  WriteMaxNum(json, "MAX_NUM_ORDERS", "maxNumOrders", symbol.filters.max_open_orders);
  WriteMaxNum(json, "MAX_NUM_ALGO_ORDERS", "maxNumAlgoOrders", limits.max_trigger_orders);
  WriteMaxNum(json, "MAX_NUM_ICEBERG_ORDERS", "maxNumIcebergOrders", limits.max_icebergs);
  WriteMaxNum(json, "MAX_NUM_ORDER_LISTS", "maxNumOrderLists", limits.max_order_lists);
  if (limits.max_position != 0) {
    json.BeginObject();
    json.Field("filterType", "MAX_POSITION");
    json.DecimalField("maxPosition", limits.max_position, symbol.quantity_scale);
    json.EndObject();
  }
}

bool MayTrail(const SymbolInfo& symbol, std::uint32_t rules) {
  return rules >= kRulesOfTrails && symbol.status != sbe::TradingStatus::POST_ONLY;
}

// Returns the names of the base and quote asset. Clients such as ccxt identify a market by these, so
// a delisted MATICUSDT shows MATIC again: as POL/USDT, it would hide its successor.
std::pair<std::string, std::string> AssetNamesOf(const ReferenceData& reference,
                                                 const SymbolInfo& symbol) {
  if (symbol.IsDelistedAt(INT64_MAX)) {
    for (std::size_t length = 1; length < symbol.name.size(); ++length) {
      std::pair names(symbol.name.substr(0, length), symbol.name.substr(length));
      if (reference.FindAsset(names.first) == reference.FindAsset(symbol.base.id) &&
          reference.FindAsset(names.second) == reference.FindAsset(symbol.quote.id)) {
        return names;
      }
    }
  }
  return {symbol.base.name, symbol.quote.name};
}

void WriteSymbol(JsonWriter& json, const SymbolInfo& symbol, const ReferenceData& reference,
                 bool with_permission_sets) {
  const std::uint32_t rules = reference.rules();
  const auto [base, quote] = AssetNamesOf(reference, symbol);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.Field("status", ApiName(symbol.status));
  json.Field("baseAsset", base);
  json.Field("baseAssetPrecision", kTextDecimals);
  json.Field("quoteAsset", quote);
  // Some clients round prices to these precisions.
  const int price_decimals = std::max(kTextDecimals, symbol.price_scale);
  json.Field("quotePrecision", price_decimals);
  json.Field("quoteAssetPrecision", price_decimals);
  json.Field("baseCommissionPrecision", kTextDecimals);
  json.Field("quoteCommissionPrecision", kTextDecimals);
  if (symbol.status == sbe::TradingStatus::POST_ONLY) {
    WriteStrings(json, "orderTypes", {"LIMIT_MAKER"});
  } else if (rules < kRulesOfTriggers) {
    WriteStrings(json, "orderTypes", {"LIMIT", "LIMIT_MAKER", "MARKET"});
  } else {
    WriteStrings(json, "orderTypes",
                 {"LIMIT", "LIMIT_MAKER", "MARKET", "STOP_LOSS", "STOP_LOSS_LIMIT", "TAKE_PROFIT",
                  "TAKE_PROFIT_LIMIT"});
  }
  // Order lists are allowed under the same condition as trailing stops.
  static_assert(kRulesOfLists == kRulesOfTrails);
  const bool may_trail = MayTrail(symbol, rules);
  json.Field("icebergAllowed", rules >= kRulesOfIcebergs);
  json.Field("ocoAllowed", may_trail);
  json.Field("otoAllowed", may_trail);
  json.Field("opoAllowed", rules >= kRulesOfPayments && may_trail);
  json.Field("quoteOrderQtyMarketAllowed", true);
  json.Field("allowTrailingStop", may_trail);
  json.Field("cancelReplaceAllowed", true);
  json.Field("amendAllowed", true);
  json.Field("pegInstructionsAllowed", rules >= kRulesOfPegs);
  json.Field("isSpotTradingAllowed", true);
  json.Field("isMarginTradingAllowed", false);
  json.BeginArray("filters");
  WriteSymbolFilters(json, symbol, rules);
  json.EndArray();
  WriteStrings(json, "permissions", {});
  json.BeginArray("permissionSets");
  if (with_permission_sets) {
    json.BeginArray();
    json.Value("SPOT");
    json.EndArray();
  }
  json.EndArray();
  json.Field("defaultSelfTradePreventionMode", "NONE");
  json.BeginArray("allowedSelfTradePreventionModes");
  for (const std::string_view mode :
       {"NONE", "EXPIRE_TAKER", "EXPIRE_MAKER", "EXPIRE_BOTH", "DECREMENT"}) {
    json.Value(mode);
  }
  if (rules >= kRulesOfAccountProfiles) {
    json.Value("TRANSFER");
  }
  json.EndArray();
  json.EndObject();
}

SymbolTexts MakeSpotTexts(const ReferenceData& reference, IoThread& loop,
                          bool with_permission_sets) {
  return {reference, loop, SymbolTexts::Market::kSpot,
          [&reference, with_permission_sets](JsonWriter& json, const SymbolInfo& symbol) {
            WriteSymbol(json, symbol, reference, with_permission_sets);
          }};
}

}  // namespace

SpotExchangeInfo::SpotExchangeInfo(const GatewayState& state, IoThread& trading)
    : state_(state),
      full_texts_(MakeSpotTexts(state.reference, trading, true)),
      short_texts_(MakeSpotTexts(state.reference, trading, false)) {}

SpotExchangeInfo::Selection SpotExchangeInfo::ReadSelection(ParameterReader& reader) {
  Selection selection;
  const SymbolInfo* const one = reader.OptionalSymbol();
  selection.symbols = reader.Symbols();
  const auto permissions = reader.Optional("permissions");
  const auto status = reader.Optional("symbolStatus");
  selection.with_permission_sets = reader.Boolean("showPermissionSets").value_or(true);
  const int named = (one != nullptr ? 1 : 0) + (reader.Has("symbols") ? 1 : 0);
  if (named > 1 || (named == 1 && (permissions || status))) {
    reader.Fail(ErrorKind::kBadCombination);
  }
  if (status && *status != "TRADING" && *status != "HALT" && *status != "BREAK") {
    reader.Fail(ErrorKind::kInvalidSymbolStatus);
  }
  if (one != nullptr) {
    selection.symbols = {one};
  }
  if (named == 0 && (!permissions || permissions->contains("SPOT"))) {
    selection.has_all = true;
    selection.status = status.value_or("");
  }
  return selection;
}

void SpotExchangeInfo::Handle(const ApiCall& call, ParameterReader& reader) {
  const Selection selection = ReadSelection(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if (selection.has_all || selection.symbols.size() > SymbolTexts::kTextsPerTurn) {
    TextsFor(selection).WhenCurrent([this, call, selection] { Respond(call, selection); });
  } else {
    Respond(call, selection);
  }
}

void SpotExchangeInfo::Respond(const ApiCall& call, const Selection& selection) {
  ApiResponse response;
  JsonWriter json(response.body, call.microseconds);
  json.BeginObject();
  json.Field("timezone", "UTC");
  json.TimeField("serverTime", state_.clock.WallNs());
  json.BeginArray("rateLimits");
  WriteWeightLimit(json, state_.limits.settings(), std::nullopt);
  WriteOrderLimits(json, state_.limits.settings(), std::nullopt);
  WriteRawRequestLimit(json, state_.limits.settings());
  json.EndArray();
  WriteStrings(json, "exchangeFilters", {});
  json.Key("symbols");
  if (selection.has_all) {
    call.reply->SendWithTail(std::move(response), ListAll(selection));
    return;
  }
  json.List(selection.symbols,
            [&](const SymbolInfo* symbol) { json.Raw(TextsFor(selection).Of(*symbol)); });
  json.EndObject();
  call.reply->Send(std::move(response));
}

const SpotExchangeInfo::SharedText& SpotExchangeInfo::ListAll(const Selection& selection) {
  auto partition = state_.partition == nullptr ? nullptr : state_.partition->state();
  if (revision_ != state_.reference.revision() || partition_ != partition) {
    revision_ = state_.reference.revision();
    partition_ = std::move(partition);
    lists_.clear();
  }
  SharedText& list = lists_[{selection.status, selection.with_permission_sets}];
  if (list == nullptr) {
    std::string text;
    text.reserve(TextsFor(selection).ArrayBytes());
    JsonWriter json(text);
    json.BeginArray();
    WriteAll(json, selection);
    json.EndArray();
    json.EndObject();
    list = std::make_shared<const std::string>(std::move(text));
  }
  return list;
}

// Writes this cluster's symbols as they are now, and other clusters' symbols as last reported.
void SpotExchangeInfo::WriteAll(JsonWriter& json, const Selection& selection) {
  const auto is_wanted = [&](std::string_view status) {
    return selection.status.empty() || selection.status == status;
  };
  const auto is_here = [&](const SymbolInfo& symbol) {
    const PlacedSymbol* const placed =
        partition_ == nullptr ? nullptr : partition_->FindSymbol(symbol.name);
    return state_.partition == nullptr ||
           (placed != nullptr && placed->cluster == state_.partition->own());
  };
  for (const auto& [id, symbol] : state_.reference.symbols()) {
    if (is_here(symbol) && !symbol.perpetual && is_wanted(ApiName(symbol.status))) {
      json.Raw(TextsFor(selection).Of(symbol));
    }
  }
  if (partition_ == nullptr) {
    return;
  }
  for (const ListedSymbol& listed : partition_->parts().info.symbols) {
    const PlacedSymbol* const placed = partition_->FindSymbol(listed.symbol);
    if (placed != nullptr && placed->cluster != state_.partition->own() &&
        is_wanted(listed.status)) {
      json.Raw(listed.json);
    }
  }
}

void WriteSymbolFilters(JsonWriter& json, const SymbolInfo& symbol, std::uint32_t rules) {
  WritePriceAndLotFilters(json, symbol);
  WriteNotional(json, symbol);
  WritePercentPrice(json, symbol.filters);
  if (rules >= kRulesOfIcebergs) {
    WriteIcebergParts(json);
  }
  if (MayTrail(symbol, rules)) {
    WriteTrailingDelta(json);
  }
  WriteLimits(json, symbol);
}

}  // namespace lockstep
