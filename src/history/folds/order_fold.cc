#include "history/folds/order_fold.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "history/api/change_position.h"
#include "history/folds/report_fields.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/order_group.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::int64_t kLongLivedNs = 60 * kNsPerSecond;
constexpr std::size_t kStatesAhead = 8;
// A state's last byte has these flags and the order's OpenKind.
constexpr unsigned kStateIsOpen = 0x10;
constexpr unsigned kStateIsNew = 0x20;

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

bool OrderFold::IsNew(sbe::ExecutionReport& report) {
  newest_ns_ = report.header().timestampNs();
  finished_ns_ = finished_ns_.value_or(newest_ns_);
  std::uint64_t& first = first_new_.try_emplace(report.header().symbol(), UINT64_MAX).first->second;
  // An order may report NEW again when it starts working, and entries may share their time.
  if (report.execType() == sbe::ExecType::NEW && report.createdNs() == newest_ns_ &&
      newest_ns_ > *finished_ns_) {
    first = std::min(first, report.orderId());
  }
  return report.orderId() >= first;
}

bool OrderFold::Apply(std::span<const std::byte> message, const OrderAttributes& attributes,
                      RowBatch& rows) {
  auto report = Decode<sbe::ExecutionReport>(message);
  const sbe::ExecType::Value type = report.execType();
  const bool is_new = IsNew(report);
  StoredOrder& order = order_;
  order.account = AccountId(report.header().account());
  order.symbol = SymbolId(report.header().symbol());
  order.order_id = OrderId(report.orderId());
  if (type == sbe::ExecType::TRADE) {
    PutFill(FillOf(report, attributes), is_new, value_, rows);
  }
  ReadState(report, attributes, order);
  if (order.is_open) {
    order.end_reason = sbe::EndReason::NONE;
  }
  // The codec reads data fields in the order of the schema.
  order.client_order_id = report.getClientOrderIdAsStringView();
  const std::string_view request_id = report.getRequestClientOrderIdAsStringView();
  order.cancel_client_order_id = type == sbe::ExecType::CANCELED ? request_id : std::string_view();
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
  EncodeOrder(order, value_);
  value_ += static_cast<char>(std::to_underlying(OpenKindOf(order)) |
                              (order.is_open ? kStateIsOpen : 0) | (is_new ? kStateIsNew : 0));
  states_.Put(
      HistoryKey::OfOrder(HistoryTable::kOrders, order.account, order.symbol, order.order_id),
      value_);
  return is_new;
}

ChangedOrder OrderFold::ChangeOf(const RowBatch::Row& state) {
  const auto flags = static_cast<std::uint8_t>(state.value.back());
  return {.id = OrderId(KeyNumber64(state.key, kOrderIdOffset)),
          .key = state.key,
          .record = state.value.substr(0, state.value.size() - 1),
          .kind = static_cast<OpenKind>(flags % kStateIsOpen),
          .is_open = (flags & kStateIsOpen) != 0,
          .is_new = (flags & kStateIsNew) != 0};
}

std::size_t OrderFold::Finish(const std::function<bool(SymbolId)>& may_group, RowBatch& rows) {
  states_.Sort();
  std::size_t packed = 0;
  for (std::size_t next = 0; next < states_.size();) {
    changes_.clear();
    for (const std::uint32_t series = states_.SeriesOfRow(next);
         next < states_.size() && states_.SeriesOfRow(next) == series; ++next) {
      states_.Prefetch(next + kStatesAhead);
      changes_.push_back(ChangeOf(states_[next]));
    }
    const AccountId account(KeyNumber64(changes_.front().key, 1));
    const SymbolId symbol(KeyNumber32(changes_.front().key, 1 + 8));
    open_.Update(account, symbol, changes_);
    packed += groups_.Pack({symbol, account}, changes_, may_group(symbol), rows);
    for (const ChangedOrder& order : changes_) {
      PutUngrouped(order, rows);
    }
  }
  states_.Clear();
  first_new_.clear();
  if (finished_ns_) {
    finished_ns_ = newest_ns_;
  }
  return packed;
}

}  // namespace lockstep
