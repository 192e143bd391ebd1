#include "history/symbol_export.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <string>

#include "history/records/history_records.h"
#include "history/store/history_cursor.h"

namespace lockstep {
namespace {

using Reads = ExportCursor::Reads;

constexpr std::array kTables = {HistoryTable::kAggregateTrades,
                                HistoryTable::kClientIds,
                                HistoryTable::kAmendments,
                                HistoryTable::kFills,
                                HistoryTable::kFillsOfOrders,
                                HistoryTable::kChanges,
                                HistoryTable::kCandles,
                                HistoryTable::kOrders,
                                HistoryTable::kOrderLists,
                                HistoryTable::kListClientIds,
                                HistoryTable::kTrades,
                                HistoryTable::kPreventedMatches,
                                HistoryTable::kPreventionsOfOrders};
constexpr std::size_t kPartsInPage = 1'000;  // the last row may need a few more
constexpr std::size_t kLeavingSymbolOffset = 1;
constexpr std::size_t kLogPositionOffset = kLeavingSymbolOffset + 4;
constexpr std::string_view kMarker = "leaving";

template <class Part>
void Add(const Part& part, HistoryPage& page) {
  std::ranges::copy(BytesOfPart(part), page.parts.emplace_back().begin());
}

void AddRow(std::string_view key, std::string_view value, HistoryPage& page) {
  std::string row(1, static_cast<char>(key.size()));
  row += key;
  row += value;
  for (std::size_t at = 0; at < row.size(); at += MigratedHistory::kMaxBytes) {
    const std::size_t length = std::min(row.size() - at, MigratedHistory::kMaxBytes);
    MigratedHistory piece{.kind = MigratedHistory::kKind,
                          .is_first = at == 0 ? std::uint8_t{1} : std::uint8_t{0},
                          .is_last = at + length == row.size() ? std::uint8_t{1} : std::uint8_t{0},
                          .length = static_cast<std::uint8_t>(length),
                          .reserved = {},
                          .bytes = {}};
    row.copy(piece.bytes, length, at);
    Add(piece, page);
  }
}

MigratedOrder PartOf(AccountId account, OrderId id, const StoredOrder& order) {
  MigratedOrder part{
      .side = static_cast<std::uint8_t>(order.side),
      .type = static_cast<std::uint8_t>(order.type),
      .time_in_force = static_cast<std::uint8_t>(order.time_in_force),
      .self_trade_prevention = static_cast<std::uint8_t>(order.self_trade_prevention),
      .client_id_length = static_cast<std::uint8_t>(order.client_order_id.size()),
      .account = account.value(),
      .id = id.value(),
      .price_ticks = order.price,
      .leaves_lots = order.is_open ? order.leaves_quantity : 0,
      .quantity_lots = order.quantity,
      .cumulative_quote = order.cumulative_quote,
      .prevented_lots = order.prevented_quantity,
      .created_ns = order.created_ns,
      .stage = order.IsWorking() ? std::uint8_t{0} : std::uint8_t{1},
      // The frozen symbol's parts correct the orders that have a carry, or that round each fill.
      .rounds_once = 1};
  PutAttributes(order.attributes, part);
  order.client_order_id.copy(part.client_id, sizeof(part.client_id));
  return part;
}

HistoryKey ChangeKey(SymbolId symbol, std::int64_t log_position, std::uint32_t number) {
  return HistoryKey::Prefix(HistoryTable::kExportChanges, symbol)
      .Put64(static_cast<std::uint64_t>(log_position))
      .Put32(number);
}

HistoryKey MarkerOf(SymbolId symbol) { return HistoryKey::OfMeta(kMarker).Put32(symbol.value()); }

bool IsPublic(HistoryTable table) {
  return table == HistoryTable::kAggregateTrades || table == HistoryTable::kCandles ||
         table == HistoryTable::kTrades;
}

// The key prefix of the symbol's rows; in most tables, of one account's rows.
HistoryKey RowsOf(HistoryTable table, std::uint64_t account, SymbolId symbol) {
  return IsPublic(table) ? HistoryKey::Prefix(table, symbol)
                         : HistoryKey::Prefix(table, AccountId(account), symbol);
}

std::uint64_t AccountOf(HistoryTable table, std::string_view key) {
  return IsPublic(table) ? 0 : KeyNumber64(key, 1);
}

// Moves to the symbol's first row at or after the cursor.
bool FindRow(HistoryCursor& cursor, HistoryTable table, SymbolId symbol) {
  for (;;) {
    const SymbolId found = *MigratingSymbolOf(cursor.key());
    if (found == symbol) {
      return true;
    }
    if (IsPublic(table) && found > symbol) {
      return false;
    }
    const std::uint64_t account = AccountOf(table, cursor.key());
    if (!cursor.Seek(RowsOf(table, found < symbol ? account : account + 1, symbol))) {
      return false;
    }
  }
}

}  // namespace

Status SymbolExport::Load() {
  const HistoryKey marker = HistoryKey::OfMeta(kMarker);
  HistoryCursor cursor(store_, marker);
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    std::uint64_t log_position = 0;
    LOCKSTEP_RETURN_IF_ERROR(DecodeNumber(cursor.value(), log_position));
    exports_[SymbolId(KeyNumber32(cursor.key(), marker.view().size()))].since =
        static_cast<std::int64_t>(log_position);
  }
  return cursor.status();
}

