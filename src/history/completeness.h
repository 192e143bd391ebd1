// Knows whether history has the rows of every entry. There are two ways to lack some:
//
// - A gap: the log began later than history ended. It is recorded in the store.
// - A lost file of the database. Every few thousand rows, a write contains a numbered marker, and the
//   store counts the markers. If one is missing at a start, so are the rows around it.
//
// Threads: the writer's; first_gap: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>

#include "base/status.h"
#include "history/store/row_batch.h"
#include "history/store/store.h"

namespace lockstep {

struct HistoryGap {
  std::int64_t after = 0;  // positions of the log
  std::int64_t up_to = 0;
};

class Completeness {
 public:
  // kCorruption: a marker is missing. Cost: reads all markers.
  [[nodiscard]] Status Load(const HistoryStore& store);

  void AddGap(const HistoryGap& gap, RowBatch& rows);
  // Call this once for each write, when `rows` has all other rows.
  void Mark(RowBatch& rows);

  [[nodiscard]] std::optional<HistoryGap> first_gap() const;

 private:
  static constexpr std::size_t kRowsPerMarker = 20'000;

  std::uint64_t markers_ = 0;
  // RocksDB begins a new file at each start, so the first write has a marker.
  std::size_t unmarked_rows_ = kRowsPerMarker;
  mutable std::mutex mutex_;  // guards first_gap_
  std::optional<HistoryGap> first_gap_;
};

}  // namespace lockstep
