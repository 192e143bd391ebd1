#include "gateway/binance/spot/order_json.h"

#include "base/assert.h"
#include "gateway/binance/common/enum_names.h"

namespace lockstep {
namespace {

const SymbolInfo& SymbolOf(const ReferenceData& reference, SymbolId id) {
  const SymbolInfo* const symbol = reference.FindSymbol(id);
  // A definition comes before the orders that name it, on the same ring, and is never removed.
  LOCKSTEP_ASSERT(symbol != nullptr);
  return *symbol;
}

void WriteListId(JsonWriter& json, std::uint64_t list_id) {
  if (list_id == 0) {
    json.Field("orderListId", -1);
  } else {
    json.Field("orderListId", list_id);
  }
}

void WriteIds(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  json.Field("symbol", symbol.name);
  json.Field("orderId", order.order_id.value());
  WriteListId(json, order.list_id);
}

void WriteAmounts(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  json.DecimalField("price", order.NamedPrice(), symbol.price_scale);
  json.DecimalField("origQty", order.quantity, symbol.quantity_scale);
  json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
}

void WriteKind(JsonWriter& json, const StoredOrder& order) {
  json.Field("status", WordOf(order.status));
  json.Field("timeInForce", WordOf(order.time_in_force, order.type));
  json.Field("type", WordOf(order.type));
  json.Field("side", WordOf(order.side));
}

void WriteTrail(JsonWriter& json, const StoredOrder& order) {
  if (order.trailing_delta == 0) {
    return;
  }
  json.Field("trailingDelta", order.trailing_delta);
  if (order.trailing_ns != 0) {
    json.TimeField("trailingTime", order.trailing_ns);
  } else {
    json.Field("trailingTime", -1);
  }
}

void WritePeg(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  if (order.peg == 0) {
    return;
  }
  const Peg peg = Peg::From(order.peg);
  json.Field("pegPriceType", WordOf(peg));
  if (peg.offset != 0) {
    json.Field("pegOffsetType", kPegOffsetType);
    json.Field("pegOffsetValue", peg.offset);
  }
  if (order.IsWorking()) {
    json.DecimalField("peggedPrice", order.price, symbol.price_scale);
  }
}

void WriteTerms(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  if (order.stop_price != 0) {
    json.DecimalField("stopPrice", order.stop_price, symbol.price_scale);
  }
  if (order.display_quantity != 0) {
    json.DecimalField("icebergQty", order.display_quantity, symbol.quantity_scale);
  }
  WriteTrail(json, order);
  WritePeg(json, symbol, order);
}

void WriteWorkingTime(JsonWriter& json, const StoredOrder& order) {
  if (order.IsWorking()) {
    json.TimeField("workingTime", order.WorkingNs());
  } else {
    json.Field("workingTime", -1);
  }
}

void WritePrevention(JsonWriter& json, const StoredOrder& order) {
  json.Field("selfTradePreventionMode", WordOf(order.self_trade_prevention));
}

void WriteExpiry(JsonWriter& json, const StoredOrder& order) {
  const std::string_view reason = ExpiryReason(order.status, order.end_reason, order.type);
  if (!reason.empty()) {
    json.Field("expiryReason", reason);
  }
}

void WritePrevented(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  if (order.prevented_quantity != 0) {
    json.DecimalField("preventedQuantity", order.prevented_quantity, symbol.quantity_scale);
  }
}

void WriteFills(JsonWriter& json, const SymbolInfo& symbol, std::span<const StoredFill> fills,
                const ReferenceData& reference) {
  json.Key("fills");
  json.BeginArray();
  for (const StoredFill& fill : fills) {
    const AssetInfo* const fee_asset = reference.FindAsset(fill.fee_asset);
    json.BeginObject();
    json.DecimalField("price", fill.price, symbol.price_scale);
    json.DecimalField("qty", fill.quantity, symbol.quantity_scale);
    json.DecimalField("commission", fill.fee, fee_asset == nullptr ? 0 : fee_asset->scale);
    json.Field("commissionAsset",
               fee_asset == nullptr ? std::string_view() : std::string_view(fee_asset->name));
    json.Field("tradeId", fill.trade_id.value());
    json.EndObject();
  }
  json.EndArray();
}

}  // namespace

void WritePlaced(JsonWriter& json, const StoredOrder& order, std::span<const StoredFill> fills,
                 const ReferenceData& reference, ResponseType response_type) {
  const SymbolInfo& symbol = SymbolOf(reference, order.symbol);
  json.BeginObject();
  WriteIds(json, symbol, order);
  json.Field("clientOrderId", order.client_order_id);
  json.TimeField("transactTime", order.created_ns);
  if (response_type != ResponseType::kAck) {
    WriteAmounts(json, symbol, order);
    json.DecimalField("origQuoteOrderQty", order.quote_quantity, symbol.quote.scale);
    json.DecimalField("cummulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
    WriteKind(json, order);
    WriteTerms(json, symbol, order);
    WriteWorkingTime(json, order);
    if (response_type == ResponseType::kFull) {
      WriteFills(json, symbol, fills, reference);
    }
    WritePrevention(json, order);
    WritePrevented(json, symbol, order);
    WriteExpiry(json, order);
  }
  json.EndObject();
}

void WriteCancelled(JsonWriter& json, const StoredOrder& order, std::string_view cancel_id,
                    const ReferenceData& reference) {
  const SymbolInfo& symbol = SymbolOf(reference, order.symbol);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.Field("origClientOrderId", order.client_order_id);
  json.Field("orderId", order.order_id.value());
  WriteListId(json, order.list_id);
  json.Field("clientOrderId", cancel_id);
  json.TimeField("transactTime", order.updated_ns);
  WriteAmounts(json, symbol, order);
  json.DecimalField("origQuoteOrderQty", order.quote_quantity, symbol.quote.scale);
  json.DecimalField("cummulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
  WriteKind(json, order);
  WriteTerms(json, symbol, order);
  WritePrevention(json, order);
  WritePrevented(json, symbol, order);
  json.EndObject();
}

void WriteAmended(JsonWriter& json, const StoredOrder& order, std::uint64_t execution_id,
                  std::string_view old_client_order_id, const ReferenceData& reference) {
  const SymbolInfo& symbol = SymbolOf(reference, order.symbol);
  json.BeginObject();
  json.TimeField("transactTime", order.updated_ns);
  if (execution_id != 0) {
    json.Field("executionId", execution_id);
  }
  json.Key("amendedOrder");
  json.BeginObject();
  WriteIds(json, symbol, order);
  json.Field("origClientOrderId", old_client_order_id);
  json.Field("clientOrderId", order.client_order_id);
  // In this answer, Binance uses other names for these members.
  json.DecimalField("price", order.price, symbol.price_scale);
  json.DecimalField("qty", order.quantity, symbol.quantity_scale);
  json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("preventedQty", order.prevented_quantity, symbol.quantity_scale);
  json.DecimalField("quoteOrderQty", order.quote_quantity, symbol.quote.scale);
  json.DecimalField("cumulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
  WriteKind(json, order);
  WriteTerms(json, symbol, order);
  WriteWorkingTime(json, order);
  WritePrevention(json, order);
  json.EndObject();
  json.EndObject();
}

void WriteStored(JsonWriter& json, const StoredOrder& order, const ReferenceData& reference) {
  const SymbolInfo& symbol = SymbolOf(reference, order.symbol);
  json.BeginObject();
  WriteIds(json, symbol, order);
  json.Field("clientOrderId", order.client_order_id);
  WriteAmounts(json, symbol, order);
  json.DecimalField("cummulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
  WriteKind(json, order);
  json.DecimalField("stopPrice", order.stop_price, symbol.price_scale);
  WriteTrail(json, order);
  WritePeg(json, symbol, order);
  json.DecimalField("icebergQty", order.display_quantity, symbol.quantity_scale);
  json.TimeField("time", order.created_ns);
  json.TimeField("updateTime", order.updated_ns);
  json.Field("isWorking", order.IsWorking());
  WriteWorkingTime(json, order);
  json.DecimalField("origQuoteOrderQty", order.quote_quantity, symbol.quote.scale);
  WritePrevention(json, order);
  WritePrevented(json, symbol, order);
  WriteExpiry(json, order);
  json.EndObject();
}

void WriteOrderList(JsonWriter& json, const StoredOrderList& list, const ReferenceData& reference,
                    const std::function<void()>& write_reports) {
  const SymbolInfo& symbol = SymbolOf(reference, list.symbol);
  json.BeginObject();
  json.Field("orderListId", list.list_id);
  json.Field("contingencyType", WordOf(list.contingency));
  json.Field("listStatusType", ListStatusType(list.is_done));
  json.Field("listOrderStatus", ListOrderStatus(list.is_done));
  json.Field("listClientOrderId", list.client_id);
  json.TimeField("transactionTime", list.created_ns);
  json.Field("symbol", symbol.name);
  json.Key("orders");
  json.BeginArray();
  for (std::size_t place = 0; place < list.order_client_ids.size(); ++place) {
    json.BeginObject();
    json.Field("symbol", symbol.name);
    json.Field("orderId", list.first_order_id.value() + place);
    json.Field("clientOrderId", list.order_client_ids[place]);
    json.EndObject();
  }
  json.EndArray();
  if (write_reports) {
    json.Key("orderReports");
    json.BeginArray();
    write_reports();
    json.EndArray();
  }
  json.EndObject();
}

void WriteMyTrade(JsonWriter& json, const StoredFill& fill, const ReferenceData& reference) {
  const SymbolInfo& symbol = SymbolOf(reference, fill.symbol);
  const AssetInfo* const fee_asset = reference.FindAsset(fill.fee_asset);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.Field("id", fill.trade_id.value());
  json.Field("orderId", fill.order_id.value());
  WriteListId(json, fill.list_id);
  json.DecimalField("price", fill.price, symbol.price_scale);
  json.DecimalField("qty", fill.quantity, symbol.quantity_scale);
  json.DecimalField("quoteQty", fill.quote, symbol.quote.scale);
  json.DecimalField("commission", fill.fee, fee_asset == nullptr ? 0 : fee_asset->scale);
  json.Field("commissionAsset",
             fee_asset == nullptr ? std::string_view() : std::string_view(fee_asset->name));
  json.TimeField("time", fill.time_ns);
  json.Field("isBuyer", fill.is_buyer);
  json.Field("isMaker", fill.is_maker);
  json.Field("isBestMatch", true);
  json.EndObject();
}

void WritePreventedMatches(JsonWriter& json, std::span<const StoredPrevention> preventions,
                           const SymbolInfo& symbol) {
  json.BeginArray();
  while (!preventions.empty()) {
    const StoredPrevention& first = preventions.front();
    const bool is_of_both = preventions.size() > 1 && preventions[1].match == first.match;
    const auto rows = preventions.first(is_of_both ? 2 : 1);
    preventions = preventions.subspan(rows.size());
    const StoredPrevention& last = rows.back();
    const StoredPrevention& taker = last.is_maker ? first : last;  // if it reports
    json.BeginObject();
    json.Field("symbol", symbol.name);
    json.Field("preventedMatchId", first.match);
    json.Field("takerOrderId", (taker.is_maker ? taker.counter_order_id : taker.order_id).value());
    json.Field("makerSymbol", symbol.name);
    json.Field("makerOrderId", (taker.is_maker ? taker.order_id : taker.counter_order_id).value());
    if (first.trade_group == 0) {
      json.Field("tradeGroupId", -1);
    } else {
      json.Field("tradeGroupId", first.trade_group);
    }
    // The taker's mode counts. Only one of them leaves the taker as it is.
    json.Field("selfTradePreventionMode",
               WordOf(taker.is_maker ? sbe::SelfTradePrevention::EXPIRE_MAKER : taker.mode));
    json.DecimalField("price", first.price, symbol.price_scale);
    for (const StoredPrevention& row : rows) {
      json.DecimalField(row.is_maker ? "makerPreventedQuantity" : "takerPreventedQuantity",
                        row.quantity, symbol.quantity_scale);
    }
    json.TimeField("transactTime", first.time_ns);
    json.EndObject();
  }
  json.EndArray();
}

void WriteAmendment(JsonWriter& json, const StoredAmendment& amendment, OrderId order_id,
                    const SymbolInfo& symbol) {
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.Field("orderId", order_id.value());
  json.Field("executionId", amendment.execution_id);
  json.Field("origClientOrderId", amendment.old_client_order_id);
  json.Field("newClientOrderId", amendment.new_client_order_id);
  json.DecimalField("origQty", amendment.old_quantity, symbol.quantity_scale);
  json.DecimalField("newQty", amendment.new_quantity, symbol.quantity_scale);
  json.TimeField("time", amendment.time_ns);
  json.EndObject();
}

}  // namespace lockstep
