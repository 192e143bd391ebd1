// Posts prices from several sources, each with its own key, to the index of a perpetual contract.
//
// A feed posts only when its source has sent or confirmed a price. If a source is silent or broken,
// the engine expires the feed's price, so no stale price props up the index.
// Threads: one per feed and one per venue connection, while RunFeeder runs.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct FeederOptions {
  std::vector<std::string> addresses;  // nodes of the contract's cluster, or edges; tried in turn
  std::string symbol;
  // Per feed: the file with apiKey and secretKey, and the source (see price_source.h).
  std::vector<std::pair<std::string, std::string>> feeds;
  std::int64_t interval_ms = 500;
};

// Runs until `stop` is set or all sources are exhausted. Returns the number of accepted prices.
// Fails before posting anything if a key or a source cannot be read.
[[nodiscard]] Result<std::uint64_t> RunFeeder(const FeederOptions& options,
                                              const std::atomic<bool>& stop);

}  // namespace lockstep
