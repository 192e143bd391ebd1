#include "gateway/binance/spot/order_json.h"

#include <algorithm>
#include <string>

#include "base/assert.h"
#include "base/int128.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/generated_order_id.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

const SymbolInfo& SymbolOf(const ReferenceData& reference, SymbolId id) {
  const SymbolInfo* const symbol = reference.FindSymbol(id);
  // A symbol's definition precedes its orders on the same ring, and is never removed.
  LOCKSTEP_ASSERT(symbol != nullptr);
  return *symbol;
}

// Binance shows a missing id as -1.
void WriteOptionalId(JsonWriter& json, std::string_view key, std::uint64_t id) {
  if (id == 0) {
    json.Field(key, -1);
  } else {
    json.Field(key, id);
  }
}

void WriteFee(JsonWriter& json, const StoredFill& fill, const ReferenceData& reference) {
  const AssetInfo* const asset = reference.FindAsset(fill.fee_asset);
  json.DecimalField("commission", fill.fee, asset == nullptr ? 0 : asset->scale);
  json.Field("commissionAsset", asset == nullptr ? std::string_view() : asset->name);
}

void WriteIds(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  json.Field("symbol", symbol.name);
  json.Field("orderId", order.order_id.value());
  WriteOptionalId(json, "orderListId", order.attributes.list_id);
}

void WriteAmounts(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  json.DecimalField("price", order.NamedPrice(), symbol.price_scale);
  json.DecimalField("origQty", order.quantity, symbol.quantity_scale);
  json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
}

void WriteKind(JsonWriter& json, const StoredOrder& order) {
  json.Field("status", ApiName(order.status));
  json.Field("timeInForce", ApiName(order.time_in_force, order.type));
  json.Field("type", ApiName(order.type));
  json.Field("side", ApiName(order.side));
}

void WriteTrailingStop(JsonWriter& json, const StoredOrder& order) {
  if (order.attributes.trailing_delta == 0) {
    return;
  }
  json.Field("trailingDelta", order.attributes.trailing_delta);
  if (order.attributes.trailing_ns != 0) {
    json.TimeField("trailingTime", order.attributes.trailing_ns);
  } else {
    json.Field("trailingTime", -1);
  }
}

struct PegKeys {
  std::string_view price_type;
  std::string_view offset_type;
  std::string_view offset_value;
  std::string_view pegged_price;
};
constexpr PegKeys kResponsePegKeys = {"pegPriceType", "pegOffsetType", "pegOffsetValue",
                                      "peggedPrice"};
constexpr PegKeys kEventPegKeys = {"gP", "gOT", "gOV", "gp"};

void WritePeg(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order,
              const PegKeys& keys = kResponsePegKeys) {
  if (order.attributes.peg == 0) {
    return;
  }
  const Peg peg = Peg::From(order.attributes.peg);
  json.Field(keys.price_type, ApiName(peg));
  if (peg.offset != 0) {
    json.Field(keys.offset_type, kPegOffsetType);
    json.Field(keys.offset_value, peg.offset);
  }
  if (order.IsWorking()) {
    json.DecimalField(keys.pegged_price, order.price, symbol.price_scale);
  }
}

void WriteStrategy(JsonWriter& json, const StoredOrder& order,
                   std::string_view id_key = "strategyId",
                   std::string_view type_key = "strategyType") {
  const StrategyLabels& labels = order.attributes.strategy;
  if (labels.id != 0) {
    json.Field(id_key, labels.id);
  }
  if (labels.type != 0) {
    json.Field(type_key, labels.type);
  }
}

void WriteOptionalFields(JsonWriter& json, const SymbolInfo& symbol, const StoredOrder& order) {
  if (order.attributes.stop_price != 0) {
    json.DecimalField("stopPrice", order.attributes.stop_price, symbol.price_scale);
  }
  if (order.attributes.display_quantity != 0) {
    json.DecimalField("icebergQty", order.attributes.display_quantity, symbol.quantity_scale);
  }
  WriteTrailingStop(json, order);
  WritePeg(json, symbol, order);
  WriteStrategy(json, order);
}

void WriteWorkingTime(JsonWriter& json, const StoredOrder& order) {
  if (order.IsWorking()) {
    json.TimeField("workingTime", order.WorkingNs());
  } else {
    json.Field("workingTime", -1);
  }
}

