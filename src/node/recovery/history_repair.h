// Makes history again from the log, when it is damaged or ends before the newest snapshot.
//
// Threads: the one that starts the process.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// Renames DATA/history to history.old, history.old-2 and so on. kIoError.
[[nodiscard]] Status SetHistoryAside(const std::string& data_directory);
// The same, and puts an empty history in its place, which the next start fills.
[[nodiscard]] Status DiscardHistory(const std::string& data_directory);

// The position at which the log in the data directory begins; nothing: there is no readable log.
[[nodiscard]] std::optional<std::int64_t> LogStartOf(const ExchangeConfig& config);

// Whether a history that could not be opened for this reason is discarded. An exchange discards it
// only if its log is whole; a node can also take the history of another node.
[[nodiscard]] bool MayDiscardHistory(const ExchangeConfig& config, const Status& reason);

// Lets the next replay begin at or before `stored`, where history ends: moves newer snapshots to
// DATA/snapshots.old. Changes nothing if the log does not reach back so far; history then records
// the gap. kIoError.
[[nodiscard]] Status ReplayWhatHistoryLacks(const ExchangeConfig& config, std::int64_t stored);

}  // namespace lockstep
