#include "gateway/binance/futures/futures_history_json.h"

#include <cstdint>
#include <cstdlib>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "market_data/streams/market/json_text.h"
#include "protocol/contracts.h"

namespace lockstep {

void WriteUserTrade(JsonWriter& json, const StoredFill& fill, const SymbolInfo& symbol) {
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("id", fill.trade_id.value());
  json.Field("orderId", fill.order_id.value());
  json.Field("side", fill.is_buyer ? "BUY" : "SELL");
  // The fill of a closing has no price in ticks.
  json.DecimalField("price", AveragePriceOf(fill.quote, fill.quantity, symbol), kContractScale);
  json.DecimalField("qty", fill.quantity, symbol.quantity_scale);
  json.DecimalField("realizedPnl", fill.profit, kContractScale);
  json.DecimalField("quoteQty", fill.quote, symbol.quote.scale);
  json.DecimalField("commission", fill.fee, symbol.quote.scale);
  json.Field("commissionAsset", symbol.quote.name);
  json.TimeField("time", fill.time_ns);
  json.Field("positionSide", ApiName(fill.holding_side));
  json.Field("buyer", fill.is_buyer);
  json.Field("maker", fill.is_maker);
  json.EndObject();
}

void WriteOrderModification(JsonWriter& json, const StoredModification& modification,
                            const StoredOrder& order, const SymbolInfo& symbol) {
  const auto write_change = [&](std::string_view name, std::int64_t before, std::int64_t after,
                                int scale) {
    json.BeginObject(name);
    json.DecimalField("before", before, scale);
    json.DecimalField("after", after, scale);
    json.EndObject();
  };
  json.BeginObject();
  json.Field("amendmentId", modification.execution_id);
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("pair", DisplayName(symbol.name));
  json.Field("orderId", order.order_id.value());
  json.Field("clientOrderId", order.client_order_id);
  json.TimeField("time", modification.time_ns);
  json.BeginObject("amendment");
  write_change("price", modification.old_price, modification.new_price, symbol.price_scale);
  write_change("origQty", modification.old_quantity, modification.new_quantity,
               symbol.quantity_scale);
  json.Field("count", modification.count);
  json.EndObject();
  json.EndObject();
}

void WriteMarginChange(JsonWriter& json, const StoredMarginChange& change,
                       const SymbolInfo& symbol) {
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("type", change.amount > 0 ? 1 : 2);
  json.Field("deltaType", "USER_ADJUST");
  json.DecimalField("amount", std::abs(change.amount), kContractScale);
  json.Field("asset", symbol.quote.name);
  json.TimeField("time", change.time_ns);
  json.Field("positionSide", ApiName(change.holding_side));
  json.EndObject();
}

void WritePastOpenInterest(JsonWriter& json, const StoredOpenInterest& interest,
                           const SymbolInfo& symbol) {
  std::string value;
  AppendWideDecimal(value,
                    Int128{interest.quantity} * interest.mark / PowerOfTen(symbol.quantity_scale),
                    kContractScale);
  json.BeginObject();
  json.Field("symbol", DisplayName(symbol.name));
  json.DecimalField("sumOpenInterest", interest.quantity, symbol.quantity_scale);
  json.RawField("sumOpenInterestValue", value);
  json.TimeField("timestamp", interest.time_ns);
  json.EndObject();
}

}  // namespace lockstep
