// Puts entries in order, makes them durable and passes them to the state machine. Implementations:
// journal (one node, files), aeron (a cluster) and simulated (tests).
//
// Lifecycle: Recover() brings the state machine to the end of the log (snapshot, then replay). Then
// two threads use the sequencer:
// - The sequencer thread calls Append for each entry, then Commit to make them durable as a group.
// - The engine thread calls ApplyCommitted to pass committed entries to the state machine in order.
// While one of them sleeps, another thread may take its place: see fast_path.h.
//
// Positions are byte offsets in the log. An entry's position is the offset of its end, so
// "everything up to position P" includes the entry at P. If the appended, committed and applied
// positions are equal, nothing is in flight.
//
// Half-failures: if Append has returned a position but Commit fails, the entry was never
// acknowledged and never applied here. After a restart it may or may not be in the log. After a
// failed Commit the sequencer accepts nothing until the process restarts.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <span>
#include <string>

#include "base/state_machine.h"
#include "base/status.h"
#include "base/threads/waker.h"

namespace lockstep {

enum class AppendError : std::uint8_t {
  kNotLeader,      // see leader_hint()
  kBackPressured,  // the engine or the disk is too slow: nothing was appended, try again
  kStorageFailed,  // no entry is accepted now; StorageError() says why
};

enum class Role : std::uint8_t { kFollower, kCandidate, kLeader };

// What the engine thread does besides applying entries.
struct EngineWork {
  // Serves some of the pending queries and returns their number.
  std::function<std::size_t()> serve;
  // Whether any query is pending.
  std::function<bool()> has_pending;
};

class Sequencer {
 public:
  virtual ~Sequencer() = default;

  // Loads the newest valid snapshot into `state` and replays the log after it. OnLeadership then
  // signals that all further entries are live. Call this once, before the threads start. After an
  // error the log on disk is unchanged, and no other function may be called.
  [[nodiscard]] virtual Status Recover(StateMachine& state) = 0;

  // Sets the waker of the thread that applies committed entries. The sequencer notifies it after a
  // commit. While `early` is true it also does so before the sync, so that the thread is awake when
  // the sync completes. Call this before the threads start. Both arguments must outlive the last
  // Append or Commit.
  virtual void SetEngineWaker(Waker& waker, const std::atomic<bool>& early) = 0;

  // Runs the sequencer thread's `loop`, and returns when it has ended. A sequencer whose I/O is
  // bound to a thread of its own may run the loop there.
  virtual void RunLoop(const std::function<void()>& loop) { loop(); }

  // ---- sequencer thread ----

  // Appends one entry (an SBE EntryHeader and its commands, at most limits::kMaxBatchBytes) and
  // returns its position.
  virtual std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry) = 0;

  // Makes everything appended durable and releases it to the engine thread. Returns the number of
  // committed entries; 0 after a storage failure, see StorageError(). Also call this before the
  // thread sleeps, even if nothing was appended: the sequencer then does its idle work.
  virtual std::size_t Commit() = 0;
  // Like Commit, but need not wake the engine thread: the caller has the entries applied.
  virtual std::size_t CommitQuietly() { return Commit(); }

  // Whether Commit has work now, in which case the thread must not sleep. Any thread.
  [[nodiscard]] virtual bool HasWork() const { return false; }

  // Max time until the next call to Commit; 0: call it immediately.
  [[nodiscard]] virtual std::int64_t MaxSleepNs() const { return INT64_MAX; }
  // Like Waker::Wait, but also returns when the sequencer has input for Commit.
  virtual void Wait(Waker& waker, std::int64_t timeout_ns) { waker.Wait(timeout_ns); }

  // ---- engine thread ----

  // True: the sequencer applies entries on its own thread, which also runs the EngineWork between
  // entries. ApplyCommitted and TakeSnapshot then do nothing.
  [[nodiscard]] virtual bool RunsEngine() const { return false; }
  // Call this before Recover.
  virtual void SetEngineWork(const EngineWork& /*work*/) {}

  // Applies up to `limit` committed entries to `state`. Returns the number applied.
  virtual std::size_t ApplyCommitted(StateMachine& state, std::size_t limit) = 0;

  // Starts a snapshot of the state after the last applied entry and returns immediately: a forked
  // child writes it. kUnavailable: another snapshot is being written. snapshot_position() changes
  // when the new snapshot is valid.
  [[nodiscard]] virtual Status TakeSnapshot(const StateMachine& state) = 0;

  // ---- any thread ----
  [[nodiscard]] virtual Role role() const = 0;
  [[nodiscard]] virtual std::int64_t term() const = 0;
  // Member id of the leader; -1: unknown.
  [[nodiscard]] virtual std::int32_t leader_hint() const = 0;
  [[nodiscard]] virtual std::int64_t appended_position() const = 0;
  [[nodiscard]] virtual std::int64_t committed_position() const = 0;
  [[nodiscard]] virtual std::int64_t applied_position() const = 0;
  // True if no appended entry awaits its commit: each is either committed or never will be.
  [[nodiscard]] virtual bool IsQuiet() const { return committed_position() == appended_position(); }
  // Position of the newest snapshot that was written, read back and verified; 0: none.
  [[nodiscard]] virtual std::int64_t snapshot_position() const = 0;
  // True while no entry is accepted. This is permanent after a failed write or sync, but clears
  // when a full disk has space again. Only a journal has this state: a cluster's member exits, and
  // a standby lags while it tries again.
  [[nodiscard]] virtual bool storage_failed() const { return false; }
  // The human-readable reason: file, call and errno. Empty while storage works.
  [[nodiscard]] virtual std::string StorageError() const { return {}; }
};

}  // namespace lockstep