void WriteStpMode(JsonWriter& json, const StoredOrder& order) {
  json.Field("selfTradePreventionMode", ApiName(order.self_trade_prevention));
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
  // An order may have 10,000 fills, and whole runs of text cost less than single members.
  std::string text;
  std::string after_fee;
  const AssetInfo* asset = nullptr;
  json.ListField("fills", fills, [&](const StoredFill& fill) {
    if (asset == nullptr || asset->id != fill.fee_asset) {
      constexpr std::size_t kMaxFillBytes = 192;
      text.reserve(kMaxFillBytes);
      after_fee.reserve(kMaxFillBytes);
      asset = reference.FindAsset(fill.fee_asset);
      after_fee.assign(R"(","commissionAsset":)");
      JsonWriter::AppendQuoted(after_fee, asset == nullptr ? std::string_view() : asset->name);
      after_fee.append(R"(,"tradeId":)");
    }
    text.clear();
    AppendDecimal(text.append(R"({"price":")"), fill.price, symbol.price_scale);
    AppendDecimal(text.append(R"(","qty":")"), fill.quantity, symbol.quantity_scale);
    AppendDecimal(text.append(R"(","commission":")"), fill.fee,
                  asset == nullptr ? 0 : asset->scale);
    JsonWriter(text.append(after_fee)).Value(fill.trade_id.value());
    text.push_back('}');
    json.Raw(text);
  });
}

// ---- members of executionReport ----

using Exec = sbe::ExecType;

struct ClientIds {
  std::string current;   // "c": the id of the request that caused this report
  std::string original;  // "C": the id of the cancelled or amended order
};

ClientIds ClientIdsOf(sbe::ExecutionReport& report, const StoredOrder& order) {
  switch (report.execType()) {
    case Exec::CANCELED: {
      auto& reply = report.reply();
      const RequestId id{reply.requestIdHigh(), reply.requestIdLow()};
      if (!order.cancel_client_order_id.empty()) {
        return {order.cancel_client_order_id, order.client_order_id};
      }
      const std::uint64_t salt = order.end_reason == sbe::EndReason::CANCEL_REPLACE
                                     ? kCancelReplaceSalt
                                     : order.order_id.value();
      return {GenerateClientOrderId(id, salt), order.client_order_id};
    }
    case Exec::REPLACED:
      return {order.client_order_id, order.cancel_client_order_id.empty()
                                         ? order.client_order_id
                                         : order.cancel_client_order_id};
    default:
      return {order.client_order_id, ""};
  }
}

void WriteEventFee(JsonWriter& json, sbe::ExecutionReport& report, bool is_trade,
                   const ReferenceData& reference) {
  const AssetInfo* const asset =
      is_trade ? reference.FindAsset(AssetId(report.feeAsset())) : nullptr;
  if (asset == nullptr) {
    json.Field("n", "0");
    json.Key("N");
    json.Null();
    return;
  }
  json.DecimalField("n", report.fee(), asset->scale);
  json.Field("N", asset->name);
}

// Writes price × quantity in the quote asset, rounded down.
void WritePreventedQuote(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol) {
  Int128 product = Int128{report.lastPrice()} * report.lastQuantity();
  int scale = symbol.price_scale + symbol.quantity_scale;
  for (; scale > kTextDecimals; --scale) {
    product /= 10;
  }
  product = std::min(product, static_cast<Int128>(INT64_MAX));
  json.DecimalField("pY", static_cast<std::int64_t>(product), scale);
}

void WritePreventedMatch(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol) {
  json.DecimalField("A", report.preventedQuantity(), symbol.quantity_scale);
  json.DecimalField("B", report.lastQuantity(), symbol.quantity_scale);
  if (report.tradeId() != 0) {
    json.Field("v", report.tradeId());
  }
  if (report.tradeGroup() != 0) {
    json.Field("u", report.tradeGroup());
  }
  json.Field("U", report.counterOrderId());
  json.Field("Cs", symbol.name);
  json.DecimalField("pl", report.lastQuantity(), symbol.quantity_scale);
  json.DecimalField("pL", report.lastPrice(), symbol.price_scale);
  WritePreventedQuote(json, report, symbol);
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
    WriteOptionalFields(json, symbol, order);
    WriteWorkingTime(json, order);
    if (response_type == ResponseType::kFull) {
      WriteFills(json, symbol, fills, reference);
    }
    WriteStpMode(json, order);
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
  WriteOptionalId(json, "orderListId", order.attributes.list_id);
  json.Field("clientOrderId", cancel_id);
  json.TimeField("transactTime", order.updated_ns);
  WriteAmounts(json, symbol, order);
  json.DecimalField("origQuoteOrderQty", order.quote_quantity, symbol.quote.scale);
  json.DecimalField("cummulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
  WriteKind(json, order);
  WriteOptionalFields(json, symbol, order);
  WriteStpMode(json, order);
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
  json.BeginObject("amendedOrder");
  WriteIds(json, symbol, order);
  json.Field("origClientOrderId", old_client_order_id);
  json.Field("clientOrderId", order.client_order_id);
  // Binance uses different names for these members in this response.
  json.DecimalField("price", order.price, symbol.price_scale);
  json.DecimalField("qty", order.quantity, symbol.quantity_scale);
  json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("preventedQty", order.prevented_quantity, symbol.quantity_scale);
  json.DecimalField("quoteOrderQty", order.quote_quantity, symbol.quote.scale);
  json.DecimalField("cumulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
  WriteKind(json, order);
  WriteOptionalFields(json, symbol, order);
  WriteWorkingTime(json, order);
  WriteStpMode(json, order);
  json.EndObject();
  json.EndObject();
}

void WriteQueriedOrder(JsonWriter& json, const StoredOrder& order, const ReferenceData& reference) {
  const SymbolInfo& symbol = SymbolOf(reference, order.symbol);
  json.BeginObject();
  WriteIds(json, symbol, order);
  json.Field("clientOrderId", order.client_order_id);
  WriteAmounts(json, symbol, order);
  json.DecimalField("cummulativeQuoteQty", order.cumulative_quote, symbol.quote.scale);
  WriteKind(json, order);
  json.DecimalField("stopPrice", order.attributes.stop_price, symbol.price_scale);
  WriteTrailingStop(json, order);
  WritePeg(json, symbol, order);
  WriteStrategy(json, order);
  json.DecimalField("icebergQty", order.attributes.display_quantity, symbol.quantity_scale);
  json.TimeField("time", order.created_ns);
  json.TimeField("updateTime", order.updated_ns);
  json.Field("isWorking", order.IsWorking());
  WriteWorkingTime(json, order);
  json.DecimalField("origQuoteOrderQty", order.quote_quantity, symbol.quote.scale);
  WriteStpMode(json, order);
  WritePrevented(json, symbol, order);
  WriteExpiry(json, order);
  json.EndObject();
}

void WriteExecutionReport(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                          const ReferenceData& reference, std::int64_t now_ns) {
  const StoredOrder order = ToStoredOrder(report);
  const ClientIds ids = ClientIdsOf(report, order);
  const Exec::Value type = report.execType();
  const bool is_trade = type == Exec::TRADE;
  const bool on_book =
      order.is_open && order.time_in_force == sbe::TimeInForce::GTC && order.IsWorking();
  json.BeginObject();
  json.Field("e", "executionReport");
  json.TimeField("E", now_ns);
  json.Field("s", symbol.name);
  json.Field("c", ids.current);
  json.Field("S", ApiName(order.side));
  json.Field("o", ApiName(order.type));
  json.Field("f", ApiName(order.time_in_force, order.type));
  json.DecimalField("q", order.quantity, symbol.quantity_scale);
  json.DecimalField("p", order.NamedPrice(), symbol.price_scale);
  json.DecimalField("P", order.attributes.stop_price, symbol.price_scale);
  json.DecimalField("F", order.attributes.display_quantity, symbol.quantity_scale);
  WriteOptionalId(json, "g", order.attributes.list_id);
  json.Field("C", ids.original);
  json.Field("x", ApiName(type));
  json.Field("X", ApiName(order.status));
  json.Field("r", "NONE");
  json.Field("i", order.order_id.value());
  // Prevented quantities have separate fields.
  json.DecimalField("l", is_trade ? report.lastQuantity() : 0, symbol.quantity_scale);
  json.DecimalField("z", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("L", is_trade ? report.lastPrice() : 0, symbol.price_scale);
  WriteEventFee(json, report, is_trade, reference);
  json.TimeField("T", order.updated_ns);
  json.Field("t", is_trade ? static_cast<std::int64_t>(report.tradeId()) : std::int64_t{-1});
  json.Field("I", report.executionId());
  json.Field("w", on_book);
  json.Field("m", is_trade && report.liquidity() == sbe::Liquidity::MAKER);
  json.Field("M", false);
  json.TimeField("O", order.created_ns);
  json.DecimalField("Z", order.cumulative_quote, symbol.quote.scale);
  json.DecimalField("Y", is_trade ? report.lastQuote() : 0, symbol.quote.scale);
  json.DecimalField("Q", order.quote_quantity, symbol.quote.scale);
  if (on_book) {
    json.TimeField("W", order.WorkingNs());
  }
  json.Field("V", ApiName(order.self_trade_prevention));
  if (order.attributes.trailing_delta != 0) {
    json.Field("d", order.attributes.trailing_delta);
    if (order.attributes.trailing_ns != 0) {
      json.TimeField("D", order.attributes.trailing_ns);
    }
  }
  WritePeg(json, symbol, order, kEventPegKeys);
  WriteStrategy(json, order, "j", "J");
  if (type == Exec::TRADE_PREVENTION) {
    WritePreventedMatch(json, report, symbol);
  }
  const std::string_view expiry = ExpiryReason(order.status, order.end_reason, order.type);
  if (!expiry.empty()) {
    json.Field("eR", expiry);
  }
  json.EndObject();
}

void WriteOrderList(JsonWriter& json, const StoredOrderList& list, const ReferenceData& reference,
                    const std::function<void()>& write_reports) {
  const SymbolInfo& symbol = SymbolOf(reference, list.symbol);
  json.BeginObject();
  json.Field("orderListId", list.list_id);
  json.Field("contingencyType", ApiName(list.contingency));
  json.Field("listStatusType", ListStatusType(list.is_done));
  json.Field("listOrderStatus", ListOrderStatus(list.is_done));
  json.Field("listClientOrderId", list.client_id);
  json.TimeField("transactionTime", list.created_ns);
  json.Field("symbol", symbol.name);
  json.BeginArray("orders");
  for (std::size_t index = 0; index < list.order_client_ids.size(); ++index) {
    json.BeginObject();
    json.Field("symbol", symbol.name);
    json.Field("orderId", list.first_order_id.value() + index);
    json.Field("clientOrderId", list.order_client_ids[index]);
    json.EndObject();
  }
  json.EndArray();
  if (write_reports) {
    json.BeginArray("orderReports");
    write_reports();
    json.EndArray();
  }
  json.EndObject();
}

void WriteMyTrade(JsonWriter& json, const StoredFill& fill, const ReferenceData& reference) {
  const SymbolInfo& symbol = SymbolOf(reference, fill.symbol);
  json.BeginObject();
  json.Field("symbol", symbol.name);
  json.Field("id", fill.trade_id.value());
  json.Field("orderId", fill.order_id.value());
  WriteOptionalId(json, "orderListId", fill.list_id);
  json.DecimalField("price", fill.price, symbol.price_scale);
  json.DecimalField("qty", fill.quantity, symbol.quantity_scale);
  json.DecimalField("quoteQty", fill.quote, symbol.quote.scale);
  WriteFee(json, fill, reference);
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
    const bool has_both = preventions.size() > 1 && preventions[1].match == first.match;
    const auto rows = preventions.first(has_both ? 2 : 1);
    preventions = preventions.subspan(rows.size());
    const StoredPrevention& last = rows.back();
    const StoredPrevention& taker =
        last.is_maker ? first : last;  // or the maker, if only it reports
    json.BeginObject();
    json.Field("symbol", symbol.name);
    json.Field("preventedMatchId", first.match);
    json.Field("takerOrderId", (taker.is_maker ? taker.counter_order_id : taker.order_id).value());
    json.Field("makerSymbol", symbol.name);
    json.Field("makerOrderId", (taker.is_maker ? taker.order_id : taker.counter_order_id).value());
    WriteOptionalId(json, "tradeGroupId", first.trade_group);
    // The taker's mode applies. The taker has no report only with EXPIRE_MAKER.
    json.Field("selfTradePreventionMode",
               ApiName(taker.is_maker ? sbe::SelfTradePrevention::EXPIRE_MAKER : taker.mode));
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
