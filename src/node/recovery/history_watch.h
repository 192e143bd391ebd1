// Triggers healing when a node's history has a gap, is damaged or differs from the majority's.
// Until then, the node serves no queries from a history with a gap. If no member has a better
// history, the node serves what it has.
//
// Threads: the owner calls Step; any thread may call Describe and cannot_heal.
#pragma once

#include <atomic>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

#include "base/clock.h"
#include "history/history_recorder.h"
#include "node/config/exchange_config.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

class HistoryWatch {
 public:
  // Both arguments must outlive this object. Call before history starts.
  HistoryWatch(const ExchangeConfig& config, HistoryRecorder& history);

  // A readable description of what is wrong with history. Empty if nothing is.
  [[nodiscard]] std::string Describe() const;
  // True once the node has had its turn to heal, and was not allowed to (node_heal.h).
  [[nodiscard]] bool cannot_heal() const { return cannot_heal_.load(); }
  // Call a few times a second. May restart the process.
  void Step(const Newcomer& own, std::span<const NodeStatus> others);

 private:
  void Compare(std::span<const NodeStatus> others);

  const SystemClock clock_;
  const ExchangeConfig& config_;
  HistoryRecorder& history_;
  std::atomic<std::int64_t> differs_at_{0};  // a log position; 0: history agrees
  std::optional<std::int64_t> faulty_since_ns_;
  std::atomic<bool> cannot_heal_{false};
};

}  // namespace lockstep
