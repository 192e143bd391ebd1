// Casts this node's vote on skipping a log entry, and makes the node wait until the members agree
// (sequencer/members/skip_vote.h).
//
// Threads: any.
#pragma once

#include <cstdint>
#include <mutex>
#include <string>
#include <vector>

#include "node/config/exchange_config.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

class SkipGate {
 public:
  explicit SkipGate(const ExchangeConfig& config) : config_(config) {}

  // Call at every start, before the node executes an entry.
  void Vote(std::int64_t log_end, bool is_log_in_doubt);
  // Returns why the node must wait, or an empty string. `nodes` are the other responding members.
  [[nodiscard]] std::string Admit(std::vector<NodeStatus> nodes);
  [[nodiscard]] std::vector<SkipVote> votes() const;

 private:
  const ExchangeConfig& config_;
  mutable std::mutex mutex_;
  std::vector<SkipVote> votes_;  // earlier skips, then the new one
};

}  // namespace lockstep
