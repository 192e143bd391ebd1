#include "history/store/list_rows.h"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

#include "base/limits.h"
#include "history/records/history_records.h"
#include "history/store/keys.h"
#include "history/store/row_range.h"

namespace lockstep {
namespace {

constexpr std::size_t kSymbolAt = 1 + 8;
constexpr std::size_t kListAt = kSymbolAt + 4;

// The symbols on which the account has had an order list.
Result<std::vector<SymbolId>> SymbolsOf(const HistoryStore& store, AccountId account) {
  std::vector<SymbolId> symbols;
  HistoryCursor cursor(store, HistoryKey(HistoryTable::kOrderLists).Put64(account.value()));
  for (bool more = cursor.SeekToFirst(); more;) {
    const SymbolId symbol(KeyNumber32(cursor.key(), kSymbolAt));
    symbols.push_back(symbol);
    more = symbol.value() != UINT32_MAX &&
           cursor.Seek(HistoryKey::Prefix(HistoryTable::kOrderLists, account,
                                          SymbolId(symbol.value() + 1)));
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return symbols;
}

Result<std::optional<StoredOrderList>> Read(const HistoryStore& store, AccountId account,
                                            SymbolId symbol, std::uint64_t list_id) {
  std::string value;
  const auto found = store.Get(
      HistoryKey::Prefix(HistoryTable::kOrderLists, account, symbol).Put64(list_id), value);
  if (!found) {
    return std::unexpected(found.error());
  }
  if (!*found) {
    return std::nullopt;
  }
  StoredOrderList list;
  list.account = account;
  list.symbol = symbol;
  list.list_id = list_id;
  LOCKSTEP_RETURN_IF_ERROR(DecodeOrderList(value, list));
  return list;
}

}  // namespace

Result<bool> HasOrderLists(const HistoryStore& store, AccountId account, SymbolId symbol) {
  HistoryCursor cursor(store, HistoryKey::Prefix(HistoryTable::kOrderLists, account, symbol));
  const bool has_any = cursor.SeekToFirst();
  const Status status = cursor.status();
  return status.ok() ? Result<bool>(has_any) : std::unexpected(status);
}

Result<std::optional<StoredOrderList>> FindOrderList(const HistoryStore& store, AccountId account,
                                                     std::uint64_t list_id) {
  const auto symbols = SymbolsOf(store, account);
  if (!symbols) {
    return std::unexpected(symbols.error());
  }
  for (const SymbolId symbol : *symbols) {
    if (auto list = Read(store, account, symbol, list_id); !list || *list) {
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
  const auto symbols = SymbolsOf(store, account);
  if (!symbols) {
    return std::unexpected(symbols.error());
  }
  std::string value;
  for (const SymbolId symbol : *symbols) {
    const auto found = store.Get(HistoryKey::OfListClientId(account, symbol, client_id), value);
    if (!found) {
      return std::unexpected(found.error());
    }
    if (!*found) {
      continue;
    }
    StoredClientId id;
    LOCKSTEP_RETURN_IF_ERROR(DecodeClientId(value, id));
    auto list = Read(store, account, symbol, id.order_id.value());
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
  const auto symbols = SymbolsOf(store, account);
  if (!symbols) {
    return std::unexpected(symbols.error());
  }
  std::vector<StoredOrderList> lists;
  for (const SymbolId symbol : *symbols) {
    const auto decode = [&](std::string_view key, std::string_view value, StoredOrderList& list) {
      list.account = account;
      list.symbol = symbol;
      list.list_id = KeyNumber64(key, kListAt);
      return DecodeOrderList(value, list);
    };
    const auto time_of = [](const StoredOrderList& list) { return list.created_ns; };
    auto found = ReadRowRange<StoredOrderList>(
        store, HistoryKey::Prefix(HistoryTable::kOrderLists, account, symbol), range, decode,
        time_of);
    if (!found) {
      return found;
    }
    std::ranges::move(*found, std::back_inserter(lists));
  }
  std::ranges::sort(lists, {}, &StoredOrderList::list_id);
  if (lists.size() > range.limit) {
    const auto excess = static_cast<std::ptrdiff_t>(lists.size() - range.limit);
    const bool from_oldest = range.from_id || range.start_ns;
    lists.erase(from_oldest ? lists.end() - excess : lists.begin(),
                from_oldest ? lists.end() : lists.begin() + excess);
  }
  return lists;
}

}  // namespace lockstep
