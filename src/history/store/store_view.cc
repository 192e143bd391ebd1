#include "history/store/store_view.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <set>
#include <string>

#include "history/api/closings.h"
#include "history/api/merge_range.h"
#include "history/records/history_records.h"
#include "history/store/candle_rows.h"
#include "history/store/closing_rows.h"
#include "history/store/history_cursor.h"
#include "history/store/income_rows.h"
#include "history/store/keys.h"
#include "history/store/list_rows.h"
#include "history/store/open_interest_rows.h"
#include "history/store/open_order_scan.h"
#include "history/store/row_range.h"

namespace lockstep {
namespace {

// Offset of the ids in a key: after the table's letter, account and symbol, or after letter and
// symbol.
constexpr std::size_t kPrivateIds = 1 + 8 + 4;
constexpr std::size_t kPublicIds = 1 + 4;

HistoryRange ByTime(HistoryRange range) {
  range.from_id.reset();
  return range;
}

struct ListedOrder {
  OrderId id;
  std::uint64_t created_ns = 0;
};

Result<std::vector<ListedOrder>> ReadListedOrders(const HistoryStore& store,
                                                  const HistoryKey& prefix,
                                                  const HistoryRange& range) {
  const auto decode = [&](std::string_view key, std::string_view value, ListedOrder& row) {
    row.id = OrderId(KeyNumber64(key, prefix.view().size()));
    return DecodeNumber(value, row.created_ns);
  };
  return ReadRowRange<ListedOrder>(store, prefix, range, decode, [](const ListedOrder& row) {
    return static_cast<std::int64_t>(row.created_ns);
  });
}

// `find(step)` returns the place of the one row that the range `step` selects, if it exists.
template <class Find>
bool SkipOneStep(HistoryRange& range, const Find& find) {
  if (range.skip < kRowsPerStep) {
    return false;
  }
  HistoryRange step = range;
  step.skip = kRowsPerStep;
  step.limit = 1;
  range.resume_at = find(step);
  range.skip -= kRowsPerStep;
  if (!range.resume_at) {  // the page is beyond the last row
    range.skip = 0;
    range.limit = 0;
  }
  return true;
}

}  // namespace

void StoreView::Record(const Status& status) const {
  if (status_.ok()) {
    status_ = status;
  }
}

template <class Value>
Value StoreView::ValueOr(Result<Value> result) const {
  if (!result) {
    Record(result.error());
    return {};
  }
  return std::move(*result);
}

std::optional<StoredOrder> StoreView::Order(AccountId account, SymbolId symbol,
                                            OrderId order_id) const {
  std::string value;
  const HistoryKey key = HistoryKey::OfOrder(HistoryTable::kOrders, account, symbol, order_id);
  if (!ValueOr(store_.Get(key, value))) {
    const auto closing = ValueOr(FindClosing(store_, account, symbol, order_id.value()));
    return closing ? std::optional(OrderOfClosing(account, *closing)) : std::nullopt;
  }
  StoredOrder order;
  order.account = account;
  order.symbol = symbol;
  order.order_id = order_id;
  if (Status status = DecodeOrder(value, order); !status.ok()) {
    Record(status);
    return std::nullopt;
  }
  return order;
}

std::optional<StoredOrder> StoreView::OrderOnceNamed(AccountId account, SymbolId symbol,
                                                     std::string_view client_order_id) const {
  std::string value;
  if (client_order_id.empty() || client_order_id.size() > limits::kMaxClientOrderIdBytes ||
      !ValueOr(store_.Get(HistoryKey::OfClientId(account, symbol, client_order_id), value))) {
    return std::nullopt;
  }
  StoredClientId id;
  if (Status status = DecodeClientId(value, id); !status.ok()) {
    Record(status);
    return std::nullopt;
  }
  return Order(account, symbol, id.order_id);
}

std::optional<StoredOrder> StoreView::OrderByClientId(AccountId account, SymbolId symbol,
                                                      std::string_view client_order_id) const {
  auto order = OrderOnceNamed(account, symbol, client_order_id);
  // Once an amend has changed the client id, the old id no longer finds the order.
  return order && order->client_order_id == client_order_id ? order : std::nullopt;
}

std::vector<StoredOrder> StoreView::Orders(AccountId account, SymbolId symbol,
                                           const HistoryRange& range) const {
  const auto decode = [&](std::string_view key, std::string_view value, StoredOrder& order) {
    order.account = account;
    order.symbol = symbol;
    order.order_id = OrderId(KeyNumber64(key, kPrivateIds));
    return DecodeOrder(value, order);
  };
  return ValueOr(ReadRowRange<StoredOrder>(
      store_, HistoryKey::Prefix(HistoryTable::kOrders, account, symbol), range, decode,
      [](const StoredOrder& order) { return order.created_ns; }));
}

std::vector<StoredOrder> StoreView::OpenOrders(AccountId account,
                                               std::optional<SymbolId> symbol) const {
  const auto stored = open_.Of(account, symbol);
  std::set ids(stored.begin(), stored.end());
  if (store_.unwritten() != nullptr) {
    for (const StoredOrder& order : store_.unwritten()->Changed(account, symbol)) {
      ids.emplace(order.symbol, order.order_id);
    }
  }
  std::vector<StoredOrder> orders;
  for (const auto& [of_symbol, order_id] : ids) {
    if (auto order = Order(account, of_symbol, order_id); order && order->is_open) {
      orders.push_back(std::move(*order));
    }
  }
  return orders;
}

std::vector<StoredFill> StoreView::Fills(AccountId account, SymbolId symbol,
                                         std::optional<OrderId> order_id,
                                         const HistoryRange& range) const {
  HistoryKey prefix = HistoryKey::Prefix(
      order_id ? HistoryTable::kFillsOfOrders : HistoryTable::kFills, account, symbol);
  if (order_id) {
    prefix.Put64(order_id->value());
  }
  const auto decode = [&](std::string_view key, std::string_view value, StoredFill& fill) {
    fill.account = account;
    fill.symbol = symbol;
    const std::uint64_t first = KeyNumber64(key, kPrivateIds);
    const std::uint64_t second = KeyNumber64(key, kPrivateIds + 8);
    fill.order_id = OrderId(order_id ? first : second);
    fill.trade_id = TradeId(order_id ? second : first);
    return DecodeFill(value, fill);
  };
  auto fills = ValueOr(ReadRowRange<StoredFill>(
      store_, prefix, range, decode, [](const StoredFill& fill) { return fill.time_ns; }));
  if (ValueOr(HasOrderLists(store_, account, symbol))) {
    for (StoredFill& fill : fills) {
      const auto order = Order(account, symbol, fill.order_id);
      fill.list_id = order ? order->attributes.list_id : 0;
    }
  }
  return fills;
}

std::optional<StoredOrderList> StoreView::OrderList(AccountId account,
                                                    std::uint64_t list_id) const {
  return ValueOr(FindOrderList(store_, account, list_id));
}

std::optional<StoredOrderList> StoreView::OrderListByClientId(AccountId account,
                                                              std::string_view client_id) const {
  auto found = ValueOr(FindOrderListByClientId(store_, account, client_id));
  if (found) {
    return found;
  }
  // The client id row may have expired, but the row of an open list never does.
  auto open = OpenOrderLists(account);
  const auto same = std::ranges::find(open, client_id, &StoredOrderList::client_id);
  return same == open.end() || client_id.empty() ? std::nullopt : std::optional(std::move(*same));
}

std::vector<StoredOrderList> StoreView::OrderLists(AccountId account,
                                                   const HistoryRange& range) const {
  return ValueOr(ReadOrderLists(store_, account, range));
}

std::vector<StoredOrderList> StoreView::OpenOrderLists(AccountId account) const {
  std::vector<StoredOrderList> lists;
  OpenOrderScan scan(store_, open_, {.account = account, .selection = OpenSelection::kLists});
  for (bool more = true; more;) {
    OpenPiece piece = scan.Next();
    Record(piece.status);
    std::ranges::move(piece.lists, std::back_inserter(lists));
    more = piece.max_remaining != 0;
  }
  return lists;
}

std::vector<StoredPrevention> StoreView::Preventions(AccountId account, SymbolId symbol,
                                                     std::optional<OrderId> order_id,
                                                     const HistoryRange& range) const {
  std::vector<StoredPrevention> found;
  if (!order_id) {
    ReadMatch(account, symbol, range.from_id.value_or(0), found);
    return found;
  }
  const HistoryKey prefix =
      HistoryKey::OfOrder(HistoryTable::kPreventionsOfOrders, account, symbol, *order_id);
  const auto decode = [&](std::string_view key, std::string_view value,
                          StoredPrevention& prevention) {
    prevention.match = KeyNumber64(key, prefix.view().size());
    return DecodePrevention(value, prevention);
  };
  const auto matches = ValueOr(ReadRowRange<StoredPrevention>(
      store_, prefix, range, decode,
      [](const StoredPrevention& prevention) { return prevention.time_ns; }));
  for (const StoredPrevention& match : matches) {
    ReadMatch(account, symbol, match.match, found);
  }
  return found;
}

void StoreView::ReadMatch(AccountId account, SymbolId symbol, std::uint64_t match,
                          std::vector<StoredPrevention>& preventions) const {
  const HistoryKey prefix = HistoryKey::OfPreventedMatch(account, symbol, match);
  HistoryCursor cursor(store_, prefix);
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    StoredPrevention& prevention = preventions.emplace_back();
    prevention.match = match;
    prevention.order_id = OrderId(KeyNumber64(cursor.key(), prefix.view().size()));
    Record(DecodePrevention(cursor.value(), prevention));
  }
  Record(cursor.status());
}

