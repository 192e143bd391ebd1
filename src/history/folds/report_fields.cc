#include "history/folds/report_fields.h"

#include <algorithm>
#include <cstddef>

#include "history/api/closings.h"
#include "history/records/history_records.h"

namespace lockstep {

void ReadState(sbe::ExecutionReport& report, StoredOrder& order) {
  ReadState(report, AttributesOf(report, 2), order);
}

void ReadState(sbe::ExecutionReport& report, const OrderAttributes& attributes,
               StoredOrder& order) {
  order.side = report.side();
  order.type = report.orderType();
  order.time_in_force = report.timeInForce();
  order.self_trade_prevention = report.selfTradePrevention();
  order.status = report.orderStatus();
  order.is_open = IsOpenStatus(order.status);
  order.end_reason = report.endReason();
  order.price = report.price();
  order.quantity = report.quantity();
  order.quote_quantity = report.quoteQuantity();
  order.leaves_quantity = report.leavesQuantity();
  order.cumulative_quantity = report.cumulativeQuantity();
  order.cumulative_quote = report.cumulativeQuote();
  order.prevented_quantity = report.preventedQuantity();
  order.attributes = attributes.OfOrder();
  order.created_ns = report.createdNs();
  order.updated_ns = report.header().timestampNs();
}

StoredOrderList OrderListOf(sbe::OrderListReport& report) {
  auto& header = report.header();
  StoredOrderList list;
  list.account = AccountId(header.account());
  list.symbol = SymbolId(header.symbol());
  list.list_id = report.orderListId();
  list.contingency = report.contingencyType();
  list.is_done = report.listStatus() == sbe::OrderListStatus::ALL_DONE;
  list.first_order_id = OrderId(report.firstOrderId());
  list.created_ns = report.createdNs();
  list.updated_ns = header.timestampNs();
  // The codec reads data fields in the order of the schema.
  list.client_id = report.getListClientOrderIdAsString();
  list.order_client_ids = {report.getFirstClientOrderIdAsString(),
                           report.getSecondClientOrderIdAsString(),
                           report.getThirdClientOrderIdAsString()};
  list.order_client_ids.resize(std::min<std::size_t>(report.orderCount(), 3));
  return list;
}

std::optional<StoredAmendment> AmendmentOf(sbe::ExecutionReport& report, const StoredOrder& order,
                                           std::string_view old_client_order_id) {
  if (report.execType() != sbe::ExecType::REPLACED || report.endReason() != sbe::EndReason::AMEND ||
      report.lastQuantity() == 0) {
    return std::nullopt;
  }
  return StoredAmendment{.execution_id = report.executionId(),
                         .old_client_order_id = old_client_order_id.empty()
                                                    ? order.client_order_id
                                                    : std::string(old_client_order_id),
                         .new_client_order_id = order.client_order_id,
                         .old_quantity = order.quantity + report.lastQuantity(),
                         .new_quantity = order.quantity,
                         .time_ns = order.updated_ns};
}

std::optional<StoredPrevention> PreventionOf(sbe::ExecutionReport& report) {
  if (report.execType() != sbe::ExecType::TRADE_PREVENTION || report.tradeId() == 0) {
    return std::nullopt;
  }
  // A TRANSFER that transferred nothing acted as DECREMENT.
  const bool is_decrement =
      report.selfTradePrevention() == sbe::SelfTradePrevention::TRANSFER && report.lastQuote() == 0;
  return StoredPrevention{
      .match = report.tradeId(),
      .order_id = OrderId(report.orderId()),
      .counter_order_id = OrderId(report.counterOrderId()),
      .is_maker = report.liquidity() == sbe::Liquidity::MAKER,
      .mode = is_decrement ? sbe::SelfTradePrevention::DECREMENT : report.selfTradePrevention(),
      .price = report.lastPrice(),
      .quantity = report.lastQuantity(),
      .trade_group = report.tradeGroup(),
      .time_ns = report.header().timestampNs()};
}

StoredFill FillOf(sbe::ExecutionReport& report) { return FillOf(report, AttributesOf(report, 2)); }

StoredFill FillOf(sbe::ExecutionReport& report, const OrderAttributes& attributes) {
  auto& header = report.header();
  return {.account = AccountId(header.account()),
          .symbol = SymbolId(header.symbol()),
          .order_id = OrderId(report.orderId()),
          .trade_id = TradeId(report.tradeId()),
          .price = report.lastPrice(),
          .quantity = report.lastQuantity(),
          .quote = report.lastQuote(),
          .fee = report.fee(),
          .fee_asset = AssetId(report.feeAsset()),
          .is_buyer = report.side() == sbe::Side::BUY,
          .is_maker = report.liquidity() == sbe::Liquidity::MAKER,
          .time_ns = header.timestampNs(),
          .position = header.position(),
          .command_index = header.commandIndex(),
          .list_id = 0,
          .holding_side = static_cast<sbe::HoldingSide::Value>(attributes.holding_side),
          .profit = attributes.profit};
}

StoredClosing ClosingOf(sbe::HoldingUpdate& update) {
  auto& header = update.header();
  return {.symbol = SymbolId(header.symbol()),
          .holding_side = update.side(),
          .quantity = update.closedQuantity(),
          .notional = update.closedNotional(),
          .time_ns = header.timestampNs(),
          .profit = update.profit(),
          // The risk cycle runs once in an entry, and numbers its events as one command does.
          .id = ClosingIdOf(header.timestampNs(), header.position(), header.eventIndex()),
          .kind = update.change() == sbe::HoldingChange::TAKEOVER       ? ClosingKind::kTakeover
                  : update.change() == sbe::HoldingChange::DELEVERAGING ? ClosingKind::kDeleveraging
                                                                        : ClosingKind::kDelisting,
          .trade_id = update.tradeId()};
}

}  // namespace lockstep
