// The part of a HistoryCursor that reads RocksDB: it merges the single rows with those in blocks. Its
// methods are those of HistoryCursor.
#pragma once

#include <memory>
#include <optional>
#include <string_view>

#include "base/status.h"
#include "history/store/keys.h"
#include "history/store/store.h"

namespace lockstep {

class BlockCursor;
class BoundedIterator;

class WrittenCursor {
 public:
  WrittenCursor(const HistoryStore& store, const HistoryKey& prefix);
  ~WrittenCursor();
  WrittenCursor(const WrittenCursor&) = delete;
  WrittenCursor& operator=(const WrittenCursor&) = delete;

  bool Seek(const HistoryKey& key);
  bool SeekForPrev(const HistoryKey& key);
  bool SeekToLast();
  bool Next();
  bool Prev();

  [[nodiscard]] std::string_view key() const;
  [[nodiscard]] std::string_view value() const;
  [[nodiscard]] Status status() const { return status_; }

 private:
  // Finishes a move: checks both sources for errors, and picks the one with the current row.
  bool Settle(bool is_forward, bool has_packed);

  const HistoryStore& store_;
  std::unique_ptr<BoundedIterator> single_;  // null: the store is closed
  std::unique_ptr<BlockCursor> packed_;      // null: the table has no blocks
  bool is_forward_ = true;                   // the direction of the last move
  bool has_packed_ = false;                  // packed_ is at a row
  // Which sources are at the current key. A source that is not waits at its next row.
  bool is_at_single_ = false;
  bool is_at_packed_ = false;
  // single_ is at the first row from this key on. Empty after any move but a Seek.
  std::optional<HistoryKey> sought_;
  Status status_;  // the first error
};

}  // namespace lockstep
