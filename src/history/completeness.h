// Tracks whether history has the rows of every log entry. Rows can be missing for two reasons:
//
// - A gap: the log starts after history ends. The store records the gap.
// - A lost database file. Every few thousand rows, a write includes a numbered marker, and the
//   store counts the markers. If a marker is missing at startup, so are the rows around it.
//
// Threads: first_gap runs on any thread, all other methods on the history thread.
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
  std::int64_t after = 0;  // log positions
  std::int64_t up_to = 0;
};

// Sets `up_to` to the end of the last stored gap, if there is a gap.
[[nodiscard]] Status ReadLastGapEnd(const HistoryStore& store, std::uint64_t& up_to);

class Completeness {
 public:
  // Returns kCorruption if a marker is missing. Cost: reads all markers.
  [[nodiscard]] Status Load(const HistoryStore& store);

  void AddGap(const HistoryGap& gap, RowBatch& rows);
  // Call once per write, after all other rows are in `rows`.
  void Mark(RowBatch& rows);

  [[nodiscard]] std::optional<HistoryGap> first_gap() const;

 private:
  static constexpr std::size_t kRowsPerMarker = 20'000;

  std::uint64_t markers_ = 0;
  // RocksDB opens a new file at every startup, so the first write needs a marker.
  std::size_t unmarked_rows_ = kRowsPerMarker;
  mutable std::mutex mutex_;  // guards first_gap_
  std::optional<HistoryGap> first_gap_;
};

}  // namespace lockstep
