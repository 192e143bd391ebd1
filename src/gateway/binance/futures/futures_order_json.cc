#include "gateway/binance/futures/futures_order_json.h"

#include <string>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/order_option_names.h"
#include "history/api/closings.h"
#include "history/folds/report_fields.h"
#include "protocol/contracts.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

// Binance futures express a post-only order as a LIMIT order with time in force GTX.
std::string_view FuturesTypeName(const StoredOrder& order) {
  return order.type == sbe::OrderType::LIMIT_MAKER ? "LIMIT" : ApiName(order.type);
}

// A conditional order without a limit of its own carries another price in the engine.
std::int64_t AlgoLimitOf(const StoredOrder& order) {
  return HasLimitPrice(order.type) && order.attributes.peg == 0 ? order.price : 0;
}

std::int64_t TriggerNsOf(const StoredOrder& order) {
  const bool has_triggered = order.status == sbe::OrderStatus::EXPIRED &&
                             order.end_reason != sbe::EndReason::GOOD_TILL_DATE;
  return has_triggered ? order.updated_ns : 0;
}

// Without an activation price, the order's price is the one at which it started to trail.
void WriteTrail(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol,
                std::string_view price_name, std::string_view rate_name) {
  if (AlgoTypeName(order) == kTrailingType) {
    json.DecimalField(price_name, order.price, symbol.price_scale);
    json.DecimalField(rate_name, order.attributes.trailing_delta, 2);
  }
}

// Returns Binance's code for the reason that an order expired.
std::string_view ExpiryCode(const StoredOrder& order) {
  switch (order.end_reason) {
    case sbe::EndReason::SELF_TRADE:
      return "1";
    case sbe::EndReason::IMMEDIATE_REMAINDER:
      return "2";
    case sbe::EndReason::HOLDING_REDUCED:
      return "4";
    case sbe::EndReason::LIQUIDATION:
    case sbe::EndReason::NO_EQUITY:
      return "5";
    case sbe::EndReason::DELISTED:
      return "7";
    case sbe::EndReason::NO_LIQUIDITY:
      return "9";
    case sbe::EndReason::FILL_LIMIT:
      return "100";  // Binance has no such reason
    default:
      return "0";
  }
}

std::string_view FuturesExecTypeName(sbe::ExecType::Value type, const StoredOrder& order) {
  if (type == sbe::ExecType::REPLACED ||
      (type == sbe::ExecType::TRADE_PREVENTION && order.is_open)) {
    return "AMENDMENT";
  }
  return type == sbe::ExecType::TRADE_PREVENTION ? "EXPIRED" : ApiName(type);
}

// The notional of an account's open orders in one contract that can increase a position.
struct OpenNotional {
  std::int64_t buys = 0;
  std::int64_t sells = 0;
};

// The engine's totals exclude an incoming order, but clients expect the event's own order in them.
OpenNotional OpenNotionalOf(sbe::ExecutionReport& report, const StoredOrder& order,
                            const SymbolInfo& symbol) {
  const OrderAttributes attributes = AttributesOf(report, 2);
  OpenNotional open{.buys = attributes.open_buys, .sells = attributes.open_sells};
  const bool is_buy = order.side == sbe::Side::BUY;
  const bool is_incoming =
      report.execType() == sbe::ExecType::NEW || report.liquidity() == sbe::Liquidity::TAKER ||
      (report.execType() == sbe::ExecType::REPLACED && report.endReason() != sbe::EndReason::AMEND);
  const bool may_open =
      order.attributes.reduce_only == 0 &&
      order.PositionSide() != (is_buy ? sbe::HoldingSide::SHORT : sbe::HoldingSide::LONG);
  if (is_incoming && may_open && report.timeInForce() == sbe::TimeInForce::GTC) {
    (is_buy ? open.buys : open.sells) +=
        report.leavesQuantity() * order.price *
        PowerOfTen(kContractScale - symbol.price_scale - symbol.quantity_scale);
  }
  return open;
}