std::vector<StoredAmendment> StoreView::Amendments(AccountId account, SymbolId symbol,
                                                   OrderId order_id,
                                                   const HistoryRange& range) const {
  const HistoryKey prefix =
      HistoryKey::OfOrder(HistoryTable::kAmendments, account, symbol, order_id);
  const auto decode = [&](std::string_view key, std::string_view value,
                          StoredAmendment& amendment) {
    amendment.execution_id = KeyNumber64(key, prefix.view().size());
    return DecodeAmendment(value, amendment);
  };
  return ValueOr(ReadRowRange<StoredAmendment>(
      store_, prefix, range, decode,
      [](const StoredAmendment& amendment) { return amendment.time_ns; }));
}

std::vector<StoredChange> StoreView::Changes(AccountId account, SymbolId symbol,
                                             std::int64_t log_position,
                                             std::uint16_t command_index) const {
  std::vector<StoredChange> changes;
  const HistoryKey prefix = HistoryKey::OfCommand(account, symbol, log_position, command_index);
  HistoryCursor cursor(store_, prefix);
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    StoredChange& change = changes.emplace_back();
    change.order.account = account;
    change.order.symbol = symbol;
    change.order.order_id = OrderId(KeyNumber64(cursor.key(), prefix.view().size()));
    Record(DecodeChange(cursor.value(), change));
  }
  Record(cursor.status());
  return changes;
}

