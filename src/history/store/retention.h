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
  // A `keep_seconds` of 0 keeps rows forever.
  Retention(HistoryStore& store, std::int64_t keep_seconds)
      : store_(store), keep_ns_(keep_seconds * kNsPerSecond) {}

  // Call after each write. `now_ns` is the engine time of the newest stored entry, and `open` holds
  // the store's open orders.
  [[nodiscard]] Status Advance(std::int64_t now_ns, const OpenOrderIndex& open) {
    return keep_ns_ == 0 || now_ns < next_ns_ ? Status::Ok() : Publish(now_ns, open);
  }

 private:
  [[nodiscard]] Status Publish(std::int64_t now_ns, const OpenOrderIndex& open);

  HistoryStore& store_;
  const std::int64_t keep_ns_;
  std::int64_t next_ns_ = 0;
};

}  // namespace lockstep
