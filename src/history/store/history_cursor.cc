#include "history/store/history_cursor.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string>

#include "history/blocks/block_cursor.h"
#include "history/blocks/bounded_iterator.h"
#include "history/store/group_cursor.h"
#include "history/store/unwritten_rows.h"

namespace lockstep {
namespace {

class UnwrittenCursor final : public RowSource {
 public:
  UnwrittenCursor(const UnwrittenRows::Rows& rows, const HistoryKey& prefix)
      : rows_(rows), prefix_(prefix) {}

  bool Seek(std::string_view key) override { return MoveTo(rows_.lower_bound(key)); }
  bool SeekBefore(std::string_view key) override { return MoveBefore(rows_.lower_bound(key)); }
  bool Next() override { return MoveTo(std::next(row_)); }
  bool Prev() override { return MoveBefore(row_); }
  [[nodiscard]] std::string_view key() const override { return row_->first; }
  [[nodiscard]] std::string_view value() const override { return row_->second; }
  [[nodiscard]] Status status() const override { return Status::Ok(); }

 private:
  using Place = UnwrittenRows::Rows::const_iterator;

  bool MoveTo(Place row) {
    row_ = row;
    return row != rows_.end() && key().starts_with(prefix_.view());
  }
  bool MoveBefore(Place row) { return row != rows_.begin() && MoveTo(std::prev(row)); }

  const UnwrittenRows::Rows& rows_;
  const HistoryKey prefix_;
  Place row_;
};

class SingleRowCursor final : public RowSource {
 public:
  SingleRowCursor(rocksdb::DB& database, std::string_view prefix)
      : rows_(database, std::string(prefix), KeyAfterPrefix(prefix)) {}

  // A seek visits every file. A search among packed rows would reach the same single row each time.
  bool Seek(std::string_view wanted) override {
    if (!sought_ || *sought_ > wanted || (rows_->Valid() && wanted > key())) {
      rows_->Seek(wanted);
      sought_ = wanted;
    }
    return rows_->Valid();
  }
  bool SeekBefore(std::string_view key) override {
    rows_.SeekBefore(key);
    return OnMoved();
  }
  bool Next() override {
    rows_->Next();
    return OnMoved();
  }
  bool Prev() override {
    rows_->Prev();
    return OnMoved();
  }
  [[nodiscard]] std::string_view key() const override { return rows_->key().ToStringView(); }
  [[nodiscard]] std::string_view value() const override { return rows_->value().ToStringView(); }
  [[nodiscard]] Status status() const override { return rows_.status(); }

 private:
  bool OnMoved() {
    sought_.reset();
    return rows_->Valid();
  }

  BoundedIterator rows_;
  // rows_ is at the first row from this key on. Empty after any move but a Seek.
  std::optional<std::string> sought_;
};

}  // namespace

HistoryCursor::HistoryCursor(const HistoryStore& store, const HistoryKey& prefix)
    : store_(store), prefix_(prefix) {
  if (store.db_ == nullptr) {
    status_ = HistoryStore::Closed();
    return;
  }
  const std::string_view bytes = prefix.view();
  if (store.unwritten() != nullptr) {
    sources_.emplace_back(
        std::make_unique<UnwrittenCursor>(store.unwritten()->Covering(prefix), prefix));
  }
  sources_.emplace_back(std::make_unique<SingleRowCursor>(*store.db_, bytes));
  if (HasBlocks(prefix.table())) {
    sources_.emplace_back(std::make_unique<BlockCursor>(*store.db_, bytes, SeriesOf(bytes)));
  }
  if (prefix.table() == HistoryTable::kOrders) {
    sources_.emplace_back(std::make_unique<GroupCursor>(*store.db_, store.segments_, bytes));
  }
}

void HistoryCursor::OnMoved(Source& source, bool has_row) {
  source.has_row = has_row;
  if (!has_row && status_.ok()) {
    status_ = store_.TrackRead(source.rows->status());
  }
}

bool HistoryCursor::Settle() {
  current_ = nullptr;
  for (Source& source : sources_) {
    source.is_at_key = source.has_row;
    if (!source.has_row) {
      continue;
    }
    const int order = current_ == nullptr ? 0 : source.rows->key().compare(key());
    if (current_ == nullptr || (is_forward_ ? order < 0 : order > 0)) {
      current_ = source.rows.get();
      std::for_each(sources_.data(), &source, [](Source& newer) { newer.is_at_key = false; });
    } else {
      source.is_at_key = order == 0;
    }
  }
  return current_ != nullptr && status_.ok();
}

bool HistoryCursor::SeekAll(bool is_forward, std::string_view key) {
  const std::string end = KeyAfterPrefix(prefix_.view());
  key = std::clamp<std::string_view>(key, prefix_.view(), end);
  is_forward_ = is_forward;
  for (Source& source : sources_) {
    OnMoved(source, status_.ok() && (is_forward ? key != end && source.rows->Seek(key)
                                                : source.rows->SeekBefore(key)));
  }
  return Settle();
}

bool HistoryCursor::Seek(const HistoryKey& key) { return SeekAll(true, key.view()); }

bool HistoryCursor::SeekForPrev(const HistoryKey& key) {
  return SeekAll(false, std::string(key.view()) + '\0');
}

// A search by time begins here. Its later seeks need not visit the sources that are empty.
bool HistoryCursor::SeekToLast() {
  const bool found = SeekAll(false, KeyAfterPrefix(prefix_.view()));
  std::erase_if(sources_, [](const Source& source) { return !source.has_row; });
  return found;
}

// After a change of direction, the sources that wait are on the wrong side of the current row.
bool HistoryCursor::Step(bool is_forward) {
  if (is_forward != is_forward_) {
    return SeekAll(is_forward, is_forward ? std::string(key()) + '\0' : std::string(key()));
  }
  for (Source& source : sources_) {
    if (source.is_at_key) {
      OnMoved(source, is_forward ? source.rows->Next() : source.rows->Prev());
    }
  }
  return Settle();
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
