#include "gateway/binance/spot/exchange_info.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/market_json.h"
#include "gateway/rate_limit/rate_limit_json.h"
#include "protocol/default_bounds.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"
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

void WriteSymbol(JsonWriter& json, const SymbolInfo& symbol, std::uint32_t rules,
                 bool with_permission_sets) {
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.Field("status", ApiName(symbol.status));
  json.Field("baseAsset", symbol.base.name);
  json.Field("baseAssetPrecision", kTextDecimals);
  json.Field("quoteAsset", symbol.quote.name);
  json.Field("quotePrecision", kTextDecimals);
  json.Field("quoteAssetPrecision", kTextDecimals);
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

struct Selection {
  std::vector<const SymbolInfo*> symbols;
  bool has_all = false;     // list all symbols instead of `symbols`
  std::string_view status;  // the status filter; empty: any
  bool with_permission_sets = true;
};

Selection ReadSelection(ParameterReader& reader) {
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

bool IsWanted(const Selection& selection, std::string_view status) {
  return selection.status.empty() || selection.status == status;
}

// Writes this cluster's symbols as they are now, and other clusters' symbols as last reported.
void WriteAll(JsonWriter& json, const Selection& selection, const GatewayState& state) {
  const auto partition = state.partition == nullptr ? nullptr : state.partition->state();
  const auto is_here = [&](const SymbolInfo& symbol) {
    const PlacedSymbol* const placed =
        partition == nullptr ? nullptr : partition->FindSymbol(symbol.name);
    return state.partition == nullptr ||
           (placed != nullptr && placed->cluster == state.partition->own());
  };
  for (const auto& [id, symbol] : state.reference.symbols()) {
    if (is_here(symbol) && !symbol.perpetual && IsWanted(selection, ApiName(symbol.status))) {
      WriteSymbol(json, symbol, state.reference.rules(), selection.with_permission_sets);
    }
  }
  if (partition == nullptr) {
    return;
  }
  for (const ListedSymbol& listed : partition->parts().info.symbols) {
    const PlacedSymbol* const placed = partition->FindSymbol(listed.symbol);
    if (placed != nullptr && placed->cluster != state.partition->own() &&
        IsWanted(selection, listed.status)) {
      json.Raw(listed.json);
    }
  }
}

}  // namespace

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

void HandleExchangeInfo(const ApiCall& call, ParameterReader& reader, const GatewayState& state) {
  const Selection selection = ReadSelection(reader);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  call.SendObject([&](JsonWriter& json) {
    json.Field("timezone", "UTC");
    json.TimeField("serverTime", state.clock.WallNs());
    json.BeginArray("rateLimits");
    WriteWeightLimit(json, state.limits.settings(), std::nullopt);
    WriteOrderLimits(json, state.limits.settings(), std::nullopt);
    WriteRawRequestLimit(json, state.limits.settings());
    json.EndArray();
    WriteStrings(json, "exchangeFilters", {});
    json.BeginArray("symbols");
    for (const SymbolInfo* symbol : selection.symbols) {
      WriteSymbol(json, *symbol, state.reference.rules(), selection.with_permission_sets);
    }
    if (selection.has_all) {
      WriteAll(json, selection, state);
    }
    json.EndArray();
  });
}

}  // namespace lockstep
