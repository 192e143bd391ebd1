#include "gateway/binance/futures/futures_user_events.h"

#include <cstdlib>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "gateway/api/command_outcome.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/futures/algo_enum_names.h"
#include "gateway/binance/futures/futures_order_json.h"
#include "history/folds/report_fields.h"
#include "protocol/contracts.h"
#include "protocol/order_attributes.h"
#include "protocol/position_totals.h"

namespace lockstep {
namespace {

using PositionChangeKind = sbe::HoldingChange;

void BeginFuturesEvent(JsonWriter& json, std::string_view name, std::int64_t now_ns,
                       std::int64_t time_ns) {
  json.BeginObject();
  json.Field("e", name);
  json.TimeField("E", now_ns);
  json.TimeField("T", time_ns);
}

// Binance's numbers for why an order has ended by itself.
std::string_view ExpiryNumber(const StoredOrder& order) {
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
    default:
      return "0";
  }
}

std::string_view FuturesExecWord(sbe::ExecType::Value type, const StoredOrder& order) {
  if (type == sbe::ExecType::REPLACED ||
      (type == sbe::ExecType::TRADE_PREVENTION && order.is_open)) {
    return "AMENDMENT";
  }
  return type == sbe::ExecType::TRADE_PREVENTION ? "EXPIRED" : WordOf(type);
}

// Of an account's orders in a contract that may open a holding.
struct OpenNotional {
  std::int64_t buys = 0;
  std::int64_t sells = 0;
};

// Clients expect that the order of the event counts, also while it is coming in.
OpenNotional OpenNotionalOf(sbe::ExecutionReport& report, const StoredOrder& order,
                            const SymbolInfo& symbol) {
  const OrderAttributes terms = TermsOf(report, 2);
  OpenNotional open{.buys = terms.open_buys, .sells = terms.open_sells};
  const bool is_buy = order.side == sbe::Side::BUY;
  const bool is_coming_in =
      report.execType() == sbe::ExecType::NEW || report.liquidity() == sbe::Liquidity::TAKER ||
      (report.execType() == sbe::ExecType::REPLACED && report.endReason() != sbe::EndReason::AMEND);
  const bool may_open =
      !order.reduce_only &&
      order.holding_side != (is_buy ? sbe::HoldingSide::SHORT : sbe::HoldingSide::LONG);
  if (is_coming_in && may_open && report.timeInForce() == sbe::TimeInForce::GTC) {
    (is_buy ? open.buys : open.sells) +=
        report.leavesQuantity() * order.price *
        PowerOfTen(kContractScale - symbol.price_scale - symbol.quantity_scale);
  }
  return open;
}

// `fill`: all zeros if the event is no trade.
void WriteOrderMembers(JsonWriter& json, const StoredOrder& order, std::string_view type,
                       const StoredFill& fill, const OpenNotional& open, const SymbolInfo& symbol) {
  json.Key("o");
  json.BeginObject();
  json.Field("s", ShownName(symbol.name));
  json.Field("c", order.client_order_id);
  json.Field("S", WordOf(order.side));
  json.Field("o", order.is_forced ? "LIQUIDATION" : FuturesTypeWord(order));
  json.Field("f", FuturesTimeWord(order));
  json.DecimalField("q", order.quantity, symbol.quantity_scale);
  json.DecimalField("p", order.price, symbol.price_scale);
  json.DecimalField("ap", AveragePriceOf(order.cumulative_quote, order.cumulative_quantity, symbol),
                    kContractScale);
  json.Field("sp", "0");
  json.Field("x", type);
  json.Field("X", WordOf(order.status));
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
  json.Field("R", order.reduce_only);
  json.Field("wt", "CONTRACT_PRICE");
  json.Field("ot", FuturesTypeWord(order));
  json.Field("ps", WordOf(order.holding_side));
  json.Field("cp", false);
  json.DecimalField("rp", fill.profit, kContractScale);
  json.Field("pP", false);
  json.Field("si", 0);
  json.Field("ss", 0);
  json.Field("V", WordOf(order.self_trade_prevention));
  json.Field("pm", "NONE");
  json.Field("gtd", 0);
  json.Field("er", ExpiryNumber(order));
  json.EndObject();
}

void WriteAlgoMembers(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol) {
  const bool closes = order.quantity == kWholePosition;
  json.Key("o");
  json.BeginObject();
  json.Field("caid", order.client_order_id);
  json.Field("aid", AlgoIdOf(order));
  json.Field("at", "CONDITIONAL");
  json.Field("o", AlgoTypeWord(order.type));
  json.Field("s", ShownName(symbol.name));
  json.Field("S", WordOf(order.side));
  json.Field("ps", WordOf(order.holding_side));
  json.Field("f", FuturesTimeWord(order));
  json.DecimalField("q", closes ? 0 : order.quantity, symbol.quantity_scale);
  json.Field("X", AlgoStatusWord(order, nullptr));
  json.Field("ai", order.other_order_id.IsNone() ? std::string()
                                                 : std::to_string(order.other_order_id.value()));
  json.DecimalField("tp", order.stop_price, symbol.price_scale);
  json.DecimalField("p", NamesLimit(order.type) ? order.price : 0, symbol.price_scale);
  json.Field("V", WordOf(order.self_trade_prevention));
  json.Field("wt", order.on_mark ? "MARK_PRICE" : "CONTRACT_PRICE");
  json.Field("pm", "NONE");
  json.Field("cp", closes);
  json.Field("pP", false);
  json.Field("R", order.reduce_only);
  json.TimeField("tt", order.status == sbe::OrderStatus::EXPIRED ? order.updated_ns : 0);
  json.Field("gtd", 0);
  json.EndObject();
}

std::string_view AccountUpdateReason(const sbe::HoldingUpdate& update) {
  switch (update.change()) {
    case PositionChangeKind::FUNDING:
      return "FUNDING_FEE";
    case PositionChangeKind::LIQUIDATION_FEE:
      return "INSURANCE_CLEAR";
    case PositionChangeKind::MARGIN:
      return "MARGIN_TRANSFER";
    case PositionChangeKind::MARGIN_TYPE:
      return "MARGIN_TYPE_CHANGE";
    case PositionChangeKind::WALLET:
      return update.amount() > 0 ? "DEPOSIT" : "WITHDRAW";
    case PositionChangeKind::FUND:
      return "WITHDRAW";
    default:
      return "ORDER";
  }
}

// What came in or went out besides profits and fees of trades.
std::int64_t BalanceChange(const sbe::HoldingUpdate& update) {
  switch (update.change()) {
    case PositionChangeKind::WALLET:
    case PositionChangeKind::LIQUIDATION_FEE:
      return update.amount();
    case PositionChangeKind::FUND:
      return -update.amount();
    default:
      return update.funding();
  }
}

void WritePositionMembers(JsonWriter& json, sbe::HoldingUpdate& update, const SymbolInfo& symbol,
                          std::int64_t mark) {
  const std::int64_t average = AveragePriceOf(update.cost(), update.quantity(), symbol);
  const auto value = static_cast<std::int64_t>(Int128{update.quantity()} * mark /
                                               PowerOfTen(symbol.quantity_scale));
  json.BeginObject();
  json.Field("s", ShownName(symbol.name));
  json.DecimalField("pa", update.quantity(), symbol.quantity_scale);
  json.DecimalField("ep", average, kContractScale);
  json.DecimalField("bep", average, kContractScale);
  json.DecimalField("cr", TotalsOf(update).realised, kContractScale);
  json.DecimalField("up", mark == 0 ? 0 : value - update.cost(), kContractScale);
  json.Field("mt", update.isIsolated() != 0 ? "isolated" : "cross");
  json.DecimalField("iw", update.isolatedMargin(), kContractScale);
  json.Field("ps", WordOf(update.side()));
  json.EndObject();
}

}  // namespace

