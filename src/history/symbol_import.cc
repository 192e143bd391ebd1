#include "history/symbol_import.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "history/records/history_records.h"
#include "history/store/candle_rows.h"
#include "history/store/history_cursor.h"

namespace lockstep {
namespace {

constexpr std::size_t kArrivingSymbolOffset = 1;
constexpr std::size_t kIntervalOffset = kArrivingSymbolOffset + 4;
constexpr std::size_t kMinKeyBytes = 1 + 4 + 8;  // a trade's key

Status MalformedRow() {
  return {StatusCode::kCorruption, "history: a row from another cluster cannot be read"};
}

// Holds a partly received row, so that the import can resume after a restart.
HistoryKey UnfinishedKey(SymbolId symbol) {
  return HistoryKey::OfMeta("row").Put32(symbol.value());
}

}  // namespace

Status SymbolImport::Load() {
  LOCKSTEP_RETURN_IF_ERROR(departed_.Load());
  HistoryCursor cursor(store_, HistoryKey(HistoryTable::kStagedOrders));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    staged_orders_[SymbolId(KeyNumber32(cursor.key(), kArrivingSymbolOffset))].emplace(
        KeyNumber64(cursor.key(), kArrivingSymbolOffset + 4),
        KeyNumber64(cursor.key(), kArrivingSymbolOffset + 12));
  }
  return cursor.status();
}

Status SymbolImport::Take(SymbolId symbol, const MigratedHistory& piece, RowBatch& rows) {
  std::string& row = rows_[symbol];
  const HistoryKey unfinished = UnfinishedKey(symbol);
  if (piece.is_first != 0) {
    row.clear();
  } else if (row.empty()) {
    if (const auto found = store_.Get(unfinished, row); !found) {
      return found.error();
    }
  }
  row.append(piece.bytes, std::min<std::size_t>(piece.length, MigratedHistory::kMaxBytes));
  if (piece.is_last == 0) {
    rows.Put(unfinished, row);
    return Status::Ok();
  }
  if (piece.is_first == 0) {
    rows.Delete(unfinished);
  }
  return ImportRow(symbol, std::exchange(row, {}), rows);
}

Status SymbolImport::ImportRow(SymbolId symbol, std::string_view row, RowBatch& rows) {
  const std::size_t key_bytes = row.empty() ? 0 : static_cast<unsigned char>(row.front());
  if (key_bytes < kMinKeyBytes || key_bytes > HistoryKey::kMaxBytes ||
      row.size() <= 1 + key_bytes) {
    return MalformedRow();
  }
  const HistoryKey key = HistoryKey::FromBytes(row.substr(1, key_bytes));
  const std::string_view value = row.substr(1 + key_bytes);
  if (MigratingSymbolOf(key.view()) != symbol) {
    return MalformedRow();
  }
  staged_orders_.try_emplace(symbol);
  Status status;
  const auto table = static_cast<HistoryTable>(key.view().front());
  if (table == HistoryTable::kOrders) {
    status = ImportOrder(key, value, rows);
  } else if (table == HistoryTable::kCandles) {
    Candle candle{.open_ns =
                      static_cast<std::int64_t>(KeyNumber64(key.view(), kIntervalOffset + 1))};
    const auto base = static_cast<CandleInterval>(key.view()[kIntervalOffset]);
    if (std::ranges::find(kBaseIntervals, base) == kBaseIntervals.end()) {
      return MalformedRow();
    }
    status = DecodeCandle(value, candle);
    status = status.ok() ? trades_.Continue(symbol, base, candle) : status;
  }
  if (status.ok()) {
    rows.Put(key, value);
  }
  return status;
}

Status SymbolImport::ImportOrder(const HistoryKey& key, std::string_view value, RowBatch& rows) {
  StoredOrder order;
  LOCKSTEP_RETURN_IF_ERROR(DecodeOrder(value, order));
  const AccountId account(KeyNumber64(key.view(), 1));
  const SymbolId symbol(KeyNumber32(key.view(), 1 + 8));
  const OrderId order_id(KeyNumber64(key.view(), 1 + 8 + 4));
  const HistoryKey staged = HistoryKey::OfStagedOrder(symbol, account, order_id);
  departed_.OnImported(symbol, account, order_id);
  if (order.is_open) {
    if (staged_orders_[symbol].emplace(account, order_id).second) {
      rows.Put(staged, {});
    }
  } else if (staged_orders_[symbol].erase({account, order_id}) != 0) {
    rows.Delete(staged);
  }
  return Status::Ok();
}

Result<bool> SymbolImport::Open(SymbolId symbol, std::int64_t time_ns, RowBatch& rows) {
  left_.erase(symbol);
  // An arriving symbol has an entry here even if it has no open order.
  auto staged = staged_orders_.extract(symbol);
  const auto orders = staged.empty() ? DepartedOrders::Orders() : std::move(staged.mapped());
  for (const auto& [account, order_id] : orders) {
    rows.Put(HistoryKey::OfOrder(HistoryTable::kOpenOrders, account, symbol, order_id), {});
    rows.Delete(HistoryKey::OfStagedOrder(symbol, account, order_id));
    open_.Add(account, symbol, order_id);
  }
  LOCKSTEP_RETURN_IF_ERROR(departed_.ExpireLost(symbol, open_, time_ns, rows));
  return !staged.empty();
}

bool SymbolImport::Leave(SymbolId symbol, RowBatch& rows) {
  // The symbol may have been migrating here when the migration was aborted.
  if (const auto staged = staged_orders_.extract(symbol); !staged.empty()) {
    for (const auto& [account, order_id] : staged.mapped()) {
      rows.Delete(HistoryKey::OfStagedOrder(symbol, account, order_id));
    }
    departed_.Add(symbol, std::move(staged.mapped()), rows);
  }
  if (!left_.insert(symbol).second) {
    return false;
  }
  const auto open = open_.Take(symbol);
  DepartedOrders::Orders departed;
  for (const auto& [order_id, account] : open) {
    departed.emplace(account, order_id);
    rows.Delete(HistoryKey::OfOrder(HistoryTable::kOpenOrders, account, symbol, order_id));
  }
  departed_.Add(symbol, std::move(departed), rows);
  return !open.empty();
}

}  // namespace lockstep
