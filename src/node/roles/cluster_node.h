// Everything that makes an exchange a cluster node, except for its sequencer. It reports its
// status, watches the other nodes, waits for admission, stops if it has diverged (and heals:
// node_heal.h), and executes node-level admin commands.
//
// Threads: the owner calls Watch and AwaitAdmission; any thread may call the other methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "admin/cluster_control.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/status.h"
#include "engine/config/pool_sizes.h"
#include "history/history_recorder.h"
#include "net/web/metrics.h"
#include "node/cluster/cluster_rules.h"
#include "node/cluster/log_feed.h"
#include "node/config/exchange_config.h"
#include "node/recovery/history_watch.h"
#include "node/recovery/node_backup.h"
#include "node/recovery/node_heal.h"
#include "node/recovery/node_recovery.h"
#include "node/recovery/node_timeline.h"
#include "node/recovery/skip_gate.h"
#include "node/roles/log_purger.h"
#include "node/services/member_key.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/aeron/jvm/admission.h"
#include "sequencer/members/divergence.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"
#include "sequencer/members/peer_watcher.h"
#include "sequencer/members/stall_rule.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class ClusterNode final : public ClusterControl {
 public:
  struct Parts {
    PoolSizes pool_sizes{};  // the limits in this node's settings
    const ExchangeConfig& config;
    const Clock& clock;
    const Leadership& leadership;
    const StateMachineDriver& driver;
    AeronSequencer& sequencer;
    IngressGate& ingress_gate;
    HistoryRecorder& history;
    NodeTimeline& timeline;
    // Submits an internal command to the ingress ring. Returns false if the ring is full.
    std::function<bool(std::span<const std::byte> command)> submit;
  };
  explicit ClusterNode(const Parts& parts);

  void Start();
  // Aborts a backup in progress, and polls the other nodes' status more often.
  void BeginStop();
  void Stop();
  void AddMetrics(Metrics& metrics) const;
  void SetPhase(NodePhase phase) { phase_.store(phase); }

  // Blocks until this node may join the cluster. Returns kNever if SIGTERM or SIGINT is pending.
  [[nodiscard]] Admission AwaitAdmission(std::int64_t recorded_position);
  // Blocks until the engine reaches the leader's log position at first contact or, without a
  // leader, the end of this node's own log. Clients must never see the market go back in time.
  // Gives up at the monotonic time `give_up_ns`, or on a stop signal.
  void AwaitCatchUp(std::int64_t give_up_ns);
  // Whether this node, which has been admitted, may go on with an election: see CanvassHold.
  [[nodiscard]] bool MayCanvass(std::int64_t recorded_position);
  // See NodeRecovery::LearnLoss. Watch and MayTakePart call this.
  void LearnLoss() const { recovery_.LearnLoss(Peers()); }
  // Why this node may not join yet. Empty if it may, or before the first check.
  [[nodiscard]] std::string WaitsFor() const;
  // For /healthz: reports that this node has had no leader for a long time.
  [[nodiscard]] std::optional<std::string> Trouble() const;

  // Call a few times a second. If this node has diverged, raises an alarm and exits the process.
  void Watch();
  // Another node that reports that it accepts commands. Any thread may call this.
  [[nodiscard]] std::optional<NodeStatus> OtherLeader() const;
  // The smallest limits among all members. Empty if a member has not reported recently, or if the
  // active rules have no such limits.
  [[nodiscard]] std::optional<PoolSizes> PoolSizesOfAll() const;
  // See NodeStatus::first_rules.
  [[nodiscard]] std::uint32_t first_rules() const { return rules_.first_rules(); }
  // Whether this node must restart to give up leadership. Once true, it stays true.
  [[nodiscard]] bool wants_restart() const { return wants_restart_.load(); }

  // ---- ClusterControl ----
  [[nodiscard]] std::string StatusJson() const override;
  [[nodiscard]] Status RequestSnapshot() override;
  [[nodiscard]] Status RequestStepDown() override;
  [[nodiscard]] Status Crash() override;
  [[nodiscard]] Status RequestPurge(std::int64_t position) override {
    return purger_.Request(position);
  }
  [[nodiscard]] Status RequestRules(std::int64_t rules) override;
  [[nodiscard]] Status GiveUpMembers(std::vector<std::int32_t> members,
                                     const std::string& cluster_id) override;
  [[nodiscard]] const KeyStore& TrustedKeys(const KeyStore& operators) override;
  [[nodiscard]] Status BeginBackup() override;
  [[nodiscard]] std::string BackupJson() const override { return backup_.Json(); }
  void ReadBackup(std::string file, std::int64_t offset, BytesDone done) override {
    backup_.Read(std::move(file), offset, std::move(done));
  }
  [[nodiscard]] Status EndBackup() override;
  [[nodiscard]] LogService* log_service() override { return &log_feed_; }

 private:
  [[nodiscard]] NodeStatus OwnStatus() const;
  [[nodiscard]] JoinResponse MayTakePart(std::int64_t recorded_position);
  [[noreturn]] void HealOrExit(const std::string& why, std::span<const NodeStatus> others) const;
  // The members of this node's cluster that have responded recently.
  [[nodiscard]] std::vector<NodeStatus> Peers() const;
  void ExitIfForeign() const;
  [[nodiscard]] std::string ClusterViewJson() const;
  [[nodiscard]] Status RequireLeader() const;
  [[nodiscard]] Newcomer AsNewcomer() const;
  [[nodiscard]] std::vector<PoolSize> OwnPools() const;
  void CheckDigests();
  void CheckClock();
  void RestartIfStalled(std::span<const NodeStatus> others);

  const Parts parts_;
  const MemberLinks links_;
  PeerWatcher peers_;
  NodeBackup backup_;
  ClusterRules rules_;
  NodeRecovery recovery_;
  SkipGate skip_gate_{parts_.config};
  HistoryWatch history_watch_;
  StallRule stall_rule_;
  const MemberKeys member_keys_;
  std::unique_ptr<const LayeredKeyStore> keys_;
  const std::int64_t healed_;  // how often the node healed before this run
  std::atomic<NodePhase> phase_{NodePhase::kStarting};
  mutable std::mutex mutex_;  // guards waits_for_
  std::string waits_for_;
  std::atomic<std::int64_t> led_ns_;  // when this node last knew a leader
  std::atomic<bool> wants_restart_{false};
  std::atomic<std::int64_t> clock_offset_ns_{0};  // offset from the majority's clocks
  bool is_clock_reported_ = false;                // set once operators are warned of a wrong clock
  std::int64_t log_base_ = 0;
  std::int64_t recorded_at_start_ = 0;
  Verdict last_verdict_ = Verdict::kAgrees;
  LogFeed log_feed_;
  LogPurger purger_{{.config = parts_.config,
                     .clock = parts_.clock,
                     .sequencer = parts_.sequencer,
                     .peers = peers_,
                     .backup = backup_,
                     .feed = log_feed_}};
};

}  // namespace lockstep