std::vector<StoredTransfer> StoreView::Transfers(AccountId account, std::string_view cluster,
                                                 const HistoryRange& range) const {
  const HistoryKey prefix = HistoryKey::OfTransfersTo(account, cluster);
  const auto decode = [&](std::string_view key, std::string_view value, StoredTransfer& transfer) {
    transfer.number = KeyNumber64(key, prefix.view().size());
    return DecodeTransfer(value, transfer);
  };
  return ValueOr(ReadRowRange<StoredTransfer>(
      store_, prefix, range, decode,
      [](const StoredTransfer& transfer) { return transfer.time_ns; }));
}

std::vector<StoredTrade> StoreView::Trades(SymbolId symbol, const HistoryRange& range) const {
  const auto decode = [](std::string_view key, std::string_view value, StoredTrade& trade) {
    trade.trade_id = TradeId(KeyNumber64(key, kPublicIds));
    return DecodeTrade(value, trade);
  };
  return ValueOr(
      ReadRowRange<StoredTrade>(store_, HistoryKey::Prefix(HistoryTable::kTrades, symbol), range,
                                decode, [](const StoredTrade& trade) { return trade.time_ns; }));
}

std::vector<StoredAggregateTrade> StoreView::AggregateTrades(SymbolId symbol,
                                                             const HistoryRange& range) const {
  const auto decode = [](std::string_view key, std::string_view value,
                         StoredAggregateTrade& trade) {
    trade.aggregate_trade_id = KeyNumber64(key, kPublicIds);
    return DecodeAggregateTrade(value, trade);
  };
  return ValueOr(ReadRowRange<StoredAggregateTrade>(
      store_, HistoryKey::Prefix(HistoryTable::kAggregateTrades, symbol), range, decode,
      [](const StoredAggregateTrade& trade) { return trade.time_ns; }));
}