void WriteOrderUpdate(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                      std::int64_t now_ns) {
  const StoredOrder order = OrderOf(report);
  BeginFuturesEvent(json, order.HasTrigger() ? "ALGO_UPDATE" : "ORDER_TRADE_UPDATE", now_ns,
                    order.updated_ns);
  if (order.HasTrigger()) {
    WriteAlgoMembers(json, order, symbol);
  } else {
    WriteOrderMembers(json, order, FuturesExecWord(report.execType(), order),
                      report.execType() == sbe::ExecType::TRADE ? FillOf(report) : StoredFill(),
                      OpenNotionalOf(report, order, symbol), symbol);
  }
  json.EndObject();
}

void WriteClosing(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state) {
  StoredFill fill;
  fill.quantity = std::abs(update.closedQuantity());
  fill.quote = update.closedNotional();
  fill.profit = update.profit();
  StoredOrder order =
      OrderOf({.symbol = SymbolId(update.header().symbol()),
               .holding_side = update.side(),
               .quantity = update.closedQuantity(),
               .notional = update.closedNotional(),
               .time_ns = update.header().timestampNs()},
              update.change() == PositionChangeKind::DELEVERAGING ? kDeleveragingName
              : update.change() == PositionChangeKind::DELISTING  ? "settlement_autoclose-"
                                                                  : kTakeoverName);
  order.is_forced = update.change() == PositionChangeKind::TAKEOVER;
  BeginFuturesEvent(json, "ORDER_TRADE_UPDATE", state.clock.WallNs(), order.updated_ns);
  WriteOrderMembers(json, order, "CALCULATED", fill, {},
                    *state.reference.FindSymbol(SymbolId(update.header().symbol())));
  json.EndObject();
}

