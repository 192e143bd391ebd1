#include "history/store/history_cursor.h"

#include <algorithm>
#include <cstdint>
#include <iterator>

#include "history/blocks/bounded_iterator.h"

namespace lockstep {
namespace {

const UnwrittenRows::Rows& UnwrittenRowsOf(const HistoryStore& store, const HistoryKey& prefix) {
  static const UnwrittenRows::Rows none;
  return store.unwritten() == nullptr ? none : store.unwritten()->Covering(prefix);
}

}  // namespace

HistoryCursor::HistoryCursor(const HistoryStore& store, const HistoryKey& prefix)
    : prefix_(prefix), rows_(UnwrittenRowsOf(store, prefix)), written_(store, prefix) {}

HistoryCursor::Place HistoryCursor::Before(Place row) const {
  return row == rows_.begin() ? rows_.end() : std::prev(row);
}

bool HistoryCursor::Settle(bool is_forward, bool has_written, Place unwritten) {
  const bool has_unwritten =
      unwritten != rows_.end() && unwritten->first.starts_with(prefix_.view());
  unwritten_ = has_unwritten ? unwritten : rows_.end();
  has_written_ = has_written;
  is_forward_ = is_forward;
  is_at_written_ = has_written;
  is_at_unwritten_ = has_unwritten;
  if (has_written && has_unwritten) {
    const int order = written_.key().compare(unwritten->first);
    is_at_written_ = is_forward ? order <= 0 : order >= 0;
    is_at_unwritten_ = order == 0 || !is_at_written_;
  }
  return has_written || (has_unwritten && status().ok());
}

bool HistoryCursor::Seek(const HistoryKey& key) {
  return Settle(true, written_.Seek(key), rows_.lower_bound(std::max(key.view(), prefix_.view())));
}

bool HistoryCursor::SeekForPrev(const HistoryKey& key) {
  if (key.view() > prefix_.view() && !key.view().starts_with(prefix_.view())) {
    return SeekToLast();
  }
  return Settle(false, written_.SeekForPrev(key), Before(rows_.upper_bound(key.view())));
}

bool HistoryCursor::SeekToLast() {
  return Settle(false, written_.SeekToLast(),
                Before(rows_.lower_bound(KeyAfterPrefix(prefix_.view()))));
}

// After a change of direction, the source that waits is on the wrong side of the current row.
bool HistoryCursor::Next() {
  if (!is_forward_ && !rows_.empty() && !Seek(HistoryKey::FromBytes(key()))) {
    return false;
  }
  return Settle(true, is_at_written_ ? written_.Next() : has_written_,
                is_at_unwritten_ ? std::next(unwritten_) : unwritten_);
}

bool HistoryCursor::Prev() {
  if (is_forward_ && !rows_.empty() && !SeekForPrev(HistoryKey::FromBytes(key()))) {
    return false;
  }
  return Settle(false, is_at_written_ ? written_.Prev() : has_written_,
                is_at_unwritten_ ? Before(unwritten_) : unwritten_);
}

Result<std::vector<SymbolId>> SymbolsWithRows(const HistoryStore& store, HistoryTable table,
                                              AccountId account) {
  const HistoryKey prefix = HistoryKey(table).Put64(account.value());
  std::vector<SymbolId> symbols;
  HistoryCursor cursor(store, prefix);
  for (bool more = cursor.SeekToFirst(); more;) {
    const SymbolId symbol(KeyNumber32(cursor.key(), prefix.view().size()));
    symbols.push_back(symbol);
    more = symbol.value() != UINT32_MAX &&
           cursor.Seek(HistoryKey::Prefix(table, account, SymbolId(symbol.value() + 1)));
  }
  LOCKSTEP_RETURN_IF_ERROR(cursor.status());
  return symbols;
}

}  // namespace lockstep
