// Removes the start of a member's log, on an operator's request or once nobody needs it.
//
// Threads: the main thread calls Step; any thread may call Request.
#pragma once

#include <atomic>
#include <cstdint>

#include "base/clock.h"
#include "base/status.h"
#include "node/cluster/log_feed.h"
#include "node/config/exchange_config.h"
#include "node/recovery/node_backup.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/members/peer_watcher.h"

namespace lockstep {

class LogPurger {
 public:
  // All parts must outlive the purger.
  struct Parts {
    const ExchangeConfig& config;
    const Clock& clock;
    AeronSequencer& sequencer;
    const PeerWatcher& peers;
    const NodeBackup& backup;
    LogFeed& feed;
  };
  explicit LogPurger(const Parts& parts) : parts_(parts) {}

  // Schedules a purge. kInvalidArgument: a restart needs the log before `position`.
  [[nodiscard]] Status Request(std::int64_t position);
  // Call a few times a second.
  void Step(std::uint32_t rules);

 private:
  void ForgetOldSnapshots(std::uint32_t rules);
  void PurgeIfDue();
  // Returns false if the purge cannot run now and must be retried.
  bool Purge(std::int64_t position);

  const Parts parts_;
  std::atomic<std::int64_t> requested_{0};
  // Event readers need the log from kept_from_, as computed for the snapshot at kept_for_snapshot_.
  std::int64_t kept_from_ = 0;
  std::int64_t kept_for_snapshot_ = -1;
  std::int64_t purged_for_ = 0;  // log position of the last purge
  std::int64_t forgotten_before_ = 0;
  std::int64_t unheld_ns_ = parts_.clock.MonotonicNs();  // when backups last allowed a purge
};

}  // namespace lockstep