void SymbolExport::Begin(SymbolId symbol, std::int64_t log_position, RowBatch& rows) {
  if (exports_.try_emplace(symbol, Export{.since = log_position, .orders = {}, .last_row = {}})
          .second) {
    std::string value;
    EncodeNumber(static_cast<std::uint64_t>(log_position), value);
    rows.Put(MarkerOf(symbol), value);
  }
}

Status SymbolExport::End(SymbolId symbol, RowBatch& rows) {
  if (exports_.erase(symbol) == 0) {
    return Status::Ok();
  }
  rows.Delete(MarkerOf(symbol));
  HistoryCursor cursor(store_, HistoryKey::Prefix(HistoryTable::kExportChanges, symbol));
  for (bool more = cursor.SeekToFirst(); more; more = cursor.Next()) {
    rows.Delete(HistoryKey::FromBytes(cursor.key()));
  }
  return cursor.status();
}

bool SymbolExport::ListChanges(std::int64_t log_position, RowBatch& rows) const {
  const std::size_t size = exports_.empty() ? 0 : rows.size();
  std::uint32_t number = 0;
  for (std::size_t i = 0; i < size; ++i) {
    const RowBatch::Row row = rows[i];
    const auto symbol = row.is_deletion ? std::nullopt : MigratingSymbolOf(row.key);
    if (symbol && exports_.contains(*symbol)) {
      const std::string key(row.key);  // the batch moves its rows when it grows
      rows.Put(ChangeKey(*symbol, log_position, ++number), key);
    }
  }
  return number != 0;
}

Result<HistoryPage> SymbolExport::Next(SymbolId symbol, const ExportCursor& after,
                                       std::int64_t stored) {
  const auto known = exports_.find(symbol);
  if (known == exports_.end()) {
    return std::unexpected(
        Status(StatusCode::kUnavailable, "history: the symbol is not migrating"));
  }
  HistoryPage page;
  page.after = after;
  if (after.position == 0 || after.position < known->second.since) {
    page.after = {.position = stored, .reads = Reads::kOpenOrders, .last = {}};
  }
  Status status;
  if (page.after.reads == Reads::kOpenOrders) {
    status = ReadOpenOrders(symbol, known->second, page);
  }
  if (status.ok() && page.after.reads == Reads::kRows) {
    status = ReadRows(symbol, known->second, page);
  }
  if (status.ok() && page.after.reads == Reads::kChanges) {
    status = ReadChanges(symbol, stored, page);
  }
  if (!status.ok()) {
    return std::unexpected(status);
  }
  page.more = page.after.reads != Reads::kChanges || !page.after.last.empty();
  return page;
}

// The target cluster needs the orders sorted by id, because it queues them in that order.
Status SymbolExport::ReadOpenOrders(SymbolId symbol, Export& state, HistoryPage& page) const {
  if (state.orders.empty() || page.after.last.empty()) {
    state.orders = open_.Of(symbol);
  }
  const OrderId last(page.after.last.empty() ? 0 : KeyNumber64(page.after.last, 0));
  auto next =
      std::ranges::upper_bound(state.orders, last, {}, &std::pair<OrderId, AccountId>::first);
  for (; next != state.orders.end() && page.parts.size() < kPartsInPage; ++next) {
    const auto& [id, account] = *next;
    LOCKSTEP_RETURN_IF_ERROR(
        AddOrder(HistoryKey::OfOrder(HistoryTable::kOrders, account, symbol, id), page));
    page.after.last = HistoryKey(HistoryTable::kOrders).Put64(id.value()).view().substr(1);
  }
  if (next == state.orders.end()) {
    state.orders = {};
    page.after.reads = Reads::kRows;
    page.after.last = static_cast<char>(kTables.front());
  }
  return Status::Ok();
}

