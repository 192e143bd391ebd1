#include "testing/binance_api/memory_history.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "gateway/api/command_outcome.h"
#include "history/api/books.h"
#include "history/api/change_position.h"
#include "history/api/history.h"
#include "history/folds/report_fields.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/candle.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "testing/support/aggregate_trades.h"

namespace lockstep {
namespace {

// Returns the newest `limit` rows, or, with a lower bound, the first ones from there.
template <class Row, class IdOf, class TimeOf>
std::vector<Row> Cut(std::vector<Row> rows, const HistoryRange& range, IdOf id_of, TimeOf time_of) {
  std::erase_if(rows, [&](const Row& row) {
    return (range.from_id && id_of(row) < *range.from_id) ||
           (range.start_ns && time_of(row) < *range.start_ns) ||
           (range.end_ns && time_of(row) > *range.end_ns);
  });
  if (rows.size() > range.limit) {
    const auto excess = static_cast<std::ptrdiff_t>(rows.size() - range.limit);
    if (range.from_id || range.start_ns) {
      rows.erase(rows.end() - excess, rows.end());
    } else {
      rows.erase(rows.begin(), rows.begin() + excess);
    }
  }
  return rows;
}

}  // namespace

bool MemoryHistory::Poll() {
  return reader_.Poll([this](std::span<const std::byte> message) { OnEvent(message); }, SIZE_MAX) !=
         0;
}

void MemoryHistory::Ask(std::int64_t, std::function<void(const HistoryView&)> lookup) {
  Poll();
  lookup(*this);
}

std::vector<Payment> MemoryHistory::Payments(const PaymentQuery& query) const {
  std::vector<Payment> found;
  std::size_t matched = 0;
  for (const auto& [key, payment] : payments_) {
    if (payment.owner == query.account.value() && payment.kind == query.kind &&
        payment.created_ns >= query.start_ns && payment.created_ns <= query.end_ns &&
        (!query.matches || query.matches(payment)) && ++matched > query.skip &&
        found.size() < query.limit) {
      found.push_back(payment);
    }
  }
  return found;
}

void MemoryHistory::OnEvent(std::span<const std::byte> message) {
  reference_.Apply(message);
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  if (template_id == sbe::ExecutionReport::sbeTemplateId()) {
    auto report = Decode<sbe::ExecutionReport>(message);
    if (report.execType() == sbe::ExecType::STATUS) {
      return;
    }
    StoredOrder order = ToStoredOrder(report);
    if (report.execType() == sbe::ExecType::TRADE) {
      fills_.push_back(FillOf(report));
    }
    if (IsKeptChange(report.execType(), report.endReason())) {
      changes_[{ChangePositionOf(report), report.header().commandIndex()}].push_back(
          {.order = order, .execution_id = report.executionId()});
    }
    const OrderKey key{order.account.value(), order.symbol.value(), order.order_id.value()};
    if (const auto prevention = PreventionOf(report)) {
      preventions_.emplace_back(key, *prevention);
    }
    const auto before = orders_.find(key);
    const std::string old_id = before == orders_.end() ? "" : before->second.client_order_id;
    if (const auto amendment = AmendmentOf(report, order, old_id)) {
      amendments_[key].push_back(*amendment);
    }
    orders_[key] = std::move(order);
  } else if (template_id == sbe::PaymentReport::sbeTemplateId()) {
    if (const Payment payment = DecodePayment(message); payment.is_repeat == 0) {
      Payment& row = payments_[{payment.kind, payment.id}];
      const std::int64_t created_ns = std::max(row.created_ns, payment.created_ns);
      row = payment;
      row.created_ns = created_ns;  // a reversal does not know it
    }
  } else if (template_id == sbe::Trade::sbeTemplateId()) {
    auto trade = Decode<sbe::Trade>(message);
    trades_.push_back({SymbolId(trade.header().symbol()),
                       {.trade_id = TradeId(trade.tradeId()),
                        .aggregate_trade_id = trade.aggregateTradeId(),
                        .price = trade.price(),
                        .quantity = trade.quantity(),
                        .time_ns = trade.header().timestampNs(),
                        .taker_is_buyer = trade.takerSide() == sbe::Side::BUY}});
  } else if (template_id == sbe::OrderListReport::sbeTemplateId()) {
    auto report = Decode<sbe::OrderListReport>(message);
    const StoredOrderList list = OrderListOf(report);
    lists_[list.list_id] = list;
  } else if (template_id == sbe::TransferReport::sbeTemplateId()) {
    auto report = Decode<sbe::TransferReport>(message);
    if (report.sentTimeNs() != 0) {  // otherwise the transfer is incoming
      transfers_[{report.header().account(), report.getClusterAsString(), report.number()}] = {
          .number = report.number(),
          .asset = AssetId(report.asset()),
          .amount = report.amount(),
          .time_ns = report.sentTimeNs(),
          .state = report.state()};
    }
  }
}

std::optional<StoredOrder> MemoryHistory::Order(AccountId account, SymbolId symbol,
                                                OrderId order_id) const {
  const auto found = orders_.find({account.value(), symbol.value(), order_id.value()});
  return found == orders_.end() ? std::nullopt : std::optional(found->second);
}

std::optional<StoredOrder> MemoryHistory::OrderByClientId(AccountId account, SymbolId symbol,
                                                          std::string_view client_order_id) const {
  std::optional<StoredOrder> newest;
  for (const auto& [key, order] : orders_) {
    if (order.account == account && order.symbol == symbol &&
        order.client_order_id == client_order_id) {
      newest = order;
    }
  }
  return newest;
}

std::vector<StoredOrder> MemoryHistory::Orders(AccountId account, SymbolId symbol,
                                               const HistoryRange& range) const {
  std::vector<StoredOrder> rows;
  for (const auto& [key, order] : orders_) {
    if (order.account == account && order.symbol == symbol) {
      rows.push_back(order);
    }
  }
  return Cut(
      std::move(rows), range, [](const StoredOrder& order) { return order.order_id.value(); },
      [](const StoredOrder& order) { return order.created_ns; });
}

std::vector<StoredOrder> MemoryHistory::OpenOrders(AccountId account,
                                                   std::optional<SymbolId> symbol) const {
  std::vector<StoredOrder> rows;
  for (const auto& [key, order] : orders_) {
    if (order.account == account && order.is_open && (!symbol || order.symbol == *symbol)) {
      rows.push_back(order);
    }
  }
  return rows;
}

std::vector<StoredFill> MemoryHistory::Fills(AccountId account, SymbolId symbol,
                                             std::optional<OrderId> order_id,
                                             const HistoryRange& range) const {
  std::vector<StoredFill> rows;
  for (const StoredFill& fill : fills_) {
    if (fill.account == account && fill.symbol == symbol &&
        (!order_id || fill.order_id == *order_id)) {
      rows.push_back(fill);
      rows.back().list_id = Order(account, symbol, fill.order_id)->attributes.list_id;
    }
  }
  return Cut(
      std::move(rows), range, [](const StoredFill& fill) { return fill.trade_id.value(); },
      [](const StoredFill& fill) { return fill.time_ns; });
}

std::vector<StoredPrevention> MemoryHistory::Preventions(AccountId account, SymbolId symbol,
                                                         std::optional<OrderId> order_id,
                                                         const HistoryRange& range) const {
  std::vector<StoredPrevention> rows;
  for (const auto& [key, prevention] : preventions_) {
    const bool is_wanted =
        order_id ? prevention.order_id == *order_id || prevention.counter_order_id == *order_id
                 : prevention.match == range.from_id;
    if (std::get<0>(key) == account.value() && std::get<1>(key) == symbol.value() && is_wanted &&
        prevention.match >= range.from_id.value_or(0)) {
      rows.push_back(prevention);
    }
  }
  return rows;
}

std::vector<StoredAmendment> MemoryHistory::Amendments(AccountId account, SymbolId symbol,
                                                       OrderId order_id,
                                                       const HistoryRange& range) const {
  const auto found = amendments_.find({account.value(), symbol.value(), order_id.value()});
  return Cut(
      found == amendments_.end() ? std::vector<StoredAmendment>() : found->second, range,
      [](const StoredAmendment& amendment) { return amendment.execution_id; },
      [](const StoredAmendment& amendment) { return amendment.time_ns; });
}

std::optional<StoredOrderList> MemoryHistory::OrderList(AccountId account,
                                                        std::uint64_t list_id) const {
  const auto found = lists_.find(list_id);
  return found == lists_.end() || found->second.account != account ? std::nullopt
                                                                   : std::optional(found->second);
}

std::optional<StoredOrderList> MemoryHistory::OrderListByClientId(
    AccountId account, std::string_view client_id) const {
  std::optional<StoredOrderList> newest;
  for (const auto& [id, list] : lists_) {
    if (list.account == account && list.client_id == client_id) {
      newest = list;
    }
  }
  return newest;
}

std::vector<StoredOrderList> MemoryHistory::OrderLists(AccountId account,
                                                       const HistoryRange& range) const {
  std::vector<StoredOrderList> rows;
  for (const auto& [id, list] : lists_) {
    if (list.account == account) {
      rows.push_back(list);
    }
  }
  return Cut(
      std::move(rows), range, [](const StoredOrderList& list) { return list.list_id; },
      [](const StoredOrderList& list) { return list.created_ns; });
}

std::vector<StoredOrderList> MemoryHistory::OpenOrderLists(AccountId account) const {
  HistoryRange all;
  all.limit = SIZE_MAX;
  std::vector<StoredOrderList> rows = OrderLists(account, all);
  std::erase_if(rows, [](const StoredOrderList& list) { return list.is_done; });
  return rows;
}

std::vector<StoredChange> MemoryHistory::Changes(AccountId account, SymbolId symbol,
                                                 std::int64_t position,
                                                 std::uint16_t command_index) const {
  std::vector<StoredChange> rows;
  if (const auto found = changes_.find({position, command_index}); found != changes_.end()) {
    std::ranges::copy_if(found->second, std::back_inserter(rows), [&](const StoredChange& change) {
      return change.order.account == account && change.order.symbol == symbol;
    });
  }
  return rows;
}

std::vector<StoredTransfer> MemoryHistory::Transfers(AccountId account, std::string_view cluster,
                                                     const HistoryRange& range) const {
  std::vector<StoredTransfer> rows;
  for (const auto& [key, transfer] : transfers_) {
    if (std::get<0>(key) == account.value() && std::get<1>(key) == cluster) {
      rows.push_back(transfer);
    }
  }
  return Cut(
      std::move(rows), range, [](const StoredTransfer& transfer) { return transfer.number; },
      [](const StoredTransfer& transfer) { return transfer.time_ns; });
}

std::vector<StoredTrade> MemoryHistory::Trades(SymbolId symbol, const HistoryRange& range) const {
  std::vector<StoredTrade> rows;
  for (const auto& [only_symbol, trade] : trades_) {
    if (only_symbol == symbol) {
      rows.push_back(trade);
    }
  }
  return Cut(
      std::move(rows), range, [](const StoredTrade& trade) { return trade.trade_id.value(); },
      [](const StoredTrade& trade) { return trade.time_ns; });
}

std::vector<StoredAggregateTrade> MemoryHistory::AggregateTrades(SymbolId symbol,
                                                                 const HistoryRange& range) const {
  std::vector<StoredAggregateTrade> rows;
  for (const auto& [only_symbol, trade] : trades_) {
    if (only_symbol == symbol) {
      testing_support::AddToAggregates(trade, rows);
    }
  }
  return Cut(
      std::move(rows), range,
      [](const StoredAggregateTrade& trade) { return trade.aggregate_trade_id; },
      [](const StoredAggregateTrade& trade) { return trade.time_ns; });
}

std::vector<Candle> MemoryHistory::Candles(SymbolId symbol, CandleInterval interval,
                                           const HistoryRange& range, std::int64_t) const {
  std::vector<Candle> candles;
  for (const auto& [only_symbol, trade] : trades_) {
    if (only_symbol != symbol) {
      continue;
    }
    const std::int64_t open_ns = CandleOpenNs(interval, trade.time_ns);
    if (open_ns < range.start_ns.value_or(0) || open_ns > range.end_ns.value_or(INT64_MAX)) {
      continue;
    }
    if (candles.empty() || candles.back().open_ns != open_ns) {
      candles.push_back({});
      candles.back().open_ns = open_ns;
    }
    candles.back().Add(trade.price, trade.quantity, trade.taker_is_buyer, trade.trade_id.value());
  }
  return candles;
}

}  // namespace lockstep
