#include "history/symbol_import.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "history/store/candle_rows.h"
#include "history/store/history_records.h"

namespace lockstep {
namespace {

constexpr std::size_t kArrivingSymbolOffset = 1;
constexpr std::size_t kIntervalOffset = kArrivingSymbolOffset + 4;
constexpr std::size_t kShortestKey = 1 + 4 + 8;  // of a trade

Status NoRow() {
  return {StatusCode::kCorruption, "history: a row from another cluster cannot be read"};
}

// A row that is not complete yet: a start continues with it.
HistoryKey UnfinishedKey(SymbolId symbol) {
  return HistoryKey::OfMeta("row").Put32(symbol.value());
}

}  // namespace

Status SymbolImport::Load() {
  HistoryCursor cursor(store_, HistoryKey(HistoryTable::kComingOrders));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    coming_[SymbolId(KeyNumber32(cursor.key(), kArrivingSymbolOffset))].emplace(
        KeyNumber64(cursor.key(), kArrivingSymbolOffset + 4),
        KeyNumber64(cursor.key(), kArrivingSymbolOffset + 12));
  }
  return cursor.status();
}

Status SymbolImport::Take(SymbolId symbol, const MovedHistory& piece, RowBatch& rows) {
  std::string& row = rows_[symbol];
  const HistoryKey unfinished = UnfinishedKey(symbol);
  if (piece.is_first != 0) {
    row.clear();
  } else if (row.empty()) {
    if (const auto found = store_.Get(unfinished, row); !found) {
      return found.error();
    }
  }
  row.append(piece.bytes, std::min<std::size_t>(piece.length, MovedHistory::kMaxBytes));
  if (piece.is_last == 0) {
    rows.Put(unfinished, row);
    return Status::Ok();
  }
  if (piece.is_first == 0) {
    rows.Delete(unfinished);
  }
  return TakeRow(symbol, std::exchange(row, {}), rows);
}

Status SymbolImport::TakeRow(SymbolId symbol, std::string_view row, RowBatch& rows) {
  const std::size_t key_bytes = row.empty() ? 0 : static_cast<unsigned char>(row.front());
  if (key_bytes < kShortestKey || key_bytes > HistoryKey::kMaxBytes ||
      row.size() <= 1 + key_bytes) {
    return NoRow();
  }
  const HistoryKey key = HistoryKey::FromBytes(row.substr(1, key_bytes));
  const std::string_view value = row.substr(1 + key_bytes);
  if (MigratingSymbolOf(key.view()) != symbol) {
    return NoRow();
  }
  coming_.try_emplace(symbol);
  Status status;
  const auto table = static_cast<HistoryTable>(key.view().front());
  if (table == HistoryTable::kOrders) {
    status = TakeOrder(key, value, rows);
  } else if (table == HistoryTable::kCandles) {
    Candle candle{.open_ns =
                      static_cast<std::int64_t>(KeyNumber64(key.view(), kIntervalOffset + 1))};
    const auto base = static_cast<CandleInterval>(key.view()[kIntervalOffset]);
    if (std::ranges::find(kBaseIntervals, base) == kBaseIntervals.end()) {
      return NoRow();
    }
    status = DecodeCandle(value, candle);
    status = status.ok() ? trades_.Continue(symbol, base, candle) : status;
  }
  if (status.ok()) {
    rows.Put(key, value);
  }
  return status;
}

Status SymbolImport::TakeOrder(const HistoryKey& key, std::string_view value, RowBatch& rows) {
  StoredOrder order;
  if (Status status = DecodeOrder(value, order); !status.ok()) {
    return status;
  }
  const AccountId account(KeyNumber64(key.view(), 1));
  const SymbolId symbol(KeyNumber32(key.view(), 1 + 8));
  const OrderId order_id(KeyNumber64(key.view(), 1 + 8 + 4));
  const HistoryKey coming = HistoryKey::OfComingOrder(symbol, account, order_id);
  if (order.is_open) {
    if (coming_[symbol].emplace(account, order_id).second) {
      rows.Put(coming, {});
    }
  } else if (coming_[symbol].erase({account, order_id}) != 0) {
    rows.Delete(coming);
  }
  return Status::Ok();
}

bool SymbolImport::Open(SymbolId symbol, RowBatch& rows) {
  left_.erase(symbol);
  // An arriving symbol has an entry here even if it has no open order.
  const auto coming = coming_.extract(symbol);
  if (coming.empty()) {
    return false;
  }
  for (const auto& [account, order_id] : coming.mapped()) {
    rows.Put(HistoryKey::OfOrder(HistoryTable::kOpenOrders, account, symbol, order_id), {});
    rows.Delete(HistoryKey::OfComingOrder(symbol, account, order_id));
    open_.Add(account, symbol, order_id);
  }
  return true;
}

bool SymbolImport::Leave(SymbolId symbol, RowBatch& rows) {
  // It may have been on its way here when its move was called off.
  if (const auto coming = coming_.extract(symbol); !coming.empty()) {
    for (const auto& [account, order_id] : coming.mapped()) {
      rows.Delete(HistoryKey::OfComingOrder(symbol, account, order_id));
    }
  }
  if (!left_.insert(symbol).second) {
    return false;
  }
  const auto open = open_.Take(symbol);
  for (const auto& [order_id, account] : open) {
    rows.Delete(HistoryKey::OfOrder(HistoryTable::kOpenOrders, account, symbol, order_id));
  }
  return !open.empty();
}

}  // namespace lockstep