// `fill` is all zeros if the event is not a trade.
void WriteOrderMembers(JsonWriter& json, const StoredOrder& order, std::string_view type,
                       const StoredFill& fill, const OpenNotional& open, const SymbolInfo& symbol) {
  json.BeginObject("o");
  json.Field("s", DisplayName(symbol.name));
  json.Field("c", order.client_order_id);
  json.Field("S", ApiName(order.side));
  json.Field("o", order.attributes.is_forced != 0 ? "LIQUIDATION" : FuturesTypeName(order));
  json.Field("f", FuturesTimeInForceName(order));
  json.DecimalField("q", order.quantity, symbol.quantity_scale);
  json.DecimalField("p", order.price, symbol.price_scale);
  json.DecimalField("ap", AveragePriceOf(order.cumulative_quote, order.cumulative_quantity, symbol),
                    kContractScale);
  json.Field("sp", "0");
  json.Field("x", type);
  json.Field("X", ApiName(order.status));
  json.Field("i", order.order_id.value());
  json.DecimalField("l", fill.quantity, symbol.quantity_scale);
  json.DecimalField("z", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("L", AveragePriceOf(fill.quote, fill.quantity, symbol), kContractScale);
  json.Field("N", symbol.quote.name);
  json.DecimalField("n", fill.fee, kContractScale);
  json.TimeField("T", order.updated_ns);
  json.Field("t", fill.trade_id.value());
  json.DecimalField("b", open.buys, kContractScale);
  json.DecimalField("a", open.sells, kContractScale);
  json.Field("m", fill.is_maker);
  json.Field("R", order.attributes.reduce_only != 0);
  json.Field("wt", "CONTRACT_PRICE");
  json.Field("ot", FuturesTypeName(order));
  json.Field("ps", ApiName(order.PositionSide()));
  json.Field("cp", false);
  json.DecimalField("rp", fill.profit, kContractScale);
  json.Field("pP", false);
  json.Field("si", 0);
  json.Field("ss", 0);
  json.Field("V", ApiName(order.self_trade_prevention));
  json.Field("pm", PriceMatchName(order));
  json.Field("gtd", GoodTillDateOf(order));
  json.Field("er", ExpiryCode(order));
  json.EndObject();
}

void WriteAlgoMembers(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol) {
  const bool closes = order.quantity == kWholePosition;
  json.BeginObject("o");
  json.Field("caid", order.client_order_id);
  json.Field("aid", AlgoIdOf(order));
  json.Field("at", "CONDITIONAL");
  json.Field("o", AlgoTypeName(order));
  json.Field("s", DisplayName(symbol.name));
  json.Field("S", ApiName(order.side));
  json.Field("ps", ApiName(order.PositionSide()));
  json.Field("f", FuturesTimeInForceName(order));
  json.DecimalField("q", closes ? 0 : order.quantity, symbol.quantity_scale);
  json.Field("X", AlgoStatusName(order, nullptr));
  json.Field("ai", order.attributes.other_order_id == 0
                       ? std::string()
                       : std::to_string(order.attributes.other_order_id));
  json.DecimalField("tp", order.attributes.stop_price, symbol.price_scale);
  json.DecimalField("p", AlgoLimitOf(order), symbol.price_scale);
  json.Field("V", ApiName(order.self_trade_prevention));
  json.Field("wt", order.attributes.on_mark != 0 ? "MARK_PRICE" : "CONTRACT_PRICE");
  json.Field("pm", PriceMatchName(order));
  json.Field("cp", closes);
  json.Field("pP", order.attributes.price_protect != 0);
  WriteTrail(json, order, symbol, "AP", "cr");
  json.Field("R", order.attributes.reduce_only != 0);
  json.TimeField("tt", TriggerNsOf(order));
  json.Field("gtd", GoodTillDateOf(order));
  json.EndObject();
}

}  // namespace

std::int64_t AveragePriceOf(std::int64_t notional, std::int64_t lots, const SymbolInfo& symbol) {
  return lots == 0 ? 0
                   : static_cast<std::int64_t>(Int128{notional} *
                                               PowerOfTen(symbol.quantity_scale) / lots);
}

void WriteAlgoOrder(JsonWriter& json, const StoredOrder& order, const StoredOrder* placed,
                    const SymbolInfo& symbol) {
  const bool closes = order.quantity == kWholePosition;
  json.BeginObject();
  json.Field("algoId", AlgoIdOf(order));
  json.Field("clientAlgoId", order.client_order_id);
  json.Field("algoType", "CONDITIONAL");
  json.Field("orderType", AlgoTypeName(order));
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("side", ApiName(order.side));
  json.Field("positionSide", ApiName(order.PositionSide()));
  json.Field("timeInForce", FuturesTimeInForceName(order));
  json.DecimalField("quantity", closes ? 0 : order.quantity, symbol.quantity_scale);
  json.Field("algoStatus", AlgoStatusName(order, placed));
  json.Field("actualOrderId", order.attributes.other_order_id == 0
                                  ? std::string()
                                  : std::to_string(order.attributes.other_order_id));
  json.DecimalField("actualPrice",
                    placed == nullptr ? 0
                                      : AveragePriceOf(placed->cumulative_quote,
                                                       placed->cumulative_quantity, symbol),
                    kContractScale);
  json.DecimalField("triggerPrice", order.attributes.stop_price, symbol.price_scale);
  json.DecimalField("price", AlgoLimitOf(order), symbol.price_scale);
  json.Field("selfTradePreventionMode", ApiName(order.self_trade_prevention));
  json.Field("workingType", order.attributes.on_mark != 0 ? "MARK_PRICE" : "CONTRACT_PRICE");
  json.Field("priceMatch", PriceMatchName(order));
  json.Field("closePosition", closes);
  json.Field("priceProtect", order.attributes.price_protect != 0);
  WriteTrail(json, order, symbol, "activatePrice", "callbackRate");
  json.Field("reduceOnly", order.attributes.reduce_only != 0);
  json.TimeField("createTime", order.created_ns);
  json.TimeField("updateTime", order.updated_ns);
  json.TimeField("triggerTime", TriggerNsOf(order));
  json.Field("goodTillDate", GoodTillDateOf(order));
  json.EndObject();
}

