// The cluster sequencer: Aeron Cluster in an embedded JVM. Entries are delivered without a copy.
//
// An entry is committed, and so acknowledged, when a majority has recorded it. Positions are
// offsets in Aeron's log.
// Threads: Java runs two threads in this process: "aeron-io" (media driver and archive) and
// "engine" (the service, which applies entries and serves queries; see RunsEngine). The consensus
// module runs in Commit, on the sequencer thread. Unless "aeron-io" has a core of its own, it
// becomes the sequencer thread in RunLoop.
// Errors of Recover: kInvalidArgument (settings), kNotFound (no Java or no jars), kAlreadyExists
// (another process uses the directory), kIoError. If Aeron later fails beyond recovery, the process
// exits. After a restart the node rejoins the cluster.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <span>
#include <string>

#include "base/leadership.h"
#include "base/log_state.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/threads/waker.h"
#include "sequencer/aeron/aeron_consensus.h"
#include "sequencer/aeron/aeron_service.h"
#include "sequencer/aeron/aeron_snapshots.h"
#include "sequencer/aeron/aeron_threads.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/sequencer.h"
#include "sequencer/snapshot_counters.h"

namespace lockstep {

class AeronSequencer final : public Sequencer {
 public:
  // Called on the engine thread when this node can no longer write to the log, because its
  // session was closed.
  using IngressClosed = std::function<void()>;

  // `gate` is optional, and must outlive the sequencer.
  AeronSequencer(AeronOptions options, Leadership& leadership, IngressClosed on_ingress_closed,
                 IngressGate* gate = nullptr);
  ~AeronSequencer() override;
  AeronSequencer(const AeronSequencer&) = delete;
  AeronSequencer& operator=(const AeronSequencer&) = delete;

  // Sets the waker of the thread that calls Commit. Call this before Recover.
  void SetSequencerWaker(Waker& waker) { threads_.SetSequencerWaker(waker); }

  // Returns when the newest snapshot is loaded and the node has been admitted to the cluster. The
  // engine thread replays the log after the snapshot.
  [[nodiscard]] Status Recover(StateMachine& state) override;
  void SetEngineWaker(Waker& waker, const std::atomic<bool>& /*early*/) override {
    threads_.SetEngineWaker(waker);
  }
  void SetEngineWork(const EngineWork& work) override { threads_.SetEngineWork(work); }
  [[nodiscard]] bool RunsEngine() const override { return true; }
  void RunLoop(const std::function<void()>& loop) override { threads_.RunSequencerLoop(loop); }

  // ---- sequencer thread ----
  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry) override {
    return consensus_.Append(entry);
  }
  std::size_t Commit() override { return consensus_.Commit(); }
  [[nodiscard]] bool HasWork() const override { return threads_.HasConsensusWork(); }
  [[nodiscard]] std::int64_t MaxSleepNs() const override { return threads_.MaxConsensusSleepNs(); }
  void Wait(Waker& waker, std::int64_t timeout_ns) override {
    threads_.WaitInSequencerLoop(waker, timeout_ns);
  }

  // ---- engine thread ----
  std::size_t ApplyCommitted(StateMachine& /*state*/, std::size_t /*limit*/) override { return 0; }
  [[nodiscard]] Status TakeSnapshot(const StateMachine& /*state*/) override {
    return {StatusCode::kUnavailable, "the leader takes snapshots"};
  }

