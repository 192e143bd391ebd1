#include "testing/history_recording/naive_history.h"

#include "history/api/change_position.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "testing/support/aggregate_trades.h"

namespace lockstep {

void NaiveHistory::Apply(std::span<const std::byte> event) {
  switch (ReadMessageHeader(event).template_id) {
    case sbe::BatchEnd::sbeTemplateId():
      position_ = Decode<sbe::BatchEnd>(event).position();
      return;
    case sbe::Trade::sbeTemplateId(): {
      auto trade = Decode<sbe::Trade>(event);
      trades_[SymbolId(trade.header().symbol())].push_back(
          {.trade_id = TradeId(trade.tradeId()),
           .aggregate_trade_id = trade.aggregateTradeId(),
           .price = trade.price(),
           .quantity = trade.quantity(),
           .time_ns = trade.header().timestampNs(),
           .taker_is_buyer = trade.takerSide() == sbe::Side::BUY});
      return;
    }
    case sbe::ExecutionReport::sbeTemplateId():
      break;
    default:
      return;
  }
  auto report = Decode<sbe::ExecutionReport>(event);
  if (report.execType() == sbe::ExecType::STATUS) {
    return;
  }
  StoredOrder order;
  order.account = AccountId(report.header().account());
  order.symbol = SymbolId(report.header().symbol());
  order.order_id = OrderId(report.orderId());
  order.side = report.side();
  order.type = report.orderType();
  order.time_in_force = report.timeInForce();
  order.self_trade_prevention = report.selfTradePrevention();
  order.status = report.orderStatus();
  order.is_open =
      order.status == sbe::OrderStatus::NEW || order.status == sbe::OrderStatus::PARTIALLY_FILLED;
  order.end_reason = order.is_open ? sbe::EndReason::NONE : report.endReason();
  order.price = report.price();
  order.quantity = report.quantity();
  order.quote_quantity = report.quoteQuantity();
  order.leaves_quantity = report.leavesQuantity();
  order.cumulative_quantity = report.cumulativeQuantity();
  order.cumulative_quote = report.cumulativeQuote();
  order.prevented_quantity = report.preventedQuantity();
  order.attributes = AttributesOf(event, 2).OfOrder();
  order.created_ns = report.createdNs();
  order.updated_ns = report.header().timestampNs();
  order.client_order_id = report.getClientOrderIdAsString();
  const std::string request_id = report.getRequestClientOrderIdAsString();
  if (report.execType() == sbe::ExecType::CANCELED) {
    order.cancel_client_order_id = request_id;
  }
  if (report.execType() == sbe::ExecType::TRADE) {
    fills_.push_back({.account = order.account,
                      .symbol = order.symbol,
                      .order_id = order.order_id,
                      .trade_id = TradeId(report.tradeId()),
                      .price = report.lastPrice(),
                      .quantity = report.lastQuantity(),
                      .quote = report.lastQuote(),
                      .fee = report.fee(),
                      .fee_asset = AssetId(report.feeAsset()),
                      .is_buyer = order.side == sbe::Side::BUY,
                      .is_maker = report.liquidity() == sbe::Liquidity::MAKER,
                      .time_ns = order.updated_ns,
                      .position = report.header().position(),
                      .command_index = report.header().commandIndex()});
  }
  const OrderKey key{order.account, order.symbol, order.order_id};
  if (report.execType() == sbe::ExecType::TRADE_PREVENTION) {
    const StoredPrevention prevention{.match = report.tradeId(),
                                      .order_id = order.order_id,
                                      .counter_order_id = OrderId(report.counterOrderId()),
                                      .is_maker = report.liquidity() == sbe::Liquidity::MAKER,
                                      .mode = order.self_trade_prevention,
                                      .price = report.lastPrice(),
                                      .quantity = report.lastQuantity(),
                                      .time_ns = order.updated_ns};
    preventions_[key].push_back(prevention);
    preventions_[{order.account, order.symbol, prevention.counter_order_id}].push_back(prevention);
  }
  // An order from a loaded snapshot has no earlier report.
  if (report.endReason() == sbe::EndReason::AMEND && orders_.contains(key)) {
    const StoredOrder& before = orders_.at(key);
    amendments_[key].push_back({.execution_id = report.executionId(),
                                .old_client_order_id = before.client_order_id.empty()
                                                           ? order.client_order_id
                                                           : before.client_order_id,
                                .new_client_order_id = order.client_order_id,
                                .old_quantity = before.quantity,
                                .new_quantity = order.quantity,
                                .time_ns = order.updated_ns});
  }
  orders_[key] = order;
  if (report.execType() == sbe::ExecType::REPLACED ||
      (report.execType() == sbe::ExecType::CANCELED &&
       report.endReason() != sbe::EndReason::CANCEL)) {
    order.cancel_client_order_id = request_id;
    changes_[{order.account, order.symbol, ChangePositionOf(report),
              report.header().commandIndex()}]
        .push_back({.order = order, .execution_id = report.executionId()});
  }
}

std::vector<StoredAggregateTrade> NaiveHistory::AggregateTrades(SymbolId symbol) const {
  std::vector<StoredAggregateTrade> all;
  const auto trades = trades_.find(symbol);
  if (trades == trades_.end()) {
    return all;
  }
  for (const StoredTrade& trade : trades->second) {
    testing_support::AddToAggregates(trade, all);
  }
  return all;
}

std::vector<Candle> NaiveHistory::Candles(SymbolId symbol, CandleInterval interval,
                                          std::int64_t now_ns) const {
  std::vector<Candle> candles;
  const auto trades = trades_.find(symbol);
  if (trades == trades_.end()) {
    return candles;
  }
  auto trade = trades->second.begin();
  for (std::int64_t open_ns = CandleOpenNs(interval, trade->time_ns); open_ns <= now_ns;
       open_ns = NextCandleOpenNs(interval, open_ns)) {
    Candle candle{.open_ns = open_ns};
    const std::int64_t next_ns = NextCandleOpenNs(interval, open_ns);
    for (; trade != trades->second.end() && trade->time_ns < next_ns; ++trade) {
      candle.Add(trade->price, trade->quantity, trade->taker_is_buyer, trade->trade_id.value());
    }
    if (candle.trade_count == 0) {
      candle.open = candle.high = candle.low = candle.close = candles.back().close;
    }
    candles.push_back(candle);
  }
  return candles;
}

}  // namespace lockstep
