// Lets a node heal whose history has a gap, is damaged or differs from that of a majority. Keeps it
// from answering from a history with a gap meanwhile. If no member has a better history, the node serves what it has.
//
// Threads: Step: the owner's. Describe: any.
#pragma once

#include <atomic>
#include <cstdint>
#include <span>
#include <string>

#include "history/history_recorder.h"
#include "node/config/exchange_config.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

class HistoryWatch {
 public:
  // Both must outlive this object. Call it before history starts.
  HistoryWatch(const ExchangeConfig& config, HistoryRecorder& history);

  // What history lacks, for a person; empty: nothing.
  [[nodiscard]] std::string Describe() const;
  // Call this a few times a second. May restart the process.
  void Step(const Newcomer& own, std::span<const NodeStatus> others);

 private:
  void Compare(std::span<const NodeStatus> others);

  const ExchangeConfig& config_;
  HistoryRecorder& history_;
  std::atomic<std::int64_t> differs_at_{0};  // a position; 0: history does not differ
  bool has_tried_ = false;
};

}  // namespace lockstep
