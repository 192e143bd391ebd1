// Rebuilds history from the log when it is damaged or ends before the newest snapshot.
//
// Threads: the main thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// Renames DATA/history to history.old, history.old-2 and so on. May fail with kIoError.
[[nodiscard]] Status SetHistoryAside(const std::string& data_directory);
// Sets history aside and replaces it with an empty one, which the next start fills.
[[nodiscard]] Status DiscardHistory(const std::string& data_directory);

// The first position of the log in the data directory. Empty if there is no readable log.
[[nodiscard]] std::optional<std::int64_t> LogStartOf(const ExchangeConfig& config);

// Whether to discard a history that failed to open for `reason`. A standalone exchange does so only
// if its log is complete; a cluster node can also copy another node's history.
[[nodiscard]] bool MayDiscardHistory(const ExchangeConfig& config, const Status& reason);

// Moves newer snapshots to DATA/snapshots.old, so that the next replay starts at or before
// `stored`, where history ends. Does nothing if the log does not reach back that far; history then
// records the gap. May fail with kIoError.
[[nodiscard]] Status PrepareHistoryReplay(const ExchangeConfig& config, std::int64_t stored);

}  // namespace lockstep
