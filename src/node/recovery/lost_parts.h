// What happens when the log, the history or the audit log is missing from the data directory.
//
// Silently recreating the missing part would show a market without orders, a market without
// history, or an empty audit trail. DATA/contents lists which parts existed
// (services/store/directory_contents.h). An exchange also detects a missing log from snapshots or
// history rows, which can only have come from a log.
//
// `lockstep exchange`:
//
// - Lost log: the exchange refuses to start. With --begin-anew it continues from the newest
//   snapshot and loses everything after it.
// - Lost history: the exchange rebuilds it if the log reaches back to the beginning, and otherwise
//   refuses to start. With --begin-anew it rebuilds history as far back as the log reaches.
//
// `lockstep node`:
//
// - Lost log or history: the node copies another node's data (node_heal.h), or refuses to start if
//   healing is off or it is the only member. With --begin-anew it starts like a node with an empty
//   disk if the log is lost, and continues from the newest snapshot if only history is lost.
//
// Both refuse to start if the audit log is lost. With --begin-anew a new chain starts at line 1.
//
// An empty directory has lost nothing. Call these functions from the main thread.
#pragma once

#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// Checks the data directory of `lockstep exchange`. Call before anything in it is opened. Returns
// kNotFound and changes nothing if a part is lost; the message names the part and the remedies.
[[nodiscard]] Status CheckExchangeParts(const ExchangeConfig& config);

// Does the same for `lockstep node`. The caller must hold the directory lock. If another node can
// replace the lost part, this only records that the node must heal.
[[nodiscard]] Status CheckNodeParts(const ExchangeConfig& config);

// Records that all parts exist, so that later starts detect a loss. Call once the process is
// serving. If the record cannot be written, warns on stderr that a later loss may go undetected.
void RecordParts(const ExchangeConfig& config);

}  // namespace lockstep
