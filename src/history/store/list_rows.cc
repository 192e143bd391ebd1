#include "history/store/list_rows.h"

#include <cstddef>
#include <string>
#include <utility>

#include "base/limits.h"
#include "history/api/merge_range.h"
#include "history/records/history_records.h"
#include "history/store/history_cursor.h"
#include "history/store/keys.h"
#include "history/store/row_range.h"

namespace lockstep {
namespace {

constexpr std::size_t kListAt = 1 + 8 + 4;

}  // namespace

Result<std::optional<StoredOrderList>> ReadOrderList(const HistoryStore& store, AccountId account,
                                                     SymbolId symbol, std::uint64_t list_id) {
  std::string value;
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto found,
      store.Get(HistoryKey::Prefix(HistoryTable::kOrderLists, account, symbol).Put64(list_id),
                value));
  if (!found) {
    return std::nullopt;
  }
  StoredOrderList list;
  list.account = account;
  list.symbol = symbol;
  list.list_id = list_id;
  LOCKSTEP_RETURN_IF_ERROR(DecodeOrderList(value, list));
  return list;
}

Result<bool> HasOrderLists(const HistoryStore& store, AccountId account, SymbolId symbol) {
  HistoryCursor cursor(store, HistoryKey::Prefix(HistoryTable::kOrderLists, account, symbol));
  const bool has_any = cursor.SeekToFirst();
  const Status status = cursor.status();
  return status.ok() ? Result<bool>(has_any) : std::unexpected(status);
}

Result<std::optional<StoredOrderList>> FindOrderList(const HistoryStore& store, AccountId account,
                                                     std::uint64_t list_id) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto symbols,
                            SymbolsWithRows(store, HistoryTable::kOrderLists, account));
  for (const SymbolId symbol : symbols) {
    if (auto list = ReadOrderList(store, account, symbol, list_id); !list || *list) {
      return list;
    }
  }
  return std::nullopt;
}

Result<std::optional<StoredOrderList>> FindOrderListByClientId(const HistoryStore& store,
                                                               AccountId account,
                                                               std::string_view client_id) {
  std::optional<StoredOrderList> newest;
  if (client_id.empty() || client_id.size() > limits::kMaxClientOrderIdBytes) {
    return newest;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto symbols,
                            SymbolsWithRows(store, HistoryTable::kOrderLists, account));
  std::string value;
  for (const SymbolId symbol : symbols) {
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto found, store.Get(HistoryKey::OfListClientId(account, symbol, client_id), value));
    if (!found) {
      continue;
    }
    StoredClientId id;
    LOCKSTEP_RETURN_IF_ERROR(DecodeClientId(value, id));
    auto list = ReadOrderList(store, account, symbol, id.order_id.value());
    if (!list) {
      return list;
    }
    if (*list && (!newest || (*list)->list_id > newest->list_id)) {
      newest = std::move(*list);
    }
  }
  return newest;
}

Result<std::vector<StoredOrderList>> ReadOrderLists(const HistoryStore& store, AccountId account,
                                                    const HistoryRange& range) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto symbols,
                            SymbolsWithRows(store, HistoryTable::kOrderLists, account));
  Status status;
  const auto read = [&](std::size_t source, const HistoryRange& share) {
    const SymbolId symbol = symbols[source];
    const auto decode = [&](std::string_view key, std::string_view value, StoredOrderList& list) {
      list.account = account;
      list.symbol = symbol;
      list.list_id = KeyNumber64(key, kListAt);
      return DecodeOrderList(value, list);
    };
    const auto time_of = [](const StoredOrderList& list) { return list.created_ns; };
    auto found = ReadRowRange<StoredOrderList>(
        store, HistoryKey::Prefix(HistoryTable::kOrderLists, account, symbol), share, decode,
        time_of);
    if (!found) {
      status = found.error();
    }
    return std::move(found).value_or(std::vector<StoredOrderList>());
  };
  auto lists = MergeSources(symbols.size(), range, &StoredOrderList::list_id, read);
  LOCKSTEP_RETURN_IF_ERROR(status);
  return lists;
}

}  // namespace lockstep
