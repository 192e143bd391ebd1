#include "node/standby/standby_sequencer.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <mutex>
#include <string>
#include <utility>

#include "base/exit_codes.h"
#include "base/leadership.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "node/standby/standby_log.h"
#include "node/standby/standby_replay.h"
#include "recovery/backup/log_chunk.h"
#include "sequencer/kept_snapshots.h"
#include "sequencer/snapshot_gate.h"

namespace lockstep {
namespace {

// Enough to keep the engine busy during the next download.
constexpr std::size_t kMaxUnappliedChunks = 4;

// A restart would not help. docs/operate/operations.md lists the exit codes.
[[noreturn]] void ExitForBadData(const Status& reason, const std::string& directory) {
  LogError("standby", "ALARM: {}. For a new base copy, rename {}/cluster and start the standby",
           reason.message(), directory);
  std::_Exit(kExitDiverged);
}

}  // namespace

StandbySequencer::StandbySequencer(std::string data_directory, const Leadership& leadership,
                                   DurabilityGate snapshot_gate, std::int64_t keep_bytes)
    : directory_(std::move(data_directory)),
      leadership_(leadership),
      snapshots_(data_part::kSnapshots.In(directory_),
                 [](std::string_view text) { LogWarning("standby", "{}", text); }),
      // A snapshot waits for a later entry, whose replay tells the gateways the age of their data.
      keeper_(
          snapshots_,
          {.log = [this](std::int64_t position) { return stored_.load() > position; },
           .other = std::move(snapshot_gate)},
          [this, keep_bytes](std::int64_t position) {
            const std::int64_t kept = KeptSnapshots(directory_, keep_bytes).Update();
            return TrimStandbyLog(directory_, std::min(position, kept));
          },
          [](std::string_view text) { LogWarning("standby", "{}", text); }) {}

Status StandbySequencer::Recover(StateMachine& state) {
  LOCKSTEP_RETURN_IF_ERROR(snapshots_.Prepare());
  const auto replayed = ReplayStandby(directory_, state);
  if (!replayed && replayed.error().code() == StatusCode::kCorruption) {
    ExitForBadData(replayed.error(), directory_);
  }
  if (!replayed) {
    return replayed.error();
  }
  SetProgress(*replayed);
  stored_.store(replayed->position);
  applied_.store(replayed->position);
  writer_.emplace(directory_, replayed->cluster_id, replayed->log_end);
  keeper_.Start(replayed->loaded_snapshot);
  return Status::Ok();
}

Status StandbySequencer::Store(const LogChunk& chunk) {
  // Only whole files can be trimmed.
  if (const std::int64_t newest = keeper_.position();
      std::exchange(rolled_for_, newest) != newest) {
    writer_->Roll();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last_entry, writer_->Append(chunk));
  if (last_entry != 0) {
    const std::scoped_lock lock(mutex_);
    unapplied_.push_back({.chunk = chunk, .last_entry = last_entry});
    stored_.store(last_entry);
  }
  engine_waker_->Notify();
  return Status::Ok();
}

std::size_t StandbySequencer::ApplyCommitted(StateMachine& state, std::size_t /*limit*/) {
  std::unique_lock lock(mutex_);
  if (unapplied_.empty()) {
    return 0;
  }
  const StoredChunk next = std::move(unapplied_.front());
  unapplied_.pop_front();
  StandbyProgress after = progress_;
  lock.unlock();
  if (const Status applied = ApplyChunk(next.chunk, state, after); !applied.ok()) {
    ExitForBadData(applied, directory_);
  }
  SetProgress(after);
  applied_.store(next.last_entry);
  return 1;
}

Status StandbySequencer::TakeSnapshot(const StateMachine& state) {
  const StandbyProgress now = progress();
  if (now.mismatches != 0) {
    return {StatusCode::kUnavailable, "the state may have diverged"};
  }
  return now.position == keeper_.position() ? Status::Ok()
                                            : keeper_.Take(state, now.position, now.time_ns);
}

bool StandbySequencer::IsBackPressured() const {
  const std::scoped_lock lock(mutex_);
  return unapplied_.size() >= kMaxUnappliedChunks;
}

void StandbySequencer::SetProgress(const StandbyProgress& progress) {
  const std::scoped_lock lock(mutex_);
  progress_ = progress;
  progress_ns_ = clock_.MonotonicNs();
}

StandbyProgress StandbySequencer::progress() const {
  const std::scoped_lock lock(mutex_);
  return progress_;
}

// The time without progress counts too, so that a slow clock cannot hide a lost connection.
std::int64_t StandbySequencer::LagNs() const {
  const std::scoped_lock lock(mutex_);
  const std::int64_t age_ns = progress_.time_ns == 0 ? 0 : clock_.WallNs() - progress_.time_ns;
  return std::max(age_ns, clock_.MonotonicNs() - progress_ns_);
}

}  // namespace lockstep