void WriteFuturesOrder(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol,
                       bool with_time, std::optional<std::int64_t> modify_id) {
  const std::string_view type = FuturesTypeName(order);
  json.BeginObject();
  json.Field("orderId", order.order_id.value());
  json.Field("symbol", DisplayName(symbol.name));
  json.Field("status", ApiName(order.status));
  json.Field("clientOrderId", order.client_order_id);
  json.DecimalField("price", order.price, symbol.price_scale);
  json.DecimalField("avgPrice",
                    AveragePriceOf(order.cumulative_quote, order.cumulative_quantity, symbol),
                    kContractScale);
  json.DecimalField("origQty", order.quantity, symbol.quantity_scale);
  json.DecimalField("executedQty", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("cumQty", order.cumulative_quantity, symbol.quantity_scale);
  json.DecimalField("cumQuote", order.cumulative_quote, symbol.quote.scale);
  json.Field("timeInForce", FuturesTimeInForceName(order));
  json.Field("type", type);
  json.Field("reduceOnly", order.attributes.reduce_only != 0);
  json.Field("closePosition", false);
  json.Field("side", ApiName(order.side));
  json.Field("positionSide", ApiName(order.PositionSide()));
  json.Field("stopPrice", "0");
  json.Field("workingType", "CONTRACT_PRICE");
  json.Field("priceProtect", false);
  json.Field("origType", type);
  json.Field("priceMatch", PriceMatchName(order));
  json.Field("selfTradePreventionMode", ApiName(order.self_trade_prevention));
  json.Field("goodTillDate", GoodTillDateOf(order));
  if (modify_id) {
    json.Field("modifyId", *modify_id);
  }
  if (with_time) {
    json.TimeField("time", order.created_ns);
  }
  json.TimeField("updateTime", order.updated_ns);
  json.EndObject();
}

// ---- stream events ----

void BeginFuturesEvent(JsonWriter& json, std::string_view name, std::int64_t now_ns,
                       std::int64_t time_ns) {
  json.BeginObject();
  json.Field("e", name);
  json.TimeField("E", now_ns);
  json.TimeField("T", time_ns);
}

void WriteOrderUpdate(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                      std::int64_t now_ns) {
  const StoredOrder order = ToStoredOrder(report);
  BeginFuturesEvent(json, order.HasTrigger() ? "ALGO_UPDATE" : "ORDER_TRADE_UPDATE", now_ns,
                    order.updated_ns);
  if (order.HasTrigger()) {
    WriteAlgoMembers(json, order, symbol);
  } else {
    WriteOrderMembers(json, order, FuturesExecTypeName(report.execType(), order),
                      report.execType() == sbe::ExecType::TRADE ? FillOf(report) : StoredFill(),
                      OpenNotionalOf(report, order, symbol), symbol);
  }
  json.EndObject();
}

void WriteClosingOrder(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state) {
  StoredOrder order = OrderOfClosing(AccountId(update.header().account()), ClosingOf(update));
  order.status = sbe::OrderStatus::NEW;
  order.cumulative_quantity = 0;
  order.cumulative_quote = 0;
  BeginFuturesEvent(json, "ORDER_TRADE_UPDATE", state.clock.WallNs(), order.created_ns);
  WriteOrderMembers(json, order, "CALCULATED", StoredFill(), {},
                    *state.reference.FindSymbol(order.symbol));
  json.EndObject();
}

void WriteClosing(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state) {
  const AccountId account(update.header().account());
  const StoredClosing closing = ClosingOf(update);
  BeginFuturesEvent(json, "ORDER_TRADE_UPDATE", state.clock.WallNs(), closing.time_ns);
  WriteOrderMembers(json, OrderOfClosing(account, closing), "TRADE",
                    FillOfClosing(account, closing), {},
                    *state.reference.FindSymbol(closing.symbol));
  json.EndObject();
}

}  // namespace lockstep
