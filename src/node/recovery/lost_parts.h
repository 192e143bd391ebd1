// What happens when a part of the data directory has been lost: the log, the history or the audit
// log.
//
// If Lockstep just created the missing part, it would look like a market without orders, a market
// without a past, or operators who never did anything. DATA/contents says which parts existed
// (store/directory_contents.h). An exchange also notices that its log is missing when there are
// snapshots or history rows, which come from a log.
//
// `lockstep exchange`:
//
// - Lost log: it refuses to start. With --begin-anew it continues from the newest snapshot, without
//   anything that happened later.
// - Lost history: it is made again from the log, if the log reaches back to the beginning.
//   Otherwise the exchange refuses to start. With --begin-anew it makes the history again as far
//   back as the log reaches.
//
// `lockstep node`:
//
// - Lost log or history: the node takes the data of another node (node_heal.h), or refuses to start
//   if healing is turned off or it is the only member. With --begin-anew it starts like a node with
//   an empty disk if the log is lost, and continues from the newest snapshot if only the history is
//   lost.
//
// Both, for a lost audit log: they refuse to start. With --begin-anew a new chain begins with
// line 1.
//
// An empty directory has lost nothing. Call these functions from the thread that starts the
// process.
#pragma once

#include "base/status.h"
#include "node/config/exchange_config.h"

namespace lockstep {

// Checks the data directory of `lockstep exchange`. Call it before anything in that directory is
// opened. kNotFound: a part is lost, and nothing was changed. The message names the part and says
// what you can do.
[[nodiscard]] Status CheckExchangeParts(const ExchangeConfig& config);

// Does the same for `lockstep node`. The caller has locked the directory. If another node can
// replace what is lost, this only records that the node must heal.
[[nodiscard]] Status CheckNodeParts(const ExchangeConfig& config);

// Records that all parts exist, so that later starts notice a loss. Call it when the process has
// started to serve. If the record cannot be written, a later loss may go unnoticed, and stderr says
// so.
void NoteParts(const ExchangeConfig& config);

}  // namespace lockstep