void WriteAccountUpdate(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state) {
  const SymbolInfo* const symbol = state.reference.FindSymbol(SymbolId(update.header().symbol()));
  const bool is_leverage = update.change() == PositionChangeKind::LEVERAGE && symbol != nullptr;
  BeginFuturesEvent(json, is_leverage ? "ACCOUNT_CONFIG_UPDATE" : "ACCOUNT_UPDATE",
                    state.clock.WallNs(), update.header().timestampNs());
  json.Key(is_leverage ? "ac" : "a");
  json.BeginObject();
  if (is_leverage) {
    json.Field("s", ShownName(symbol->name));
    json.Field("l", update.leverage());
  } else {
    const AssetInfo* const money = state.reference.FindContractMoney();
    json.Field("m", AccountUpdateReason(update));
    json.Key("B");
    json.BeginArray();
    json.BeginObject();
    json.Field("a", money == nullptr ? std::string_view() : money->name);
    json.DecimalField("wb", update.wallet() + update.allIsolated(), kContractScale);
    json.DecimalField("cw", update.wallet(), kContractScale);
    json.DecimalField("bc", BalanceChange(update), kContractScale);
    json.EndObject();
    json.EndArray();
    json.Key("P");
    json.BeginArray();
    if (symbol != nullptr && update.change() != PositionChangeKind::FUND) {
      WritePositionMembers(json, update, *symbol, state.MarkOf(symbol->id).mark);
    }
    json.EndArray();
  }
  json.EndObject();
  json.EndObject();
}

void WriteMarginCall(JsonWriter& json, sbe::MarginCall& call, const GatewayState& state) {
  const SymbolInfo& symbol = *state.reference.FindSymbol(SymbolId(call.header().symbol()));
  json.BeginObject();
  json.Field("e", "MARGIN_CALL");
  json.TimeField("E", state.clock.WallNs());
  json.DecimalField("cw", call.wallet(), kContractScale);
  json.Key("p");
  json.BeginArray();
  json.BeginObject();
  json.Field("s", ShownName(symbol.name));
  json.Field("ps", WordOf(call.side()));
  json.DecimalField("pa", call.quantity(), symbol.quantity_scale);
  json.Field("mt", call.isIsolated() != 0 ? "ISOLATED" : "CROSSED");
  json.DecimalField("iw", call.isolatedMargin(), kContractScale);
  json.DecimalField("mp", call.mark(), kContractScale);
  json.DecimalField("up", call.profit(), kContractScale);
  json.DecimalField("mm", call.maintenanceMargin(), kContractScale);
  json.EndObject();
  json.EndArray();
  json.EndObject();
}

void WriteListenKeyExpired(JsonWriter& json, std::string_view key, std::int64_t now_ns) {
  json.BeginObject();
  json.Field("e", "listenKeyExpired");
  json.TimeField("E", now_ns);
  json.Field("listenKey", key);
  json.EndObject();
}

}  // namespace lockstep