std::vector<Candle> StoreView::Candles(SymbolId symbol, CandleInterval interval,
                                       const HistoryRange& range, std::int64_t now_ns) const {
  return CandlesOf(PriceSeries::kTrades, symbol, interval, range, now_ns);
}

std::vector<SymbolId> StoreView::UsedContracts(AccountId account,
                                               std::vector<SymbolId> contracts) const {
  if (contracts.size() > 1) {
    const auto ordered = ValueOr(SymbolsWithRows(store_, HistoryTable::kContractOrders, account));
    const auto closed = ValueOr(SymbolsWithRows(store_, HistoryTable::kClosings, account));
    std::erase_if(contracts, [&](SymbolId id) {
      return !std::ranges::binary_search(ordered, id) && !std::ranges::binary_search(closed, id);
    });
  }
  return contracts;
}

std::vector<Candle> StoreView::CandlesOf(PriceSeries series, SymbolId symbol,
                                         CandleInterval interval, const HistoryRange& range,
                                         std::int64_t now_ns) const {
  return ValueOr(ReadCandles(store_, symbol, interval, range, now_ns, series));
}

std::vector<StoredOrder> StoreView::OrdersIn(ContractOrders list, AccountId account,
                                             SymbolId symbol, const HistoryRange& range) const {
  if (list != ContractOrders::kPlain) {
    return ListedOrders(list, account, symbol, range);
  }
  const MixedPage page = ValueOr(ReadMixedPage(store_, account, symbol, MixedList::kOrders, range));
  std::vector<StoredOrder> orders;
  orders.reserve(page.closings.size());
  for (const StoredClosing& closing : page.closings) {
    orders.push_back(OrderOfClosing(account, closing));
  }
  MergeRange(orders, ListedOrders(list, account, symbol, page.others), range,
             &StoredOrder::created_ns);
  return orders;
}

std::vector<StoredOrder> StoreView::ListedOrders(ContractOrders list, AccountId account,
                                                 SymbolId symbol, const HistoryRange& range) const {
  std::vector<StoredOrder> orders;
  for (const ListedOrder& listed : ValueOr(
           ReadListedOrders(store_, HistoryKey::OfContractOrders(account, symbol, list), range))) {
    if (auto order = Order(account, symbol, listed.id)) {
      orders.push_back(std::move(*order));
    }
  }
  return orders;
}

std::vector<StoredFill> StoreView::ContractFills(AccountId account, SymbolId symbol,
                                                 std::optional<OrderId> order_id,
                                                 const HistoryRange& range) const {
  if (order_id) {
    const auto closing = ValueOr(FindClosing(store_, account, symbol, order_id->value()));
    if (!closing) {
      return Fills(account, symbol, order_id, range);
    }
    const StoredFill fill = FillOfClosing(account, *closing);
    const bool is_in_range = fill.trade_id.value() >= range.from_id.value_or(0) &&
                             closing->time_ns >= range.start_ns.value_or(0) &&
                             closing->time_ns <= range.end_ns.value_or(INT64_MAX);
    return is_in_range ? std::vector{fill} : std::vector<StoredFill>();
  }
  // The extra row shows whether the page would end inside a self-trade.
  HistoryRange wider = range;
  wider.limit += range.HasLowerBound() && range.limit != 0 ? 1U : 0U;
  const MixedPage page = ValueOr(ReadMixedPage(store_, account, symbol, MixedList::kFills, wider));
  std::vector<StoredFill> fills;
  fills.reserve(page.closings.size());
  for (const StoredClosing& closing : page.closings) {
    if (closing.trade_id == 0) {  // any other closing has a row among the fills
      fills.push_back(FillOfClosing(account, closing));
    }
  }
  MergeRange(fills, Fills(account, symbol, std::nullopt, page.others), wider, &StoredFill::time_ns);
  if (fills.size() > range.limit && fills.back().trade_id != fills[range.limit - 1].trade_id) {
    fills.pop_back();
  }
  return fills;
}

