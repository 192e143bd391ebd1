// Makes a seed safe for the custody system and FIX clients, which may know entries that it lacks.
// docs/promotion.md has the reason for each change, and the operator's steps.
#pragma once

#include <cstdint>
#include <string>

#include "backup/backup_manifest.h"
#include "base/status.h"
#include "engine/config/engine_limits.h"
#include "node/promotion/seed_summary.h"

namespace lockstep {

// No connector pays a withdrawal with this claimant, and no customer can cancel one.
inline constexpr std::uint64_t kParkingClaimant = 999'999'999'999;

// Reads the seed's snapshot. kCorruption, kIoError.
[[nodiscard]] Result<SeedSummary> SummarizeSeed(const std::string& seed_directory,
                                                const EngineLimits& limits,
                                                const BackupManifest& manifest);

// Like SummarizeSeed. With custody or durable sessions, also rewrites the snapshot and updates `manifest`, which
// must not be in the directory yet. Equal seeds stay equal. After an error, discard the seed.
[[nodiscard]] Result<SeedSummary> GuardSeed(const std::string& seed_directory,
                                            const EngineLimits& limits, BackupManifest& manifest);

}  // namespace lockstep
