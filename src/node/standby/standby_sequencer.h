// The sequencer of a standby. It accepts no entries of its own: Store takes chunks of a cluster's
// committed log, makes them durable and passes them to the engine thread.
//
// The process exits with code 5 if the state diverges from the cluster's.
// Threads: one thread calls Store and log_end, after Recover. sequencer.h covers the overrides, and
// any thread may call the other methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <expected>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "base/clock.h"
#include "base/leadership.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/threads/waker.h"
#include "node/standby/standby_log.h"
#include "node/standby/standby_replay.h"
#include "recovery/backup/log_chunk.h"
#include "sequencer/sequencer.h"
#include "sequencer/snapshot_gate.h"
#include "sequencer/snapshot_keeper.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class StandbySequencer final : public Sequencer {
 public:
  // The caller holds the directory's lock. `leadership` must outlive the sequencer.
  // `keep_bytes`: see KeptSnapshots.
  StandbySequencer(std::string data_directory, const Leadership& leadership,
                   DurabilityGate snapshot_gate, std::int64_t keep_bytes);

  // Returns the errors of StandbyLogWriter::Append; the caller may try again.
  [[nodiscard]] Status Store(const LogChunk& chunk);
  [[nodiscard]] std::int64_t log_end() const { return writer_->end(); }
  // Whether the engine must catch up before the next Store.
  [[nodiscard]] bool IsBackPressured() const;
  [[nodiscard]] StandbyProgress progress() const;
  // The age of the last applied entry. A cluster logs several Ticks a second, even if it is idle.
  [[nodiscard]] std::int64_t LagNs() const;

  [[nodiscard]] Status Recover(StateMachine& state) override;
  void SetEngineWaker(Waker& waker, const std::atomic<bool>& /*early*/) override {
    engine_waker_ = &waker;
  }
  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> /*entry*/) override {
    return std::unexpected(AppendError::kNotLeader);
  }
  std::size_t Commit() override { return 0; }
  // Applies one whole chunk, which counts as one entry.
  std::size_t ApplyCommitted(StateMachine& state, std::size_t limit) override;
  [[nodiscard]] Status TakeSnapshot(const StateMachine& state) override;
  [[nodiscard]] Role role() const override { return Role::kFollower; }
  [[nodiscard]] std::int64_t term() const override { return leadership_.term(); }
  [[nodiscard]] std::int32_t leader_hint() const override { return leadership_.leader(); }
  [[nodiscard]] std::int64_t appended_position() const override { return stored_.load(); }
  [[nodiscard]] std::int64_t committed_position() const override { return stored_.load(); }
  [[nodiscard]] std::int64_t applied_position() const override { return applied_.load(); }
  [[nodiscard]] std::int64_t snapshot_position() const override { return keeper_.position(); }

 private:
  struct StoredChunk {
    LogChunk chunk;
    std::int64_t last_entry = 0;
  };

  void SetProgress(const StandbyProgress& progress);

  const SystemClock clock_;
  const std::string directory_;
  const Leadership& leadership_;
  SnapshotStore snapshots_;
  SnapshotKeeper keeper_;
  std::optional<StandbyLogWriter> writer_;
  std::int64_t rolled_for_ = 0;  // the newest snapshot at the last Store
  Waker* engine_waker_ = nullptr;
  std::atomic<std::int64_t> stored_{0};
  std::atomic<std::int64_t> applied_{0};
  mutable std::mutex mutex_;  // guards the following
  std::deque<StoredChunk> unapplied_;
  StandbyProgress progress_;
  std::int64_t progress_ns_ = clock_.MonotonicNs();
};

}  // namespace lockstep
