#include "history/folds/order_fold.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/os/prefetch.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "history/api/change_position.h"
#include "history/folds/report_fields.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::int64_t kLongLivedNs = 60 * kNsPerSecond;
constexpr std::size_t kOrdersAhead = 4;

// The reports of an order mostly repeat its ids, and comparing is cheaper than assigning.
void AssignId(std::string_view id, std::string& to) {
  if (to != id) {
    to = id;
  }
}

HistoryKey KeyOfOrder(HistoryTable table, const StoredOrder& order) {
  return HistoryKey::OfOrder(table, order.account, order.symbol, order.order_id);
}

void PutFill(const StoredFill& fill, bool is_new, std::string& value, RowBatch& rows) {
  EncodeFill(fill, value);
  rows.Append(HistoryKey::OfFill(fill.account, fill.symbol, fill.trade_id, fill.order_id), value);
  const HistoryKey key =
      HistoryKey::OfFillOfOrder(fill.account, fill.symbol, fill.order_id, fill.trade_id);
  is_new ? rows.Append(key, value) : rows.Put(key, value);
}

// Indexes the match under both orders, even if only one of them reports it.
void PutPrevention(AccountId account, SymbolId symbol, const StoredPrevention& prevention,
                   std::string& value, RowBatch& rows) {
  EncodePrevention(prevention, value);
  rows.Put(HistoryKey::OfPreventedMatch(account, symbol, prevention.match)
               .Put64(prevention.order_id.value()),
           value);
  for (const OrderId order : {prevention.order_id, prevention.counter_order_id}) {
    rows.Put(HistoryKey::OfOrder(HistoryTable::kPreventionsOfOrders, account, symbol, order)
                 .Put64(prevention.match),
             value);
  }
}

// `order` is the state after the report.
void PutChange(sbe::ExecutionReport& report, const StoredOrder& order,
               std::string_view request_client_order_id, std::string& value, RowBatch& rows) {
  StoredChange change{.order = order, .execution_id = report.executionId()};
  change.order.cancel_client_order_id = request_client_order_id;
  EncodeChange(change, value);
  const HistoryKey key =
      HistoryKey::OfCommand(order.account, order.symbol, ChangePositionOf(report),
                            report.header().commandIndex())
          .Put64(order.order_id.value());
  rows.Put(key, value);
}

}  // namespace

std::uint32_t OrderFold::Find(sbe::ExecutionReport& report) {
  auto& header = report.header();
  newest_ns_ = header.timestampNs();
  finished_ns_ = finished_ns_.value_or(newest_ns_);
  if (unused_.empty()) {
    unused_.push_back(static_cast<std::uint32_t>(changed_.size()));
    changed_.emplace_back();
  }
  const std::uint32_t index = index_.FindOrAdd({report.orderId(), header.symbol()}, unused_.back());
  auto& [order, is_new, is_used, is_seen] = changed_[index];
  if (std::exchange(is_seen, false) || !is_used) {
    unsorted_.push_back(index);
  }
  if (is_used) {
    return index;
  }
  unused_.pop_back();
  order.account = AccountId(header.account());
  order.symbol = SymbolId(header.symbol());
  order.order_id = OrderId(report.orderId());
  is_used = true;
  // An order may report NEW again when it starts working, and entries may share their time.
  is_new = report.execType() == sbe::ExecType::NEW && report.createdNs() == newest_ns_ &&
           newest_ns_ > *finished_ns_;
  return index;
}

