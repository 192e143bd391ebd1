#include "history/folds/modification_fold.h"

#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

Result<std::uint32_t> CountStoredModifications(const HistoryStore& store,
                                               const HistoryKey& prefix) {
  HistoryCursor cursor(store, prefix);
  StoredModification last;
  LOCKSTEP_RETURN_IF_ERROR(cursor.SeekToLast() ? DecodeModification(cursor.value(), last)
                                               : cursor.status());
  return last.count;
}

}  // namespace

Status ModificationFold::OnReport(std::span<const std::byte> event, RowBatch& rows) {
  const OrderAttributes attributes = AttributesOf(event, 2);
  if (attributes.in_contract == 0 || attributes.HasTrigger()) {
    return Status::Ok();
  }
  auto report = Decode<sbe::ExecutionReport>(event);
  Orders& orders = open_[report.header().symbol()];
  if (report.execType() == sbe::ExecType::REPLACED) {
    LOCKSTEP_RETURN_IF_ERROR(PutModification(report, orders, rows));
  }
  if (!IsOpenStatus(report.orderStatus())) {
    orders.erase(report.orderId());
    return Status::Ok();
  }
  Terms& terms = orders[report.orderId()];
  terms.price = report.price();
  terms.quantity = report.quantity();
  if (report.execType() == sbe::ExecType::NEW) {
    terms.modifications = 0;
  }
  return Status::Ok();
}

Status ModificationFold::PutModification(sbe::ExecutionReport& report, Orders& orders,
                                         RowBatch& rows) {
  const AccountId account(report.header().account());
  const SymbolId symbol(report.header().symbol());
  const OrderId order_id(report.orderId());
  const auto known = orders.find(order_id.value());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto found, known != orders.end()
                                                  ? Result<std::optional<Terms>>(known->second)
                                                  : ReadTerms(account, symbol, order_id));
  const std::optional<Terms>& old = found;
  if (!old) {
    return Status::Ok();
  }
  HistoryKey key = HistoryKey::OfOrder(HistoryTable::kModifications, account, symbol, order_id);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto earlier, old->modifications
                                                    ? Result<std::uint32_t>(*old->modifications)
                                                    : CountStoredModifications(store_, key));
  EncodeModification({.count = earlier + 1,
                      .old_price = old->price,
                      .new_price = report.price(),
                      .old_quantity = old->quantity,
                      .new_quantity = report.quantity(),
                      .time_ns = report.header().timestampNs()},
                     value_);
  rows.Put(key.Put64(report.executionId()), value_);
  orders[order_id.value()].modifications = earlier + 1;
  return Status::Ok();
}

Result<std::optional<ModificationFold::Terms>> ModificationFold::ReadTerms(AccountId account,
                                                                           SymbolId symbol,
                                                                           OrderId order_id) const {
  std::string value;
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto found,
      store_.Get(HistoryKey::OfOrder(HistoryTable::kOrders, account, symbol, order_id), value));
  if (!found) {
    return std::nullopt;
  }
  StoredOrder order;
  LOCKSTEP_RETURN_IF_ERROR(DecodeOrder(value, order));
  return Terms{.price = order.price, .quantity = order.quantity, .modifications = {}};
}

}  // namespace lockstep
