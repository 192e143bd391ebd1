#include "gateway/binance/spot/commission.h"

#include <string_view>

#include "gateway/api/parameter_reader.h"

namespace lockstep {
namespace {

void WriteRates(JsonWriter& json, std::string_view key, const SymbolFees& fees, bool by_side) {
  json.BeginObject(key);
  json.DecimalField("maker", fees.maker_ppm, kPpmScale);
  json.DecimalField("taker", fees.taker_ppm, kPpmScale);
  if (by_side) {
    json.DecimalField("buyer", 0, kPpmScale);
    json.DecimalField("seller", 0, kPpmScale);
  }
  json.EndObject();
}

void WriteDiscount(JsonWriter& json) {
  json.BeginObject("discount");
  json.Field("enabledForAccount", false);
  json.Field("enabledForSymbol", false);
  json.Field("discountAsset", "");
  json.DecimalField("discount", 0, kPpmScale);
  json.EndObject();
}

}  // namespace

void WriteCommission(JsonWriter& json, const SymbolInfo& symbol,
                     const AccountProfileInfo& profile) {
  json.BeginObject();
  json.Field("symbol", symbol.name);
  WriteRates(json, "standardCommission", profile.FeesOn(symbol), true);
  WriteRates(json, "specialCommission", {}, true);
  WriteRates(json, "taxCommission", {}, true);
  WriteDiscount(json);
  json.EndObject();
}

void WriteTradeFee(JsonWriter& json, const SymbolInfo& symbol, const AccountProfileInfo& profile) {
  const SymbolFees fees = profile.FeesOn(symbol);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.DecimalField("makerCommission", fees.maker_ppm, kPpmScale);
  json.DecimalField("takerCommission", fees.taker_ppm, kPpmScale);
  json.EndObject();
}

void WriteOrderCommission(JsonWriter& json, const SymbolInfo& symbol,
                          const AccountProfileInfo& profile) {
  json.BeginObject();
  WriteRates(json, "standardCommissionForOrder", profile.FeesOn(symbol), false);
  WriteRates(json, "specialCommissionForOrder", {}, false);
  WriteRates(json, "taxCommissionForOrder", {}, false);
  WriteDiscount(json);
  json.EndObject();
}

}  // namespace lockstep