  // ---- any thread ----
  // Call this with the active rules. They decide the format of this leader's entries
  // (entry_packing.h), and whether each member takes its own snapshots.
  void SetRules(std::uint32_t rules) { consensus_.SetRules(rules); }
  // Empty until this node has examined its files.
  [[nodiscard]] std::optional<LogState> log_state() const { return consensus_.log_state(); }
  // The code of Aeron's ElectionState after the last finished duty cycle, for messages.
  [[nodiscard]] std::int64_t election_state() const { return consensus_.election_state(); }
  // The monotonic time at which that duty cycle finished. The role and the leader are as old.
  [[nodiscard]] std::int64_t last_cycle_ns() const { return consensus_.last_cycle_ns(); }
  // Valid once log_state() has a value.
  [[nodiscard]] LogDoubt log_doubt() const { return guard_.doubt(); }
  // While its log is in doubt, this node votes only for members that reach the floor
  // (sequencer/members/recovery_rule.h). Call this in the hooks that let the node take part.
  void SetVoteFloor(const LogState& floor) { consensus_.SetVoteFloor(floor); }
  // Sets the longest round trip to another member; election time-outs adapt to it.
  void SetRoundTrip(std::int64_t round_trip_ns) { consensus_.SetRoundTrip(round_trip_ns); }
  // Reports that another member's process has exited. If it led, the election starts early.
  void ReportExit(std::int32_t member) { consensus_.ReportExit(member); }
  // Call this a few times a second: see LogGuard::Update. May block on disk I/O.
  [[nodiscard]] Status UpdateLogMarker();
  // If this node is the leader, all nodes soon take a snapshot at the same position.
  void RequestSnapshot() { consensus_.RequestSnapshot(); }
  [[nodiscard]] const SnapshotCounters& snapshot_counters() const { return snapshots_.counters(); }
  // The position of the second newest snapshot; 0: there are fewer than two.
  [[nodiscard]] std::int64_t older_snapshot_position() const { return snapshots_.older_position(); }
  // Removes this node's log before `position`, which must not be after older_snapshot_position().
  // kUnavailable: the log is being copied; try again later.
  [[nodiscard]] Status PurgeLog(std::int64_t position);
  // Removes the records of snapshots before older_snapshot_position(). With `drops_terms`, also
  // removes terms whose log is purged. kUnavailable: the log is being copied; try again later.
  [[nodiscard]] Status ForgetOldSnapshots(bool drops_terms);
  // The start of this node's recorded log; -1: unknown. PurgeLog updates it, even with position 0.
  [[nodiscard]] std::int64_t log_start() const { return log_start_.load(); }
  // Bounds of the history that is copied with the log: it contains everything up to
  // `complete_up_to`, and nothing after `upper_bound`.
  struct HistoryBounds {
    std::int64_t complete_up_to = 0;
    std::int64_t upper_bound = 0;
  };
  // Copies a snapshot and the log to an empty `directory`, laid out as a data directory, so that
  // another node can start from it. The copy contains:
  // - the newest snapshot at or before `history.complete_up_to`, so that the log covers everything
  //   that history lacks
  // - the log up to a committed position at or after `history.upper_bound`
  // Returns that position. Blocks on disk I/O. kUnavailable: try again later.
  [[nodiscard]] Result<std::int64_t> CopyTo(const std::string& directory,
                                            const HistoryBounds& history);
  [[nodiscard]] Role role() const override { return consensus_.role(); }
  [[nodiscard]] std::int64_t term() const override { return consensus_.term(); }
  [[nodiscard]] std::int32_t leader_hint() const override { return leadership_.leader(); }
  // Append returns ingress positions, which are not comparable with log positions.
  [[nodiscard]] std::int64_t appended_position() const override { return committed_position(); }
  [[nodiscard]] std::int64_t committed_position() const override {
    return consensus_.committed_position();
  }
  [[nodiscard]] std::int64_t applied_position() const override {
    return service_.applied_position();
  }
  [[nodiscard]] std::int64_t snapshot_position() const override { return snapshots_.position(); }

  // Leaves the cluster; the followers are notified at once and elect another leader. Idempotent.
  // Call this after the sequencer thread has stopped; only the caller may then change Leadership.
  void Leave();
  // Calls Leave, and gives the notification time to arrive. Idempotent. The process must then exit.
  void Stop();

 private:
  [[nodiscard]] Status OpenLog();

  const AeronOptions options_;
  Leadership& leadership_;
  const IngressClosed on_ingress_closed_;
  LogGuard guard_;
  AeronSnapshots snapshots_;
  FileDescriptor lock_;
  AeronThreads threads_;
  AeronService service_;
  AeronConsensus consensus_;
  std::mutex log_files_mutex_;  // held while the log is copied or purged
  std::atomic<std::int64_t> log_start_{-1};
  bool started_ = false;
  std::int64_t disk_checked_s_ = 0;
  std::int64_t left_ns_ = 0;
};

}  // namespace lockstep
