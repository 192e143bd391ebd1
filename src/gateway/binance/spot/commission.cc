#include "gateway/binance/spot/commission.h"

#include <algorithm>
#include <string_view>

#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteRates(JsonWriter& json, std::string_view key, const FeesOnSymbol& fees, bool by_side) {
  json.Key(key);
  json.BeginObject();
  json.DecimalField("maker", fees.maker_ppm, kPpmScale);
  json.DecimalField("taker", fees.taker_ppm, kPpmScale);
  if (by_side) {
    json.DecimalField("buyer", 0, kPpmScale);
    json.DecimalField("seller", 0, kPpmScale);
  }
  json.EndObject();
}

void WriteDiscount(JsonWriter& json) {
  json.Key("discount");
  json.BeginObject();
  json.Field("enabledForAccount", false);
  json.Field("enabledForSymbol", false);
  json.Field("discountAsset", "");
  json.DecimalField("discount", 0, kPpmScale);
  json.EndObject();
}

}  // namespace

FeesOnSymbol FeesOf(const SymbolInfo& symbol, const TermsInfo& terms) {
  if (terms.has_own_fees) {
    return {terms.maker_fee_ppm, terms.taker_fee_ppm};
  }
  if (terms.tier == 0) {
    return {symbol.maker_fee_ppm, symbol.taker_fee_ppm};
  }
  return {std::min(symbol.maker_fee_ppm, terms.maker_fee_ppm),
          std::min(symbol.taker_fee_ppm, terms.taker_fee_ppm)};
}

void WriteCommission(std::string& out, const SymbolInfo& symbol, const TermsInfo& terms) {
  JsonWriter json(out);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  WriteRates(json, "standardCommission", FeesOf(symbol, terms), true);
  WriteRates(json, "specialCommission", {}, true);
  WriteRates(json, "taxCommission", {}, true);
  WriteDiscount(json);
  json.EndObject();
}

void WriteTradeFee(JsonWriter& json, const SymbolInfo& symbol, const TermsInfo& terms) {
  const FeesOnSymbol fees = FeesOf(symbol, terms);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.DecimalField("makerCommission", fees.maker_ppm, kPpmScale);
  json.DecimalField("takerCommission", fees.taker_ppm, kPpmScale);
  json.EndObject();
}

void WriteOrderCommission(std::string& out, const SymbolInfo& symbol, const TermsInfo& terms) {
  JsonWriter json(out);
  json.BeginObject();
  WriteRates(json, "standardCommissionForOrder", FeesOf(symbol, terms), false);
  WriteRates(json, "specialCommissionForOrder", {}, false);
  WriteRates(json, "taxCommissionForOrder", {}, false);
  WriteDiscount(json);
  json.EndObject();
}

}  // namespace lockstep
