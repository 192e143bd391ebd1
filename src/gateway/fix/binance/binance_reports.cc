#include "gateway/fix/binance/binance_reports.h"

#include <array>
#include <cstdint>
#include <string>

#include "base/strong_id.h"
#include "gateway/binance/common/enum_names.h"
#include "gateway/binance/common/generated_order_id.h"
#include "gateway/fix/binance/binance_values.h"
#include "gateway/fix/codec/tags.h"
#include "history/api/history.h"
#include "history/folds/report_fields.h"
#include "protocol/order_attributes.h"

namespace lockstep::fix::binance {
namespace {

constexpr auto kExecTypes = std::to_array<NamedValue>({{'0', "NEW"},
                                                       {'F', "TRADE"},
                                                       {'4', "CANCELED"},
                                                       {'5', "REPLACED"},
                                                       {'C', "EXPIRED"},
                                                       {'C', "TRADE_PREVENTION"}});
constexpr auto kStatuses = std::to_array<NamedValue>({{'0', "NEW"},
                                                      {'1', "PARTIALLY_FILLED"},
                                                      {'2', "FILLED"},
                                                      {'4', "CANCELED"},
                                                      {'C', "EXPIRED"},
                                                      {'C', "EXPIRED_IN_MATCH"},
                                                      {'A', "PENDING_NEW"},
                                                      {'8', "REJECTED"}});
constexpr auto kExpiryReasons =
    std::to_array<NamedValue>({{'1', "REJECTED"},
                               {'3', "OCO_TRIGGER"},
                               {'4', "OTO_PHASE_ONE_EXPIRED"},
                               {'5', "UNFILLED_IOC_QUANTITY_EXPIRED"},
                               {'6', "UNFILLED_FOK_ORDER_EXPIRED"},
                               {'7', "INSUFFICIENT_LIQUIDITY"},
                               {'8', "EXECUTION_RULE_PRICE_RANGE_EXCEEDED"}});

constexpr char kMakerOnly = '6';      // ExecInst
constexpr char kPriceMovement = '4';  // TriggerType
constexpr char kActivate = '1';       // TriggerAction
constexpr char kLastTrade = '2';      // TriggerPriceType
constexpr int kFixedPeg = 1;          // PegMoveType
constexpr char kPriceTier = '3';      // PegOffsetType
constexpr int kExchangeFees = 4;      // MiscFeeType
constexpr int kListStarted = 4;       // ListStatusType
constexpr int kListDone = 5;
constexpr int kOrdersExecuting = 3;  // ListOrderStatus
constexpr int kOrdersDone = 6;

void PutIfSet(MessageWriter& writer, TagText field, std::int64_t units, int scale) {
  if (units != 0) {
    writer.Decimal(field, units, scale);
  }
}

void PutIfSet(MessageWriter& writer, TagText field, auto number) {
  if (number != 0) {
    writer.Int(field, number);
  }
}

char OrdTypeOf(const StoredOrder& order) {
  if (order.attributes.peg != 0) {
    return kPeggedOrder;
  }
  switch (order.type) {
    case sbe::OrderType::MARKET:
      return kMarketOrder;
    case sbe::OrderType::STOP_LOSS:
    case sbe::OrderType::TAKE_PROFIT:
      return kStopOrder;
    case sbe::OrderType::STOP_LOSS_LIMIT:
    case sbe::OrderType::TAKE_PROFIT_LIMIT:
      return kStopLimitOrder;
    default:
      return kLimitOrder;
  }
}

std::string GeneratedCancelId(sbe::ExecutionReport& report) {
  const RequestId id{.high = report.reply().requestIdHigh(), .low = report.reply().requestIdLow()};
  const bool is_replaced = report.endReason() == sbe::EndReason::CANCEL_REPLACE;
  return GenerateClientOrderId(id, is_replaced ? kCancelReplaceSalt : report.orderId());
}

void PutClientIds(MessageWriter& writer, sbe::ExecutionReport& report, std::string_view cancel_id) {
  const std::string_view of_order = report.getClientOrderIdAsStringView();
  const std::string_view other = report.getRequestClientOrderIdAsStringView();
  if (report.execType() != sbe::ExecType::CANCELED) {
    writer.Text(tag::kClOrdId, of_order);
    if (report.execType() == sbe::ExecType::REPLACED) {
      writer.Text(tag::kOrigClOrdId, other.empty() ? of_order : other);
    }
    return;
  }
  if (other.empty() && cancel_id.empty()) {
    writer.Text(tag::kClOrdId, GeneratedCancelId(report));
  } else {
    writer.Text(tag::kClOrdId, other.empty() ? cancel_id : other);
  }
  writer.Text(tag::kOrigClOrdId, of_order);
}

void PutTrigger(MessageWriter& writer, const StoredOrder& order, const SymbolInfo& symbol) {
  const OrderAttributes& attributes = order.attributes;
  const bool stops_loss =
      order.type == sbe::OrderType::STOP_LOSS || order.type == sbe::OrderType::STOP_LOSS_LIMIT;
  writer.Char(tag::kTriggerType, kPriceMovement)
      .Char(tag::kTriggerAction, kActivate)
      .Char(tag::kTriggerPriceType, kLastTrade);
  PutIfSet(writer, tag::kTriggerPrice, attributes.stop_price, symbol.price_scale);
  if (stops_loss || attributes.stop_price != 0) {
    writer.Char(tag::kTriggerPriceDirection,
                stops_loss == (order.side == sbe::Side::BUY) ? kPriceRises : kPriceFalls);
  }
  PutIfSet(writer, tag::kTriggerTrailingDeltaBips, attributes.trailing_delta);
  if (attributes.trailing_ns != 0) {
    writer.Time(tag::kTrailingTime, attributes.trailing_ns);
  }
}

void PutPeg(MessageWriter& writer, const StoredOrder& order, const SymbolInfo& symbol) {
  const Peg peg = Peg::From(order.attributes.peg);
  writer.Char(tag::kPegPriceType, ValueIn(kPegTypes, ApiName(peg)))
      .Int(tag::kPegMoveType, kFixedPeg);
  if (peg.offset != 0) {
    writer.Int(tag::kPegOffsetValue, peg.offset).Char(tag::kPegOffsetType, kPriceTier);
  }
  if (order.IsWorking()) {
    writer.Decimal(tag::kPeggedPrice, order.price, symbol.price_scale);
  }
}

// Writes the fields that a NewOrderSingle sets.
void PutOrder(MessageWriter& writer, const StoredOrder& order, const SymbolInfo& symbol) {
  const char type = OrdTypeOf(order);
  writer.Text(tag::kSymbol, symbol.name)
      .Char(tag::kSide, ValueIn(kSides, ApiName(order.side)))
      .Char(tag::kOrdType, type)
      .Char(tag::kSelfTradePreventionMode,
            ValueIn(kPreventionModes, ApiName(order.self_trade_prevention)));
  if (order.type == sbe::OrderType::LIMIT_MAKER) {
    writer.Char(tag::kExecInst, kMakerOnly);
  }
  if (type != kMarketOrder && type != kStopOrder) {
    writer.Char(tag::kTimeInForce,
                ValueIn(kTimesInForce, ApiName(order.time_in_force, order.type)));
  }
  PutIfSet(writer, tag::kOrderQty, order.quantity, symbol.quantity_scale);
  PutIfSet(writer, tag::kPrice, order.NamedPrice(), symbol.price_scale);
  PutIfSet(writer, tag::kCashOrderQty, order.quote_quantity, symbol.quote.scale);
  PutIfSet(writer, tag::kMaxFloor, order.attributes.display_quantity, symbol.quantity_scale);
  PutIfSet(writer, tag::kTargetStrategy, order.attributes.strategy.type);
  PutIfSet(writer, tag::kStrategyId, order.attributes.strategy.id);
  if (order.HasTrigger()) {
    PutTrigger(writer, order, symbol);
  }
  if (order.attributes.peg != 0) {
    PutPeg(writer, order, symbol);
  }
}

void PutState(MessageWriter& writer, const StoredOrder& order, const SymbolInfo& symbol) {
  writer.Char(tag::kOrdStatus, ValueIn(kStatuses, ApiName(order.status)))
      .Decimal(tag::kCumQty, order.cumulative_quantity, symbol.quantity_scale)
      .Decimal(tag::kLeavesQty, order.leaves_quantity, symbol.quantity_scale)
      .Decimal(tag::kCumQuoteQty, order.cumulative_quote, symbol.quote.scale)
      .Time(tag::kTransactTime, order.updated_ns)
      .Time(tag::kOrderCreationTime, order.created_ns)
      .Char(tag::kExpiryReason,
            ValueIn(kExpiryReasons, ExpiryReason(order.status, order.end_reason, order.type)))
      .Flag(tag::kWorkingIndicator, order.IsWorking());
  if (order.IsWorking()) {
    writer.Time(tag::kWorkingTime, order.WorkingNs());
  }
  if (order.end_reason == sbe::EndReason::FILL_LIMIT) {
    writer.Text(tag::kText, "FILL_LIMIT");  // Binance's dictionary has no ExpiryReason for it
  }
  PutIfSet(writer, tag::kListId, order.attributes.list_id);
  PutIfSet(writer, tag::kPreventedQty, order.prevented_quantity, symbol.quantity_scale);
}

void PutTrade(MessageWriter& writer, sbe::ExecutionReport& report, const SymbolInfo& symbol,
              const ReferenceData& reference) {
  writer.Decimal(tag::kLastPx, report.lastPrice(), symbol.price_scale)
      .Int(tag::kTradeId, report.tradeId())
      .Flag(tag::kAggressorIndicator, report.liquidity() != sbe::Liquidity::MAKER);
  if (const AssetInfo* const asset = reference.FindAsset(AssetId(report.feeAsset()))) {
    writer.Int(tag::kNoMiscFees, 1)
        .Decimal(tag::kMiscFeeAmt, report.fee(), asset->scale)
        .Text(tag::kMiscFeeCurr, asset->name)
        .Int(tag::kMiscFeeType, kExchangeFees);
  }
}

void PutPreventedMatch(MessageWriter& writer, sbe::ExecutionReport& report,
                       const SymbolInfo& symbol) {
  PutIfSet(writer, tag::kPreventedMatchId, report.tradeId());
  PutIfSet(writer, tag::kTradeGroupId, report.tradeGroup());
  writer.Decimal(tag::kPreventedExecutionPrice, report.lastPrice(), symbol.price_scale)
      .Decimal(tag::kPreventedExecutionQty, report.lastQuantity(), symbol.quantity_scale)
      .Text(tag::kCounterSymbol, symbol.name)
      .Int(tag::kCounterOrderId, report.counterOrderId())
      .Decimal(tag::kLastPreventedQty, report.lastQuantity(), symbol.quantity_scale);
}

}  // namespace

void WriteOrderReport(MessageWriter& writer, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                      const ReferenceData& reference, std::string_view cancel_id) {
  StoredOrder order;
  ReadState(report, order);
  const sbe::ExecType::Value type = report.execType();
  const bool is_trade = type == sbe::ExecType::TRADE;
  writer.Begin(MsgType::kExecutionReport)
      .Int(tag::kExecId, report.executionId())
      .Int(tag::kOrderId, report.orderId())
      .Char(tag::kExecType, ValueIn(kExecTypes, ApiName(type)));
  PutClientIds(writer, report, cancel_id);
  PutOrder(writer, order, symbol);
  PutState(writer, order, symbol);
  writer.Decimal(tag::kLastQty, is_trade ? report.lastQuantity() : 0, symbol.quantity_scale);
  if (is_trade) {
    PutTrade(writer, report, symbol, reference);
  } else if (type == sbe::ExecType::TRADE_PREVENTION) {
    PutPreventedMatch(writer, report, symbol);
  }
}

void WriteListReport(MessageWriter& writer, sbe::OrderListReport& report,
                     const SymbolInfo& symbol) {
  const StoredOrderList list = OrderListOf(report);
  writer.Begin(MsgType::kListStatus)
      .Text(tag::kSymbol, symbol.name)
      .Int(tag::kListId, list.list_id)
      .Text(tag::kClListId, list.client_id)
      .Text(tag::kOrigClListId, list.client_id)
      .Int(tag::kContingencyType,
           list.contingency == sbe::ContingencyType::OCO ? kOneCancelsOther : kOneTriggersOther)
      .Int(tag::kListStatusType, list.is_done ? kListDone : kListStarted)
      .Int(tag::kListOrderStatus, list.is_done ? kOrdersDone : kOrdersExecuting)
      .Time(tag::kTransactTime, list.updated_ns)
      .Int(tag::kNoOrders, list.order_client_ids.size());
  std::uint64_t order_id = list.first_order_id.value();
  for (const std::string& client_id : list.order_client_ids) {
    // An entry must start with a ClOrdID, and an order from the binary protocol may have none.
    writer.Text(tag::kClOrdId, client_id.empty() ? "NONE" : client_id)
        .Text(tag::kSymbol, symbol.name)
        .Int(tag::kOrderId, order_id++);
  }
}

}  // namespace lockstep::fix::binance
