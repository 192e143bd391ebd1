// Decides how old rows may become: a limited time before the newest stored entry.
//
// Time is that of the log, so a wrong clock of this machine removes nothing.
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
  // 0: forever.
  Retention(HistoryStore& store, std::int64_t keep_seconds)
      : store_(store), keep_ns_(keep_seconds * kNsPerSecond) {}

  // Call it after each write. `now_ns`: engine time of the newest stored entry. `open`: the open
  // orders in the store.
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
