#include "history/folds/order_fold.h"

#include <string_view>

#include "base/time_units.h"
#include "history/folds/report_fields.h"
#include "history/store/history_records.h"
#include "history/store/keys.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::int64_t kLongLivedNs = 60 * kNsPerSecond;

void PutFill(sbe::ExecutionReport& report, std::string& value, RowBatch& rows) {
  const StoredFill fill = FillOf(report);
  EncodeFill(fill, value);
  rows.Put(HistoryKey::OfFill(fill.account, fill.symbol, fill.trade_id, fill.order_id), value);
  rows.Put(HistoryKey::OfFillOfOrder(fill.account, fill.symbol, fill.order_id, fill.trade_id),
           value);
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
      HistoryKey::OfCommand(order.account, order.symbol, report.header().position(),
                            report.header().commandIndex())
          .Put64(order.order_id.value());
  rows.Put(key, value);
}

}  // namespace

std::size_t OrderFold::KeyHash::operator()(const Key& key) const {
  std::uint64_t hash = key.order_id * 0x9e37'79b9'7f4a'7c15U;
  hash ^= (key.account + (std::uint64_t{key.symbol} << 40U)) * 0xc2b2'ae3d'27d4'eb4fU;
  return hash ^ hash >> 29U;
}

StoredOrder& OrderFold::Of(AccountId account, SymbolId symbol, OrderId order_id) {
  const auto [entry, is_new] = index_.try_emplace(
      {.account = account.value(), .order_id = order_id.value(), .symbol = symbol.value()},
      changed_.size());
  if (is_new) {
    StoredOrder& order = changed_.emplace_back();
    order.account = account;
    order.symbol = symbol;
    order.order_id = order_id;
  }
  return changed_[entry->second];
}

void OrderFold::Apply(std::span<const std::byte> message, RowBatch& rows) {
  auto report = Decode<sbe::ExecutionReport>(message);
  const sbe::ExecType::Value type = report.execType();
  if (type == sbe::ExecType::TRADE) {
    PutFill(report, value_, rows);
  }
  StoredOrder& order = Of(AccountId(report.header().account()), SymbolId(report.header().symbol()),
                          OrderId(report.orderId()));
  ReadState(report, order);
  if (order.is_open) {
    order.end_reason = sbe::EndReason::NONE;
  }
  // The codec reads data fields in the order of the schema.
  order.client_order_id = report.getClientOrderIdAsString();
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
}

void OrderFold::Finish(RowBatch& rows) {
  for (const StoredOrder& order : changed_) {
    EncodeOrder(order, value_);
    rows.Put(
        HistoryKey::OfOrder(HistoryTable::kOrders, order.account, order.symbol, order.order_id),
        value_);
    if (order.is_open == open_.Contains(order.account, order.symbol, order.order_id)) {
      continue;  // includes orders that opened and closed since the last Finish
    }
    const HistoryKey open_key =
        HistoryKey::OfOrder(HistoryTable::kOpenOrders, order.account, order.symbol, order.order_id);
    if (order.is_open) {
      rows.Put(open_key, {});
      open_.Add(order.account, order.symbol, order.order_id);
    } else {
      rows.Delete(open_key);
      open_.Remove(order.account, order.symbol, order.order_id);
    }
  }
  changed_.clear();
  index_.clear();
}

}  // namespace lockstep
