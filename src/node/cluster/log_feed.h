// Serves this node's committed log to readers outside the cluster (recovery/backup/log_follower.h),
// and remembers which part they still need.
//
// A thread of its own reads the recording's files, so no order waits for a reader.
// Threads: any.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include "admin/cluster_control.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/threads/work_queue.h"
#include "base/time_units.h"
#include "node/config/exchange_config.h"
#include "recovery/backup/log_chunk.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/aeron/recording/entry_packing.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class LogFeed final : public LogService {
 public:
  struct Parts {
    const ExchangeConfig& config;
    const Clock& clock;
    const StateMachineDriver& driver;
    const AeronSequencer& sequencer;
    std::int64_t log_base;
    std::function<std::string()> cluster_id;
    std::function<bool()> is_serving_follower;
  };
  explicit LogFeed(Parts parts);

  void Stop() { worker_.Drain(); }

  void Read(std::int64_t from, std::string reader,
            std::function<void(Result<std::string>)> done) override;

  // No reader needs the log before this position.
  [[nodiscard]] std::int64_t NeededFrom();

 private:
  // How long the log is kept for a silent reader.
  static constexpr std::int64_t kHoldNs = 900 * kNsPerSecond;

  struct Hold {
    std::int64_t position;
    std::int64_t until_ns;
  };

  [[nodiscard]] Result<std::string> Respond(std::int64_t from, const std::string& reader);
  [[nodiscard]] Result<LogChunk> ReadChunk(LogChunkHeader header);
  void HoldFor(const std::string& reader, std::int64_t position);

  const Parts parts_;
  const std::unique_ptr<EntryUnpacker> unpacker_ = std::make_unique<EntryUnpacker>();
  std::int64_t recording_ = -1;
  std::mutex mutex_;  // guards holds_
  std::map<std::string, Hold> holds_;
  WorkQueue worker_{"log-feed", ThreadKind::kBackground, WorkQueue::kUnbounded};
};

}  // namespace lockstep
