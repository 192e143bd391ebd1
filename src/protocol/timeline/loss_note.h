// A node's note that its cluster may have lost entries. It lasts until the log begins a timeline.
#pragma once

#include <cstdint>

#include "protocol/timeline/timeline.h"

namespace lockstep {

struct LossNote {
  TimelineCause cause = TimelineCause::kNone;
  std::int64_t position = 0;  // where the surviving log ends
};

}  // namespace lockstep
