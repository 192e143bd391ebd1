// Reads an engine's records for one request. For a commit, it only looks up the outcome.
//
// Cost: bounded, because orders wait meanwhile. A page ends after 256 records or 16 KiB.
// Threads: the engine's.
#pragma once

#include <cstdint>

#include "services/store/record_messages.h"

namespace lockstep {

class MatchingEngine;

[[nodiscard]] RecordResponse ReadRecords(const MatchingEngine& engine, const RecordRequest& request,
                                         std::uint32_t capacity_mib);

}  // namespace lockstep
