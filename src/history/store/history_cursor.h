// Reads the rows with a given key prefix, in key order. An unwritten row that the store shows replaces
// a written one with the same key.
//
// Threads: the same as HistoryStore.
#pragma once

#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/store/keys.h"
#include "history/store/store.h"
#include "history/store/unwritten_rows.h"
#include "history/store/written_cursor.h"

namespace lockstep {

class HistoryCursor {
 public:
  HistoryCursor(const HistoryStore& store, const HistoryKey& prefix);

  // Moves to the first row at or after `key`, the last row at or before it, or the first or last
  // row of the prefix. Returns false if there is none.
  bool Seek(const HistoryKey& key);
  bool SeekForPrev(const HistoryKey& key);
  bool SeekToFirst() { return Seek(prefix_); }
  bool SeekToLast();
  bool Next();
  bool Prev();

  // The current row's key and value, valid until the cursor moves.
  [[nodiscard]] std::string_view key() const {
    return is_at_unwritten_ ? unwritten_->first : written_.key();
  }
  [[nodiscard]] std::string_view value() const {
    return is_at_unwritten_ ? unwritten_->second : written_.value();
  }
  // The read error, after which the cursor finds nothing more; Ok at the end of the rows.
  // kUnavailable if the store is closed.
  [[nodiscard]] Status status() const { return written_.status(); }

 private:
  using Place = UnwrittenRows::Rows::const_iterator;

  [[nodiscard]] Place Before(Place row) const;
  // Finishes a move, with the new row of each source. Picks the source with the current row.
  bool Settle(bool is_forward, bool has_written, Place unwritten);

  const HistoryKey prefix_;
  const UnwrittenRows::Rows& rows_;
  WrittenCursor written_;
  Place unwritten_;  // the end of rows_: no row
  bool has_written_ = false;
  bool is_forward_ = true;  // the direction of the last move
  // Which sources are at the current key. A source that is not waits at its next row.
  bool is_at_written_ = false;
  bool is_at_unwritten_ = false;
};

// The symbols on which the account has a row, sorted. The table's keys must begin with both.
[[nodiscard]] Result<std::vector<SymbolId>> SymbolsWithRows(const HistoryStore& store,
                                                            HistoryTable table, AccountId account);

}  // namespace lockstep
