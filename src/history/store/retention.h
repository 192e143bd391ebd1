// Sets the retention cutoff: a fixed period before the newest stored entry.
//
// The cutoff follows the log's time, so a wrong clock on this machine removes nothing.
// Threads: one.
#pragma once

#include <cstdint>

#include "base/status.h"
#include "base/time_units.h"
#include "history/store/open_order_index.h"
#include "history/store/store.h"

namespace lockstep {

class Retention {
 public:
  // A `keep_seconds` of 0 keeps rows forever, except for event rows (kept_rows.h).
  Retention(HistoryStore& store, std::int64_t keep_seconds)
      : store_(store), keep_ns_(keep_seconds * kNsPerSecond) {}

  // Call after each write. `now_ns` is the engine time of the newest stored entry, and `open` holds
  // the store's open orders. `has_sessions`: a durable session exists, so event rows accumulate.
  [[nodiscard]] Status Advance(std::int64_t now_ns, const OpenOrderIndex& open, bool has_sessions);

 private:
  [[nodiscard]] Status Publish(std::int64_t now_ns, const OpenOrderIndex& open);

  HistoryStore& store_;
  const std::int64_t keep_ns_;
  std::int64_t next_ns_ = 0;
};

}  // namespace lockstep
