// Reads the rows with a given key prefix, in key order, wherever they are kept. Of two rows with the
// same key, an unwritten one replaces a single one, and a single one replaces a packed one.
//
// Threads: the same as HistoryStore.
#pragma once

#include <memory>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/blocks/row_source.h"
#include "history/store/keys.h"
#include "history/store/store.h"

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
  bool Next() { return Step(true); }
  bool Prev() { return Step(false); }

  // The current row's key and value, valid until the cursor moves.
  [[nodiscard]] std::string_view key() const { return current_->key(); }
  [[nodiscard]] std::string_view value() const { return current_->value(); }
  // The read error, after which the cursor finds nothing more; Ok at the end of the rows.
  // kUnavailable if the store is closed.
  [[nodiscard]] Status status() const { return status_; }

 private:
  struct Source {
    std::unique_ptr<RowSource> rows;
    bool has_row = false;
    bool is_at_key = false;  // false: the source is already at its next row, or has none
  };

  bool SeekAll(bool is_forward, std::string_view key);
  bool Step(bool is_forward);
  void OnMoved(Source& source, bool has_row);
  // Finishes a move: picks the source with the current row.
  bool Settle();

  const HistoryStore& store_;
  const HistoryKey prefix_;
  std::vector<Source> sources_;  // the newest first
  const RowSource* current_ = nullptr;
  bool is_forward_ = true;  // the direction of the last move
  Status status_;           // the first error
};

// The symbols on which the account has a row, sorted. The table's keys must begin with both.
[[nodiscard]] Result<std::vector<SymbolId>> SymbolsWithRows(const HistoryStore& store,
                                                            HistoryTable table, AccountId account);

}  // namespace lockstep