bool OrderFold::Apply(std::span<const std::byte> message, const OrderAttributes& attributes,
                      RowBatch& rows) {
  auto report = Decode<sbe::ExecutionReport>(message);
  const sbe::ExecType::Value type = report.execType();
  const std::uint32_t index = Find(report);
  auto& [order, is_new, is_used, is_seen] = changed_[index];
  if (type == sbe::ExecType::TRADE) {
    PutFill(FillOf(report, attributes), is_new, value_, rows);
  }
  ReadState(report, attributes, order);
  if (order.is_open) {
    order.end_reason = sbe::EndReason::NONE;
  }
  // The codec reads data fields in the order of the schema.
  AssignId(report.getClientOrderIdAsStringView(), order.client_order_id);
  const std::string_view request_id = report.getRequestClientOrderIdAsStringView();
  AssignId(type == sbe::ExecType::CANCELED ? request_id : std::string_view(),
           order.cancel_client_order_id);
  if (IsKeptChange(type, report.endReason())) {
    PutChange(report, order, request_id, value_, rows);
  }
  if (const auto prevention = PreventionOf(report)) {
    PutPrevention(order.account, order.symbol, *prevention, value_, rows);
  }
  if (const auto amendment = AmendmentOf(report, order, request_id)) {
    EncodeAmendment(*amendment, value_);
    rows.Put(HistoryKey::OfAmendment(order.account, order.symbol, order.order_id,
                                     amendment->execution_id),
             value_);
  }
  // An order gets a client id when it is placed, and a new one when an amend changes it. Add the
  // row immediately: successive orders may reuse an id, and the last one wins. The row must be
  // retained as long as the order's row, so refresh its time when a long-lived order closes.
  const bool ends_late = !order.is_open && order.updated_ns - order.created_ns >= kLongLivedNs;
  if ((type == sbe::ExecType::NEW || type == sbe::ExecType::REPLACED || ends_late) &&
      !order.client_order_id.empty()) {
    EncodeClientId({.order_id = order.order_id, .time_ns = order.updated_ns}, value_);
    rows.Put(HistoryKey::OfClientId(order.account, order.symbol, order.client_order_id), value_);
  }
  if (is_new && !order.is_open) {
    EncodeOrder(order, value_);
    rows.Append(KeyOfOrder(HistoryTable::kOrders, order), value_);
    index_.Remove({order.order_id.value(), order.symbol.value()});
    unused_.push_back(index);
    is_used = false;
  }
  return is_new;
}

OrderFold::OfAccount& OrderFold::IndexesOf(AccountId account) {
  for (const std::uint32_t index : unsorted_) {
    OfAccount& owner = by_account_[changed_[index].order.account.value()];
    owner.all.push_back(index);
    owner.unseen.push_back(index);
  }
  unsorted_.clear();
  return by_account_[account.value()];
}

std::vector<const StoredOrder*> OrderFold::TakeUnseen(AccountId account) {
  std::vector<const StoredOrder*> orders;
  for (const std::uint32_t index : std::exchange(IndexesOf(account).unseen, {})) {
    if (IsOf(account, index) && !std::exchange(changed_[index].is_seen, true)) {
      orders.push_back(&changed_[index].order);
    }
  }
  return orders;
}

std::vector<StoredOrder> OrderFold::ChangedOf(AccountId account, std::optional<SymbolId> symbol) {
  std::vector<std::uint32_t>& own = IndexesOf(account).all;
  std::erase_if(own, [&](std::uint32_t index) { return !IsOf(account, index); });
  std::ranges::sort(own);
  own.erase(std::ranges::unique(own).begin(), own.end());
  std::vector<StoredOrder> orders;
  for (const std::uint32_t index : own) {
    if (const StoredOrder& order = changed_[index].order; !symbol || order.symbol == *symbol) {
      orders.push_back(order);
    }
  }
  return orders;
}

void OrderFold::Finish(RowBatch& rows) {
  // By account, so that its open orders and its series stay in the cache.
  std::vector<std::pair<AccountId, const StoredOrder*>> sorted;
  sorted.reserve(changed());
  for (const auto& [order, is_new, is_used, is_seen] : changed_) {
    if (is_used) {
      sorted.emplace_back(order.account, &order);
    }
  }
  std::ranges::sort(sorted);
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    PrefetchAhead(sorted[std::min(i + kOrdersAhead, sorted.size() - 1)].second, sizeof(StoredOrder),
                  0);
    const StoredOrder& order = *sorted[i].second;
    EncodeOrder(order, value_);
    rows.Put(KeyOfOrder(HistoryTable::kOrders, order), value_);
    if (order.is_open == open_.Contains(order.account, order.symbol, order.order_id)) {
      continue;
    }
    const HistoryKey open_key = KeyOfOrder(HistoryTable::kOpenOrders, order);
    if (order.is_open) {
      const OpenKind kind = OpenKindOf(order);
      value_.assign(1, static_cast<char>(kind));
      rows.Put(open_key, value_);
      open_.Add(order.account, order.symbol, order.order_id, kind);
    } else {
      rows.Delete(open_key);
      open_.Remove(order.account, order.symbol, order.order_id);
    }
  }
  index_.Clear();
  changed_.clear();
  unused_.clear();
  unsorted_.clear();
  by_account_.clear();
  if (finished_ns_) {
    finished_ns_ = newest_ns_;
  }
}

}  // namespace lockstep
