// Everything that makes an exchange a node of a cluster, except for its sequencer. It reports its
// status, watches the other nodes, waits for its admission, stops if it has diverged (and heals:
// node_heal.h), and executes operators' commands for a node.
//
// Threads: Watch and AwaitAdmission belong to the owner; any thread may call the other methods.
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

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/status.h"
#include "engine/config/pool_sizes.h"
#include "gateway/admin/cluster_control.h"
#include "history/history_recorder.h"
#include "net/web/metrics.h"
#include "node/cluster/cluster_rules.h"
#include "node/config/exchange_config.h"
#include "node/recovery/history_watch.h"
#include "node/recovery/node_backup.h"
#include "node/recovery/node_heal.h"
#include "node/recovery/node_recovery.h"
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
    HistoryRecorder& history;
    // Puts a command of the exchange itself into the ring of commands. False: the ring is full.
    std::function<bool(std::span<const std::byte> command)> submit;
  };
  explicit ClusterNode(const Parts& parts);

  void Start();
  // Ends a backup that is being made, and asks the other nodes for their status more often.
  void BeginStop();
  void Stop();
  void AddMetrics(Metrics& metrics) const;
  // "starting", "serving", "stopping"; must be a string literal.
  void SetPhase(const char* phase) { phase_.store(phase); }

  // Waits until this node may take part. kNever: SIGTERM or SIGINT is pending.
  [[nodiscard]] Admission AwaitAdmission(std::int64_t recorded_position);
  // Waits until the engine is where the leader was when this node first heard of it; while no node
  // leads, until it has applied the node's own log. Clients must not find a market that is older
  // than the one they have seen. Gives up at this time of the monotonic clock, or for a stop signal.
  void AwaitCatchUp(std::int64_t give_up_ns);
  // Whether this node may take part now. For the sequencer's hooks.
  [[nodiscard]] JoinResponse MayTakePart(std::int64_t recorded_position);
  // Why it may not; empty: it may, or it has not asked yet.
  [[nodiscard]] std::string WaitsFor() const;
  // For /healthz: this node has known no leader for a long time.
  [[nodiscard]] std::optional<std::string> Trouble() const;

  // Call this a few times a second. If this node has diverged, reports an alarm and ends the
  // process.
  void Watch();
  // Another node that reports that it accepts commands. Any thread.
  [[nodiscard]] std::optional<NodeStatus> OtherLeader() const;
  // The smallest limits of all members; none: some members have not reported theirs recently, or the
  // log follows rules without these limits.
  [[nodiscard]] std::optional<PoolSizes> PoolSizesOfAll() const;
  // Whether this node must give up its leadership by a restart. Never returns to false.
  [[nodiscard]] bool wants_restart() const { return wants_restart_.load(); }

  // ---- ClusterControl ----
  [[nodiscard]] std::string StatusJson() const override;
  [[nodiscard]] Status RequestSnapshot() override;
  [[nodiscard]] Status RequestStepDown() override;
  [[nodiscard]] Status Crash() override;
  [[nodiscard]] Status RequestPurge(std::int64_t position) override;
  [[nodiscard]] Status RequestRules(std::int64_t rules) override;
  [[nodiscard]] Status GiveUpMembers(std::vector<std::int32_t> members,
                                     const std::string& cluster_id) override {
    return recovery_.GiveUp(std::move(members), cluster_id);
  }
  [[nodiscard]] const KeyStore& BelievedKeys(const KeyStore& operators) override;
  [[nodiscard]] Status BeginBackup() override;
  [[nodiscard]] std::string BackupJson() const override { return backup_.Json(); }
  void ReadBackup(std::string file, std::int64_t offset, BytesDone done) override {
    backup_.Read(std::move(file), offset, std::move(done));
  }
  [[nodiscard]] Status EndBackup() override;

 private:
  [[noreturn]] void EndForReseed(const std::string& why, std::span<const NodeStatus> others) const;
  // The members of this node's cluster that have answered recently.
  [[nodiscard]] std::vector<NodeStatus> Peers() const;
  void EndIfForeign() const;
  // JSON: the status of this node and of the others.
  [[nodiscard]] std::string WhatIsSeen() const;
  [[nodiscard]] Status MustLead() const;
  [[nodiscard]] Newcomer AsNewcomer() const;
  [[nodiscard]] std::vector<PoolSize> OwnPools() const;
  void CheckDigests();
  void CheckClock();
  void RestartIfStalled(std::span<const NodeStatus> others);
  void PurgeIfAsked();
  void PurgeIfDue();
  // Returns false if it is impossible now and must be repeated.
  bool Purge(std::int64_t position);

  const Parts parts_;
  PeerWatcher peers_;
  NodeBackup backup_;
  ClusterRules rules_;
  NodeRecovery recovery_;
  HistoryWatch history_watch_;
  StallRule stall_rule_;
  const MemberKeys member_keys_;
  std::unique_ptr<const LayeredKeyStore> keys_;
  const std::int64_t healed_;  // number of healings before this start
  std::atomic<const char*> phase_{"starting"};
  mutable std::mutex mutex_;  // guards waits_for_
  std::string waits_for_;
  std::atomic<std::int64_t> led_ns_;  // when this node last knew a leader
  std::atomic<bool> wants_restart_{false};
  std::atomic<std::int64_t> purge_position_{0};
  std::atomic<std::int64_t> clock_offset_ns_{0};  // difference from the majority's clocks
  bool clock_is_told_ = false;                    // a wrong clock has been reported
  std::int64_t purged_for_ = 0;                   // the position of the last purge
  std::int64_t log_base_ = 0;
  std::int64_t recorded_at_start_ = 0;
  Verdict last_verdict_ = Verdict::kAgrees;
};

}  // namespace lockstep
