// *Guards* a state against lost entries that the custody system and FIX clients may have seen. That
// suspends withdrawals, parks unclaimed ones, takes back unused deposit addresses, skips payment
// ids and makes durable sessions reset. engine/timeline/loss_guards.cc gives the reasons, and
// docs/recover/standby.md#promote-the-standby the operator's steps.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "recovery/replay/seed_summary.h"

namespace lockstep {

// Whether the old log may have had entries after those that were replayed.
enum class LogTail : std::uint8_t { kMayBeLost, kComplete };

// Prepares a snapshot in a seed or a data directory as the start of a new log. If the tail may be
// lost, guards the state and replaces the file atomically. Equal states stay equal, and a second
// call changes nothing. kCorruption, kIoError.
[[nodiscard]] Result<SeedSummary> EndLogAtSnapshot(const std::string& directory,
                                                   std::int64_t position, LogTail tail,
                                                   const EngineLimits& limits);

}  // namespace lockstep
