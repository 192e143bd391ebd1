// Healing: a node whose data has become unusable replaces it with a copy from another node.
//
// A node heals if a majority has a different digest, if its log lacks entries that the other nodes
// have purged, or if a log entry is damaged. The steps are:
// 1. The node records the reason in its data directory and restarts immediately. It thereby loses
//    leadership and stops serving from a wrong state.
// 2. Before it opens any data, it waits for a majority that does not need its data
//    (sequencer/members/heal_rule.h), and copies the data of one of those nodes.
// 3. The copy replaces the old data (recovery/backup/restore.h), which is kept as evidence if there
//    is disk space. Then the node starts normally.
//
// After any interruption, the next start resumes. The keys and the audit log belong to the node and
// are kept. `lockstep cluster reseed` does the same manually.
#pragma once

#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "node/config/exchange_config.h"
#include "sequencer/aeron/jvm/aeron_options.h"

namespace lockstep {

// Call before opening anything in the data directory. Finishes an interrupted reseed or heal, and
// does a heal or a rollback that is due. Returns kUnavailable if SIGTERM or SIGINT arrives first,
// and kAlreadyExists if another process uses the directory.
[[nodiscard]] Status PrepareNode(const ExchangeConfig& config);

// Only finishes an interrupted reseed or heal.
[[nodiscard]] Status FinishReseed(const std::string& data_directory);

// Records `why` and restarts the process; any thread may call this. Returns only if this node may
// not heal itself: `heal` is off, it is the only member, or it has healed too often (which is
// reported on stderr). `seen` is the status of this node and its peers, kept as evidence.
void HealByRestart(const ExchangeConfig& config, const std::string& why, const std::string& seen);

// AeronOptionsOf, plus the hooks that heal or restart the node.
[[nodiscard]] AeronOptions HealingAeronOptions(const ExchangeConfig& config, const Clock& clock);

}  // namespace lockstep
