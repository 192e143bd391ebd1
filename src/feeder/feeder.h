// Posts the prices of several sources to the index of a perpetual contract, each with its own key.
//
// A feed posts only what its source has said since the last time. So when a source is silent or
// broken, its price dies in the engine, and no old price holds up the index.
// Threads: one for each feed, while RunFeeder runs.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "base/status.h"

namespace lockstep {

struct FeederOptions {
  std::vector<std::string> addresses;  // nodes of the contract's cluster, or edges; tried in turn
  std::string symbol;
  // The file with apiKey and secretKey, and the source as price_source.h describes it.
  std::vector<std::pair<std::string, std::string>> feeds;
  std::int64_t interval_ms = 500;
  // Gets a line whenever a feed begins to post, or fails in another way than before. Any thread.
  std::function<void(const std::string&)> tell;
};

// Runs until `stop` is set or all sources have ended, and returns how many prices were accepted.
// Errors, before anything is posted: a key or a source cannot be read.
[[nodiscard]] Result<std::uint64_t> RunFeeder(const FeederOptions& options,
                                              const std::atomic<bool>& stop);

}  // namespace lockstep
