#include "admin/actions/admin_json.h"

#include <string_view>

#include "admin/actions/admin_enum_names.h"
#include "gateway/api/parameter_reader.h"

namespace lockstep {
namespace {

bool IsAuthParameter(std::string_view name) {
  return name == "signature" || name == "timestamp" || name == "recvWindow" || name == "apiKey" ||
         name == "signedRoute";
}

}  // namespace

void WriteAssetMembers(JsonWriter& json, const AssetInfo& asset) {
  json.Field("asset", asset.name);
  json.Field("assetId", asset.id.value());
  json.Field("scale", asset.scale);
}

void WriteFormerNames(JsonWriter& json, const ReferenceData& reference, AssetId asset) {
  if (const auto names = reference.FormerNames(asset); !names.empty()) {
    json.ListField("formerNames", names);
  }
}

void WriteSymbolStatusMembers(JsonWriter& json, const SymbolInfo& symbol) {
  json.Field("symbol", symbol.name);
  json.Field("symbolId", symbol.id.value());
  json.Field("status", ToAdminName(symbol.status));
  if (symbol.delist_ns != 0) {
    json.TimeField("delistTime", symbol.delist_ns);
  }
}

void WriteSymbolMembers(JsonWriter& json, const SymbolInfo& symbol) {
  const FilterInfo& filters = symbol.filters;
  WriteSymbolStatusMembers(json, symbol);
  json.Field("baseAsset", symbol.base.name);
  json.Field("quoteAsset", symbol.quote.name);
  json.Field("priceScale", symbol.price_scale);
  json.Field("quantityScale", symbol.quantity_scale);
  json.DecimalField("makerFee", symbol.maker_fee_ppm, kPpmScale);
  json.DecimalField("takerFee", symbol.taker_fee_ppm, kPpmScale);
  json.DecimalField("tickSize", filters.tick_multiple, symbol.price_scale);
  json.DecimalField("minPrice", filters.min_price, symbol.price_scale);
  json.DecimalField("maxPrice", filters.max_price, symbol.price_scale);
  json.DecimalField("stepSize", filters.lot_multiple, symbol.quantity_scale);
  json.DecimalField("minQty", filters.min_quantity, symbol.quantity_scale);
  json.DecimalField("maxQty", filters.max_quantity, symbol.quantity_scale);
  json.DecimalField("minNotional", filters.min_notional, symbol.quote.scale);
  json.DecimalField("maxNotional", filters.max_notional, symbol.quote.scale);
  json.DecimalField("bidMultiplierUp", filters.bid_multiplier_up_ppm, kPpmScale);
  json.DecimalField("bidMultiplierDown", filters.bid_multiplier_down_ppm, kPpmScale);
  json.DecimalField("askMultiplierUp", filters.ask_multiplier_up_ppm, kPpmScale);
  json.DecimalField("askMultiplierDown", filters.ask_multiplier_down_ppm, kPpmScale);
  json.Field("maxNumOrders", filters.max_open_orders);
  json.DecimalField("priceRange", filters.price_range_ppm, kPpmScale);
  json.Field("maxNumAlgoOrders", filters.limits.max_trigger_orders);
  json.Field("maxNumIcebergOrders", filters.limits.max_icebergs);
  json.Field("maxNumOrderLists", filters.limits.max_order_lists);
  json.DecimalField("maxPosition", filters.limits.max_position, symbol.quantity_scale);
}

std::string ParametersJson(const Parameters& parameters) {
  std::string text;
  JsonWriter json(text);
  json.BeginObject();
  for (const Parameter& parameter : parameters.all()) {
    // The log has a migration's packed rows. They would only swell the audit log.
    if (!IsAuthParameter(parameter.name) && parameter.name != "packed") {
      std::string name;
      JsonWriter::AppendQuoted(name, parameter.name);
      json.Raw(name + ":");
      std::string value;
      JsonWriter::AppendQuoted(value, parameter.value);
      text.append(value);
    }
  }
  json.EndObject();
  return text;
}

}  // namespace lockstep
