// A node's knowledge that its cluster may have lost entries, until the log has a timeline for that.
#pragma once

#include <cstdint>

#include "protocol/timeline/timeline.h"

namespace lockstep {

struct LossNote {
  TimelineCause cause = TimelineCause::kNone;
  std::int64_t position = 0;  // where the surviving log ends
};

}  // namespace lockstep
