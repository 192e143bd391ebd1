#include "sequencer/aeron/aeron_snapshots.h"

#include <expected>

#include "base/os/data_directory.h"
#include "sequencer/aeron/jvm/aeron_natives.h"

namespace lockstep {

AeronSnapshots::AeronSnapshots(const AeronOptions& options, const LogGuard& guard)
    : options_(options),
      guard_(guard),
      store_(data_part::kSnapshots.In(options_.directory), options_.warn),
      keeper_(
          store_,
          {.log = [this](std::int64_t) { return MakeLogDurable(); },
           .other = options_.snapshot_gate},
          // Do not purge the log here: other nodes may need more of it than this one.
          [this](std::int64_t position) {
            older_snapshot_.store(position);
            return Status::Ok();
          },
          options_.warn),
      schedule_({.bounds = {.log_bytes = options_.snapshot_log_bytes,
                            .interval_ns = options_.snapshot_interval_ns},
                 .member = options_.member}) {}

// Without this sync, a power loss could leave only snapshots that are newer than the log.
Result<bool> AeronSnapshots::MakeLogDurable() const {
  if (takes_snapshot_.load()) {
    return false;
  }
  LOCKSTEP_RETURN_IF_ERROR(is_own_.load() ? AeronNode::RecordOwnSnapshot() : Status::Ok());
  Status status = guard_.Sync();
  status = status.ok() ? guard_.ChecksumSnapshots() : status;
  return status.ok() ? Result<bool>(true) : std::unexpected(status);
}

Status AeronSnapshots::Load(std::int64_t position, StateMachine& state) {
  if (position != 0) {
    const auto loaded = store_.LoadOne(position, state);
    if (!loaded) {
      return loaded.error();
    }
  }
  if (const auto older = store_.RemoveOld()) {
    older_snapshot_.store(*older);
  }
  return Status::Ok();
}

void AeronSnapshots::Start(std::int64_t position) {
  keeper_.Start(position);
  schedule_.OnSnapshot(position, options_.clock->MonotonicNs(), 0);
}

Status AeronSnapshots::Take(const StateMachine& state, std::int64_t position,
                            const std::atomic<std::int64_t>& applying_ns) {
  AbandonOwn();
  is_own_requested_.store(false);
  takes_snapshot_.store(true);  // the sequencer thread may not have noticed yet
  return Fork(state, position, applying_ns);
}

void AeronSnapshots::TakeOwnIfRequested(const StateMachine& state, std::int64_t position,
                                        const std::atomic<std::int64_t>& applying_ns) {
  if (!is_own_requested_.load(std::memory_order_relaxed)) [[likely]] {
    return;
  }
  if (!keeper_.busy()) {
    const std::int64_t began_ns = options_.clock->MonotonicNs();
    AeronNode::BeginOwnSnapshot();
    is_own_.store(true);
    if (Fork(state, position, applying_ns).ok()) {  // the keeper reports a failure
      counters_.RecordPause(options_.clock->MonotonicNs() - began_ns);
    }
  }
  is_own_requested_.store(false);
}

void AeronSnapshots::AbandonOwn() {
  if (is_own_.load()) {
    keeper_.Abandon(AeronNode::AbandonOwnSnapshot);
    is_own_.store(false);
  }
}

Status AeronSnapshots::Fork(const StateMachine& state, std::int64_t position,
                            const std::atomic<std::int64_t>& applying_ns) {
  schedule_.OnSnapshot(position, options_.clock->MonotonicNs(),
                       applying_ns.load(std::memory_order_relaxed));
  Status taken = keeper_.Take(state, position, options_.clock->WallNs());
  if (taken.ok()) {
    counters_.RecordStart();
  }
  return taken;
}

void AeronSnapshots::MeasurePause(bool pauses, std::int64_t now_ns) {
  if (pauses && pause_began_ns_ == 0) {
    pause_began_ns_ = now_ns;
  } else if (!pauses && pause_began_ns_ != 0) {
    counters_.RecordPause(now_ns - pause_began_ns_);
    pause_began_ns_ = 0;
  }
}

}  // namespace lockstep
