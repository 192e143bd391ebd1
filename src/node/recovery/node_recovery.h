// A node's way back into its cluster when its log is in doubt, and the cluster's id. Applies
// recovery_rule.h and identity_rule.h of sequencer/members.
//
// Threads: Admit runs in the sequencer's hooks, Step on the owner's thread. The rest: any.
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
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

class NodeRecovery {
 public:
  // All three must outlive this object.
  NodeRecovery(const ExchangeConfig& config, AeronSequencer& sequencer,
               const HistoryRecorder& history);

  [[nodiscard]] std::string cluster_id() const { return identity_.id(); }
  [[nodiscard]] bool is_in_doubt() const { return sequencer_.log_doubt() != LogDoubt::kNone; }

  // Why this node may not take part in elections now; empty: it may. Restarts the process if its
  // history contains entries that no member has. `others`: members of the same cluster.
  [[nodiscard]] std::string Admit(std::span<const NodeStatus> others);
  // Why this node can never join these members; empty: it can. `all`: whatever their cluster.
  [[nodiscard]] std::string WhyForeign(std::span<const NodeStatus> all) const;

  // Call this a few times a second. Updates the log's marker, and gives a node without an id the id
  // of its cluster. May wait for the disk.
  void Step(std::span<const NodeStatus> others, bool leads);

  // For `lockstep cluster recover`: stops waiting for `members`, and takes a new id so that they
  // cannot return with their data. kInvalidArgument; kUnavailable: this node follows a leader.
  [[nodiscard]] Status GiveUp(std::vector<std::int32_t> members, const std::string& new_id);

 private:
  [[nodiscard]] std::string IdToTake(std::span<const NodeStatus> others, bool leads) const;
  void Complain(const Status& status);

  const ExchangeConfig& config_;
  AeronSequencer& sequencer_;
  const HistoryRecorder& history_;
  std::vector<std::int32_t> other_ids_;
  ClusterIdentity identity_;
  std::mutex mutex_;  // guards given_up_
  std::vector<std::int32_t> given_up_;
  bool is_told_ = false;  // the doubt has been reported
  std::string complaint_;
};

}  // namespace lockstep
