#include "history/trailing_stop_repair.h"

#include <string>

#include "base/strong_id.h"
#include "history/api/history.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/row_batch.h"

namespace lockstep {
namespace {

Status MoveListRow(HistoryStore& store, const HistoryKey& from, const HistoryKey& to) {
  std::string value;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto found, store.Get(from, value));
  if (!found) {
    return Status::Ok();
  }
  RowBatch rows;
  rows.Put(to, value);
  LOCKSTEP_RETURN_IF_ERROR(store.Write(rows));
  return store.Erase(from);
}

Status RepairListsOf(HistoryStore& store, AccountId account, SymbolId symbol) {
  const HistoryKey prefix = HistoryKey::Prefix(HistoryTable::kOrders, account, symbol);
  HistoryCursor cursor(store, prefix);
  const auto key_in = [&](ContractOrders list) -> HistoryKey {
    return HistoryKey::OfContractOrders(account, symbol, list)
        .Put64(KeyNumber64(cursor.key(), prefix.view().size()));
  };
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    // An unreadable row fails the queries that need it, not the start.
    if (StoredOrder order;
        DecodeOrder(cursor.value(), order).ok() && order.attributes.trailing_delta != 0) {
      LOCKSTEP_RETURN_IF_ERROR(
          MoveListRow(store, key_in(ContractOrders::kPlain), key_in(ContractOrders::kWithTrigger)));
    }
  }
  return cursor.status();
}

}  // namespace

Status RepairTrailingStops(HistoryStore& store, std::int64_t log_position) {
  std::string current;
  EncodeNumber(static_cast<std::uint64_t>(log_position), current);
  std::string repaired;
  LOCKSTEP_ASSIGN_OR_RETURN(const auto found, store.Get(RepairedPositionKey(), repaired));
  if (found && repaired == current) {
    return Status::Ok();
  }
  HistoryCursor lists(store, HistoryKey(HistoryTable::kContractOrders));
  for (bool more = lists.SeekToFirst(); more;) {
    const AccountId account(KeyNumber64(lists.key(), 1));
    const SymbolId symbol(KeyNumber32(lists.key(), 1 + 8));
    LOCKSTEP_RETURN_IF_ERROR(RepairListsOf(store, account, symbol));
    more = lists.Seek(
        HistoryKey::Prefix(HistoryTable::kContractOrders, account, symbol).Put8(UINT8_MAX));
  }
  return lists.status();
}

}  // namespace lockstep
