// Readmits a node whose log is in doubt to its cluster, and manages the cluster id. Applies
// recovery_rule.h, loss_rule.h and identity_rule.h of sequencer/members.
//
// Threads: Admit runs in the sequencer's hooks, Step and AdvanceAcceptedLoss on the owner's thread,
// all other methods on any thread.
#pragma once

#include <cstdint>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "history/history_recorder.h"
#include "node/cluster/cluster_identity.h"
#include "node/config/exchange_config.h"
#include "node/recovery/node_timeline.h"
#include "node/recovery/rollback.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/aeron/ingress_gate.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

class NodeRecovery {
 public:
  // The arguments must outlive this object.
  NodeRecovery(const ExchangeConfig& config, AeronSequencer& sequencer, IngressGate& gate,
               const HistoryRecorder& history, NodeTimeline& timeline);

  [[nodiscard]] std::string cluster_id() const { return identity_.id(); }
  [[nodiscard]] bool is_in_doubt() const { return sequencer_.log_doubt() != LogDoubt::kNone; }

  // Returns why this node may not join elections now, or "" if it may. Restarts the process if its
  // history has entries that no member has. `others` are members of the same cluster.
  [[nodiscard]] std::string Admit(std::span<const NodeStatus> others);
  // Returns why this node can never join these members, or "". `all` may belong to any cluster.
  [[nodiscard]] std::string WhyForeign(std::span<const NodeStatus> all) const;

  // Call a few times a second. Updates the log marker, and adopts the cluster id if the node has
  // none. May block on the disk.
  void Step(std::span<const NodeStatus> others, bool leads);

  // For `lockstep cluster recover`: stops waiting for `members`, and adopts a new id so that they
  // cannot return with their data. Begins the stages of AcceptedLoss. Errors: kInvalidArgument, or
  // kUnavailable if there is a leader or another member is not among `all`.
  [[nodiscard]] Status GiveUp(std::vector<std::int32_t> members, const std::string& new_id,
                              std::span<const NodeStatus> all);
  // Enters the next stage of AcceptedLoss if due, which may restart the process. Step calls this.
  void AdvanceAcceptedLoss(std::span<const NodeStatus> others);
  // Notes a loss that another member has found, in case this node wins the election.
  void LearnLoss(std::span<const NodeStatus> others) const;
  // If true, another member may not have replaced its log with the seed yet.
  [[nodiscard]] bool is_rejoining() const {
    return accepted_loss().stage == AcceptedLoss::Stage::kRejoining;
  }

 private:
  [[nodiscard]] std::string ChooseClusterId(std::span<const NodeStatus> others, bool leads) const;
  [[nodiscard]] AcceptedLoss accepted_loss() const;
  [[nodiscard]] bool IsBestLogCopied(const AcceptedLoss& loss,
                                     std::span<const NodeStatus> others) const;
  // Returns what this node must wait for (loss_rule.h), or "". `best` ends the most complete log.
  [[nodiscard]] std::string AnnounceLoss(const LastEntry& best, std::span<const NodeStatus> others);
  void RestartToGuard(AcceptedLoss::Stage stage);
  void ReportError(const Status& status);

  const ExchangeConfig& config_;
  AeronSequencer& sequencer_;
  IngressGate& gate_;
  const HistoryRecorder& history_;
  NodeTimeline& timeline_;
  std::vector<std::int32_t> other_ids_;
  ClusterIdentity identity_;
  mutable std::mutex mutex_;  // guards loss_
  AcceptedLoss loss_;
  bool is_doubt_reported_ = false;
  bool was_admitted_ = false;
  std::string last_error_;
};

}  // namespace lockstep
