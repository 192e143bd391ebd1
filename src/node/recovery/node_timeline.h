// Keeps the note that entries may be lost (recovery/replay/loss_file.h) on disk until the log has
// begun a timeline for that loss, and reports the timeline to operators.
//
// Threads: Open and Watch run on the main thread, all other methods on any thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <span>
#include <string>

#include "admin/timeline_keeper.h"
#include "base/leadership.h"
#include "base/status.h"
#include "net/web/metrics.h"
#include "node/config/exchange_config.h"
#include "protocol/timeline/loss_note.h"
#include "sequencer/members/node_status.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class NodeTimeline {
 public:
  // The references must outlive this object. `started_ns` is the time of the process's start.
  NodeTimeline(const ExchangeConfig& config, const Leadership& leadership,
               const StateMachineDriver& driver, std::int64_t started_ns,
               std::function<bool(std::span<const std::byte> command)> submit);

  // Reads the note that a seed or an earlier process has left. kCorruption, kIoError.
  [[nodiscard]] Status Open();
  // Returns once the note is durable. If a pending note stems from an operator's action, such as a
  // promotion or a restore, its cause is kept. kIoError.
  [[nodiscard]] Status NoteLoss(LossNote loss);
  // Call a few times a second.
  void Watch();

  [[nodiscard]] TimelineKeeper& keeper() { return keeper_; }
  void AddTo(NodeStatus& status) const;
  void AddMetrics(Metrics& metrics) const;
  // A line for /healthz, or nothing.
  [[nodiscard]] std::string Notice() const;

 private:
  const std::string& directory_;
  TimelineKeeper keeper_;
  std::mutex mutex_;  // guards the file and has_file_
  bool has_file_ = false;
  std::uint64_t reported_ = 0;  // the unreconciled timeline that operators were last warned of
};

}  // namespace lockstep
