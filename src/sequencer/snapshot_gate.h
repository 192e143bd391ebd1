// A restart from a snapshot does not replay the log before it. So data derived from the log, such
// as history, must be durable up to the snapshot's position before the snapshot becomes valid.
#pragma once

#include <cstdint>
#include <functional>

#include "base/status.h"

namespace lockstep {

// Returns true once everything up to `position` is durable; on false, the caller retries later. An
// error means that the data will never be durable, so the snapshot is discarded. Called on the
// snapshot keeper's thread; must not block. Unset: there is nothing to check.
using DurabilityGate = std::function<Result<bool>(std::int64_t position)>;

}  // namespace lockstep