std::vector<StoredModification> StoreView::Modifications(AccountId account, SymbolId symbol,
                                                         OrderId order_id,
                                                         const HistoryRange& range) const {
  const HistoryKey prefix =
      HistoryKey::OfOrder(HistoryTable::kModifications, account, symbol, order_id);
  const auto decode = [&](std::string_view key, std::string_view value,
                          StoredModification& modification) {
    modification.execution_id = KeyNumber64(key, prefix.view().size());
    return DecodeModification(value, modification);
  };
  return ValueOr(ReadRowRange<StoredModification>(
      store_, prefix, range, decode,
      [](const StoredModification& modification) { return modification.time_ns; }));
}

std::vector<StoredClosing> StoreView::Closings(AccountId account, SymbolId symbol,
                                               std::optional<ClosingKind> kind,
                                               const HistoryRange& range) const {
  return ValueOr(ReadClosings(store_, account, symbol, kind, range));
}

std::vector<StoredIncome> StoreView::Incomes(AccountId account, std::optional<SymbolId> symbol,
                                             std::optional<IncomeKind> kind,
                                             const HistoryRange& range) const {
  return ValueOr(ReadIncomes(store_, account, symbol, kind, range));
}

std::vector<StoredMarginChange> StoreView::MarginChanges(AccountId account, SymbolId symbol,
                                                         MarginDirection direction,
                                                         const HistoryRange& range) const {
  const auto decode = [](std::string_view /*key*/, std::string_view value,
                         StoredMarginChange& change) { return DecodeMarginChange(value, change); };
  return ValueOr(ReadRowRange<StoredMarginChange>(
      store_, HistoryKey::OfMarginChanges(account, symbol, direction), ByTime(range), decode,
      [](const StoredMarginChange& change) { return change.time_ns; }));
}

std::vector<StoredFunding> StoreView::Fundings(SymbolId symbol, const HistoryRange& range) const {
  const auto decode = [](std::string_view key, std::string_view value, StoredFunding& funding) {
    funding.time_ns = static_cast<std::int64_t>(KeyNumber64(key, kPublicIds));
    return DecodeFunding(value, funding);
  };
  return ValueOr(ReadRowRange<StoredFunding>(
      store_, HistoryKey::Prefix(HistoryTable::kFundings, symbol), ByTime(range), decode,
      [](const StoredFunding& funding) { return funding.time_ns; }));
}

std::vector<StoredOpenInterest> StoreView::OpenInterests(SymbolId symbol, CandleInterval period,
                                                         const HistoryRange& range,
                                                         std::int64_t now_ns) const {
  return ValueOr(ReadOpenInterests(store_, symbol, period, range, now_ns));
}

bool StoreView::SkipIncomes(AccountId account, std::optional<SymbolId> symbol,
                            std::optional<IncomeKind> kind, HistoryRange& range) const {
  return SkipOneStep(range, [&](const HistoryRange& step) {
    RowPlace place;
    const auto rows = ValueOr(ReadIncomes(store_, account, symbol, kind, step, &place));
    return rows.empty() ? std::nullopt : std::optional(place);
  });
}

bool StoreView::SkipConditionalOrders(AccountId account, SymbolId symbol,
                                      HistoryRange& range) const {
  const HistoryKey prefix =
      HistoryKey::OfContractOrders(account, symbol, ContractOrders::kWithTrigger);
  return SkipOneStep(range, [&](const HistoryRange& step) {
    const auto rows = ValueOr(ReadListedOrders(store_, prefix, step));
    return rows.empty() ? std::nullopt : std::optional(RowPlace(rows.front().id.value(), 0U));
  });
}

}  // namespace lockstep
