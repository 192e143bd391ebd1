// A node whose data have become useless replaces them by another node's.
//
// Reasons: a majority has another digest; the log lacks entries that the other nodes have removed;
// an entry of the log is damaged. Steps:
// 1. The node records the reason in its data directory and restarts its process at once. So it
//    loses its leadership and gives no more answers from a wrong state.
// 2. Before it opens any data, it waits until a majority exists that does not need its data
//    (sequencer/members/heal_rule.h), and copies the data of one of these nodes.
// 3. The copy replaces the old data (backup/restore.h), which are kept as evidence if the disk
//    has enough space. Then the node starts normally.
//
// After any interruption, the next start continues. Keys and audit log belong to the node and stay.
// `lockstep cluster reseed` does the same by hand.
#pragma once

#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "node/config/exchange_config.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

// Call this before opening anything in the data directory. Finishes an interrupted reseed or
// healing, and starts a healing that is due. kUnavailable: SIGTERM or SIGINT arrived first;
// kAlreadyExists: another process uses the directory.
[[nodiscard]] Status PrepareNode(const ExchangeConfig& config);

// Only finishes an interrupted reseed or healing.
[[nodiscard]] Status FinishReseed(const std::string& data_directory);

// Records `why` and restarts the process, from any thread. Returns only if this node may not heal
// itself: `heal` is off, it is alone, or it has healed too often. The last reason is reported on
// stderr. `seen`: the status of this node and the others, for the evidence.
void HealByRestart(const ExchangeConfig& config, const std::string& why, const std::string& seen);

// AeronOptionsOf, plus the hook that heals the node if its log is damaged.
[[nodiscard]] AeronOptions HealingAeronOptions(const ExchangeConfig& config, const Clock& clock);

// Whether SIGTERM or SIGINT is pending. The process blocks these signals and handles them later.
[[nodiscard]] bool StopSignalWaits();

}  // namespace lockstep