Status SymbolExport::AddOrder(const HistoryKey& key, HistoryPage& page) const {
  std::string value;
  const auto found = store_.Get(key, value);
  if (!found || !*found) {
    return found ? Status::Ok() : found.error();
  }
  StoredOrder order;
  Status status = DecodeOrder(value, order);
  // Open orders with a modifier and members of order lists follow once the symbol is frozen.
  const bool follows_later = order.attributes.list_id != 0 || order.attributes.HasModifier();
  if (status.ok() && !(order.is_open && follows_later)) {
    Add(PartOf(AccountId(KeyNumber64(key.view(), 1)), OrderId(KeyNumber64(key.view(), 1 + 8 + 4)),
               order),
        page);
  }
  return status;
}

bool SymbolExport::IsNew(std::string_view key, const HistoryKey& rows, Export& state) const {
  if (!state.last_row.starts_with(rows.view())) {
    HistoryCursor cursor(store_, rows);
    state.last_row = cursor.SeekToLast() ? cursor.key() : key;
  }
  return key > state.last_row;
}

Status SymbolExport::ReadRows(SymbolId symbol, Export& state, HistoryPage& page) const {
  std::string& last = page.after.last;
  const auto* table = std::ranges::find(kTables, static_cast<HistoryTable>(last.front()));
  while (table != kTables.end() && page.parts.size() < kPartsInPage) {
    HistoryCursor cursor(store_, HistoryKey(*table));
    bool more = cursor.Seek(HistoryKey::FromBytes(last));
    if (more && cursor.key() == last) {
      more = cursor.Next();
    }
    while (more && FindRow(cursor, *table, symbol) && page.parts.size() < kPartsInPage) {
      const std::uint64_t account = AccountOf(*table, cursor.key());
      if (IsNew(cursor.key(), RowsOf(*table, account, symbol), state)) {
        more = !IsPublic(*table) && cursor.Seek(RowsOf(*table, account + 1, symbol));
        continue;
      }
      AddRow(cursor.key(), cursor.value(), page);
      last = cursor.key();
      more = cursor.Next();
    }
    LOCKSTEP_RETURN_IF_ERROR(cursor.status());
    if (page.parts.size() < kPartsInPage && ++table != kTables.end()) {
      last = static_cast<char>(*table);
    }
  }
  if (table == kTables.end()) {
    page.after.reads = Reads::kChanges;
    last.clear();
  }
  return Status::Ok();
}

Status SymbolExport::ReadChanges(SymbolId symbol, std::int64_t stored, HistoryPage& page) const {
  std::string& last = page.after.last;
  HistoryCursor cursor(store_, HistoryKey::Prefix(HistoryTable::kExportChanges, symbol));
  bool more = cursor.Seek(last.empty() ? ChangeKey(symbol, page.after.position + 1, 0)
                                       : HistoryKey::FromBytes(last));
  if (more && cursor.key() == last) {
    more = cursor.Next();
  }
  std::string value;
  for (; more && page.parts.size() < kPartsInPage; more = cursor.Next()) {
    const HistoryKey key = HistoryKey::FromBytes(cursor.value());
    LOCKSTEP_ASSIGN_OR_RETURN(const auto found, store_.Get(key, value));
    if (found) {
      AddRow(key.view(), value, page);
    }
    if (static_cast<HistoryTable>(key.view().front()) == HistoryTable::kOrders) {
      LOCKSTEP_RETURN_IF_ERROR(AddOrder(key, page));
    }
    const auto batch = [](std::string_view change) {
      return KeyNumber64(change, kLogPositionOffset);
    };
    if (!last.empty() && batch(last) != batch(cursor.key())) {
      page.after.position = static_cast<std::int64_t>(batch(last));
    }
    last = cursor.key();
  }
  if (!more) {
    page.after.position = std::max(page.after.position, stored);
    last.clear();
  }
  return cursor.status();
}

}  // namespace lockstep
