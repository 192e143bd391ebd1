// The sequencer for one machine: a log in segment files with group commit, and snapshots written by
// a forked child.
//
// Acknowledged (committed) means written and, with SyncPolicy::kAlways, synced.
// docs/reference/formats/journal.md describes the format, and how a torn tail is distinguished from
// corruption.
//
// Errors of Recover: kCorruption (names file and offset; the files stay unchanged), kIoError,
// kAlreadyExists (another process uses the directory), kInvalidArgument (a mistaken skip_entry).
// Memory: ring_bytes, and one segment during Recover.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <span>
#include <string>

#include "base/latency_histogram.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "sequencer/journal/journal_options.h"
#include "sequencer/journal/log_reader.h"
#include "sequencer/journal/log_writer.h"
#include "sequencer/journal/mirrored_buffer.h"
#include "sequencer/journal/segment_allocator.h"
#include "sequencer/journal/storage_health.h"
#include "sequencer/sequencer.h"
#include "sequencer/skip/fatal_entry.h"
#include "sequencer/snapshot_keeper.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

// What Recover did, for the operator.
struct RecoveryReport {
  std::int64_t snapshot_position = 0;  // 0: no snapshot was loaded
  std::uint64_t replayed_entries = 0;
  std::uint32_t stored_rules = 0;  // before this start activated newer rules
};

class JournalSequencer final : public Sequencer {
 public:
  explicit JournalSequencer(JournalOptions options);
  // Commits and syncs everything that was appended. Stop the threads first.
  ~JournalSequencer() override;

  [[nodiscard]] Status Recover(StateMachine& state) override;
  void SetEngineWaker(Waker& waker, const std::atomic<bool>& early) override {
    engine_waker_ = &waker;
    wake_engine_early_ = &early;
  }
  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry) override;
  std::size_t Commit() override;
  std::size_t CommitQuietly() override { return writer_.Commit(); }
  std::size_t ApplyCommitted(StateMachine& state, std::size_t limit) override;
  [[nodiscard]] Status TakeSnapshot(const StateMachine& state) override;
  // From now on, programs that know only rules 0 reject this log, until all snapshots that they can
  // load are gone. Call this between Recover and the first Append.
  [[nodiscard]] Status CloseToOlderPrograms();

  [[nodiscard]] Role role() const override { return Role::kLeader; }
  [[nodiscard]] std::int64_t term() const override { return 1; }
  [[nodiscard]] std::int32_t leader_hint() const override { return 0; }
  [[nodiscard]] std::int64_t appended_position() const override {
    return writer_.appended_position();
  }
  [[nodiscard]] std::int64_t committed_position() const override {
    return writer_.committed_position();
  }
  [[nodiscard]] std::int64_t applied_position() const override {
    return applied_position_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::int64_t snapshot_position() const override { return keeper_.position(); }
  [[nodiscard]] bool storage_failed() const override { return !health_.accepts(); }
  [[nodiscard]] std::string StorageError() const override { return health_.Message(); }
  // Whether a write or a sync has failed. Only the next start can repair that.
  [[nodiscard]] bool needs_restart() const { return health_.failed(); }

  // For metrics; any thread.
  [[nodiscard]] const LatencyHistogram& sync_latency() const { return writer_.sync_latency(); }
  [[nodiscard]] const LatencyHistogram& commit_latency() const { return writer_.commit_latency(); }

  // Valid after Recover.
  [[nodiscard]] const RecoveryReport& recovery() const { return recovery_; }

 private:
  [[nodiscard]] Status LockDirectory();
  [[nodiscard]] Status LoadSnapshot(StateMachine& state);
  [[nodiscard]] Status ReplayLog(StateMachine& state);
  [[nodiscard]] Status OpenLog(std::vector<Segment>& segments, const LogEnd& end,
                               std::int64_t durable);
  // The log's DurabilityGate, for a committed position. Runs on the snapshot keeper's thread.
  [[nodiscard]] Result<bool> MakeDurable(std::int64_t position);

  const JournalOptions options_;
  const std::string log_directory_;
  FileDescriptor lock_;
  StorageHealth health_;
  MirroredBuffer ring_;
  SnapshotStore snapshots_;
  SegmentAllocator allocator_;
  LogWriter writer_;
  SnapshotKeeper keeper_;
  FatalEntry fatal_entry_;
  RecoveryReport recovery_;
  Waker* engine_waker_ = nullptr;
  const std::atomic<bool>* wake_engine_early_ = nullptr;
  std::int64_t apply_cursor_ = 0;  // engine thread only: the next frame in the ring
  std::atomic<std::int64_t> freed_{0};
  std::atomic<std::int64_t> applied_position_{0};
};

}  // namespace lockstep
