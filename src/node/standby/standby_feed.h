// The thread that downloads the cluster's log into a standby's sequencer.
//
// If the cluster has purged that log, or the standby's history is incomplete, the thread downloads
// a new base copy while the standby serves its old data. It then restarts the process.
// Threads: the owner calls Start; any thread may call the other methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "base/threads/condition.h"
#include "recovery/backup/log_follower.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/peer_watcher.h"

namespace lockstep {

struct ExchangeConfig;
class HistoryRecorder;
class StandbySequencer;

class StandbyFeed {
 public:
  struct State {
    std::string source;   // the member that supplied the last chunk
    std::string trouble;  // why no log is arriving; empty if it is
  };

  // All references must outlive the feed.
  StandbyFeed(const ExchangeConfig& config, StandbySequencer& sequencer, HistoryRecorder& history);
  // Waits for a download in progress.
  ~StandbyFeed();
  StandbyFeed(const StandbyFeed&) = delete;
  StandbyFeed& operator=(const StandbyFeed&) = delete;

  // Call after the sequencer's Recover. Returns the errors of MemberCredentials.
  [[nodiscard]] Status Start();
  void BeginStop() { stopping_.store(true); }
  // Skips the next pause between reads if the log ends before `position`, which a payment awaits.
  void Hurry(std::int64_t position);

  // The status of each reachable member of the followed cluster.
  [[nodiscard]] std::vector<NodeStatus> Members() const;
  [[nodiscard]] State state() const;

 private:
  // Returns the pause before the next step.
  [[nodiscard]] std::int64_t Step();
  void OnReadFailed(const Status& reason);
  void RepairHistory();
  // Returns only if it fails.
  void ReplaceData(std::vector<NodeStatus> donors, const std::string& why);
  void SetTrouble(const std::string& trouble);

  const SystemClock clock_;
  const ExchangeConfig& config_;
  StandbySequencer& sequencer_;
  HistoryRecorder& history_;
  PeerWatcher members_;
  std::unique_ptr<LogFollower> follower_;
  std::size_t copy_attempts_ = 0;
  std::int64_t next_copy_ns_ = 0;
  std::int64_t next_report_ns_ = 0;
  std::atomic<bool> stopping_{false};
  mutable std::mutex mutex_;  // guards state_ and wanted_
  State state_;
  std::int64_t wanted_ = 0;
  Condition hurried_;
  std::thread thread_;
};

}  // namespace lockstep
