// The sequencer of a cluster: Aeron Cluster in a Java virtual machine in this process. The entries
// that it delivers are not copied.
//
// An entry is committed, and so acknowledged, when a majority has recorded it. Positions are those
// of Aeron's log.
// Threads: Java has two threads in this process: "aeron-io" (media driver and archive) and "engine"
// (the service: it applies entries and answers queries, see RunsEngine). The consensus module runs
// in Commit, on the sequencer's thread.
// Errors of Recover: kInvalidArgument (settings), kNotFound (no Java or no jars), kAlreadyExists
// (another process uses the directory), kIoError. A later failure from which Aeron cannot recover
// ends the process. After a restart the node joins the cluster again.
#pragma once

#include <algorithm>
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
#include <string_view>

#include "base/leadership.h"
#include "base/log_state.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/threads/waker.h"
#include "sequencer/aeron/election/canvass_hold.h"
#include "sequencer/aeron/election/election_pacer.h"
#include "sequencer/aeron/election/listening_clock.h"
#include "sequencer/aeron/fatal_entry.h"
#include "sequencer/aeron/jvm/aeron_natives.h"
#include "sequencer/aeron/jvm/aeron_options.h"
#include "sequencer/aeron/lost_entries.h"
#include "sequencer/aeron/recording/entry_packing.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/aeron/snapshot_schedule.h"
#include "sequencer/aeron/socket_waiter.h"
#include "sequencer/aeron/traffic_watch.h"
#include "sequencer/sequencer.h"
#include "sequencer/snapshot_counters.h"
#include "sequencer/snapshot_keeper.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

class AeronSequencer final : public Sequencer, private AeronHost {
 public:
  // Called on the engine's thread when this node can no longer write to the log, because its
  // session was closed.
  using IngressClosed = std::function<void()>;

  AeronSequencer(AeronOptions options, Leadership& leadership, IngressClosed on_ingress_closed);
  ~AeronSequencer() override;
  AeronSequencer(const AeronSequencer&) = delete;
  AeronSequencer& operator=(const AeronSequencer&) = delete;

  // Wakes the thread that calls Commit. Call this before Recover.
  void SetSequencerWaker(Waker& waker) { sequencer_waker_ = &waker; }

  // Returns when the newest snapshot is loaded and the node takes part in the cluster. The engine's
  // thread replays the log after the snapshot.
  [[nodiscard]] Status Recover(StateMachine& state) override;
  void SetEngineWaker(Waker& waker, const std::atomic<bool>& /*early*/) override {
    engine_waker_ = &waker;
  }
  void SetEngineWork(const EngineWork& work) override { engine_work_ = work; }
  [[nodiscard]] bool RunsEngine() const override { return true; }

  // ---- sequencer thread ----
  std::expected<std::int64_t, AppendError> Append(std::span<const std::byte> entry) override;
  std::size_t Commit() override;
  [[nodiscard]] bool HasWork() const override;
  [[nodiscard]] std::int64_t MaxSleepNs() const override {
    return StaysAwake() ? 0 : Idle(options_.idle_ns);
  }

  // ---- engine thread ----
  std::size_t ApplyCommitted(StateMachine& /*state*/, std::size_t /*limit*/) override { return 0; }
  [[nodiscard]] Status TakeSnapshot(const StateMachine& /*state*/) override {
    return {StatusCode::kUnavailable, "the leader takes snapshots"};
  }

  // ---- any thread ----
  // Sets the form in which this node writes entries while it leads (entry_packing.h); 0 at the
  // start. Requires that the log follows rules above 0. The entry that activates them already has
  // the newest form.
  void SetEntryForm(std::uint32_t form) { entry_form_.store(std::min(form, kNewestEntryForm)); }
  // Nothing: this node has not examined its files yet.
  [[nodiscard]] std::optional<LogState> log_state() const;
  // Valid once there is a log_state.
  [[nodiscard]] LogDoubt log_doubt() const { return guard_.doubt(); }
  // While its log is in doubt, this node votes only for members that reach the floor
  // (sequencer/members/recovery_rule.h). Call this in the hooks that let the node take part.
  void SetVoteFloor(const LogState& floor) { vote_floor_ = floor; }
  // The longest round trip to another member; elections wait accordingly.
  void SetRoundTrip(std::int64_t round_trip_ns) { round_trip_ns_.store(round_trip_ns); }
  // Call this a few times a second: see LogGuard::Update. May wait for the disk.
  [[nodiscard]] Status UpdateLogMarker();
  // If this node leads, all nodes soon take a snapshot at the same position.
  void RequestSnapshot() { snapshot_requested_.store(true); }
  [[nodiscard]] const SnapshotCounters& snapshot_counters() const { return snapshot_counters_; }
  // The position of the second newest snapshot; 0: there are fewer than two.
  [[nodiscard]] std::int64_t older_snapshot_position() const { return older_snapshot_.load(); }
  // Removes this node's log before `position`, which must not be after older_snapshot_position().
  // kUnavailable: the log is being copied; try again later.
  [[nodiscard]] Status PurgeLog(std::int64_t position);
  // The start of this node's recorded log; -1: unknown. FindLogStart updates it, except while the
  // log is being copied.
  [[nodiscard]] std::int64_t log_start() const { return log_start_.load(); }
  void FindLogStart();
  // The history that is copied together with the log: it contains everything up to `holds`, and
  // nothing after `not_behind`.
  struct HistoryBeside {
    std::int64_t holds = 0;
    std::int64_t not_behind = 0;
  };
  // Copies snapshot and log to an empty `directory` in the layout of a data directory, so that
  // another node can continue from there.
  // - the newest snapshot that is not after `history.holds`, so that the log contains everything
  //   that history lacks
  // - the log up to a committed position that is not before `history.not_behind`
  // Returns that position. Waits for the disk. kUnavailable: try again later.
  [[nodiscard]] Result<std::int64_t> CopyTo(const std::string& directory,
                                            const HistoryBeside& history);
  [[nodiscard]] Role role() const override { return role_.load(std::memory_order_acquire); }
  [[nodiscard]] std::int64_t term() const override { return term_.load(); }
  [[nodiscard]] std::int32_t leader_hint() const override { return leadership_.leader(); }
  // Append returns positions of the ingress, which cannot be compared with positions of the log.
  [[nodiscard]] std::int64_t appended_position() const override { return committed_position(); }
  [[nodiscard]] std::int64_t committed_position() const override {
    return committed_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::int64_t applied_position() const override {
    return applied_.load(std::memory_order_acquire);
  }
  [[nodiscard]] std::int64_t snapshot_position() const override { return keeper_.position(); }
  [[nodiscard]] bool storage_failed() const override { return false; }
  [[nodiscard]] std::string StorageError() const override { return {}; }

  // Leaves the cluster. The followers are notified at once and elect another leader. Call this
  // after the sequencer's thread has ended; from then on only the caller may change Leadership.
  // Idempotent.
  void Leave();
  // Calls Leave, and waits until the notification has certainly arrived. Afterwards the process
  // must exit. Idempotent.
  void Stop();

 private:
  [[nodiscard]] Status CheckOptions() const;
  [[nodiscard]] Status LockDirectory();
  [[nodiscard]] Status OpenLog();
  [[nodiscard]] Status StartAeron();
  // Lets the node heal. Returns only if it may not.
  void OnDamage(const std::string& why) const;
  [[nodiscard]] Result<bool> MakeLogDurable() const;
  void PublishLogState(const LogState& state);
  [[nodiscard]] Status WatchAborts();
  // Whether the consensus module must skip this turn: see CanvassHold and ElectionPacer.
  [[nodiscard]] bool MustRest();
  [[nodiscard]] bool IsAheadInReplay();
  void FollowBlock();
  // The longest sleep now of a thread that otherwise sleeps for `usual_ns`.
  [[nodiscard]] std::int64_t Idle(std::int64_t usual_ns) const {
    if (!in_election_.load(std::memory_order_relaxed)) {
      return usual_ns;
    }
    return has_joined_.load(std::memory_order_relaxed) ? options_.election_idle_ns
                                                       : options_.start_idle_ns;
  }
  void SnapshotIfDue();
  void MeasurePause(std::int64_t now_ns);
  // Not during a replay: it takes long, and other nodes on the same machine may need the cores for
  // their own replay.
  [[nodiscard]] bool StaysAwake() const {
    return !in_election_.load(std::memory_order_relaxed) &&
           traffic_.StaysAwake(options_.clock->MonotonicNs());
  }
  void FindNewSockets();
  // Sets the priority of a thread that sends or receives heartbeats. It is higher than that of
  // other threads, except while many entries arrive.
  void SetUrgency(const char* thread, bool& is_urgent) const;

  // AeronHost
  void OnIoThread() override;
  void WaitForIo() override;
  void OnSocketsChange() override { sockets_changed_.store(true); }
  std::uint64_t ReadablePorts() override;
  void OnServiceThread() override;
  void WaitForCommits() override;
  bool LoadSnapshot(std::int64_t position) override;
  void OnEntry(std::span<const std::byte> logged, std::int64_t position,
               std::int64_t timestamp_ns) override;
  // Ends the process, because it must not execute the next entry: see AeronOptions::on_damaged_log.
  [[noreturn]] void EndUnreadable(std::int64_t position, const Status& reason);
  // Reports an entry that has stopped this process before, or that the settings exclude. True:
  // apply it.
  [[nodiscard]] bool Judge(std::span<const std::byte> entry, std::int64_t position);
  void OnTerm(std::int64_t term, std::int64_t position, std::int32_t leader) override;
  void OnIngressClosed(std::int64_t position) override;
  int BackgroundWork() override;
  bool TakeSnapshotAt(std::int64_t position) override;
  bool HasSnapshot(std::int64_t position) override;
  Admission AwaitAdmission() override;
  void WakeService() override;
  void WakeConsensus() override;
  void Report(std::string_view text, bool is_fatal) override;

  const AeronOptions options_;
  Leadership& leadership_;
  const IngressClosed on_ingress_closed_;
  // Used only by the service's thread: the tenure that was open when the ingress was closed, until
  // on_ingress_closed_ is called.
  std::uint64_t epoch_without_ingress_ = Leadership::kNoIngressEpoch;
  LogGuard guard_;
  SnapshotStore snapshots_;
  SnapshotKeeper keeper_;
  SnapshotSchedule schedule_;
  SnapshotCounters snapshot_counters_;
  FileDescriptor lock_;
  StateMachine* state_ = nullptr;
  std::int64_t suspect_ = FatalEntry::kNone;  // entry that has stopped this process twice
  EngineWork engine_work_;
  Waker* engine_waker_ = nullptr;
  Waker* sequencer_waker_ = nullptr;
  Waker io_waker_;
  SocketWaiter sockets_;

  ListeningClock listening_clock_;
  TrafficWatch traffic_;
  bool io_is_urgent_ = false;         // used only by the I/O thread
  bool consensus_is_urgent_ = false;  // used only by the sequencer's thread

  EntryUnpacker unpacker_;  // used only by the service's thread

  // Used only by the sequencer's thread.
  EntryPacker packer_;
  AeronBlock block_;
  CanvassHold hold_;
  ElectionPacer pacer_;
  LogState vote_floor_;
  LostEntries lost_;
  std::int64_t known_leader_ = Leadership::kNoLeader;  // according to the consensus module
  std::int64_t asked_ns_ = 0;
  std::int64_t replayed_ns_ = 0;
  std::int64_t pause_began_ns_ = 0;  // 0: no snapshot stops the market now

  // Any thread increments `*_work_` to give the owning thread work. Only the owning thread uses
  // `*_work_seen_`.
  std::atomic<std::uint64_t> service_work_{0};
  std::uint64_t service_work_seen_ = 0;
  std::atomic<std::uint64_t> consensus_work_{0};
  std::uint64_t consensus_work_seen_ = 0;
  std::atomic<std::uint64_t> io_work_{0};
  std::uint64_t io_work_seen_ = 0;
  std::atomic<bool> sockets_changed_{true};

  std::atomic<bool> in_election_{true};
  std::atomic<bool> has_joined_{false};  // the first election is over
  std::atomic<Role> role_{Role::kFollower};
  std::atomic<std::int64_t> term_{-1};
  std::atomic<std::int64_t> committed_{0};
  std::atomic<std::int64_t> applied_{0};
  std::atomic<std::int64_t> applying_ns_{0};  // how long applying all entries has taken
  std::atomic<std::int64_t> older_snapshot_{0};
  std::mutex log_files_mutex_;  // held while the log is copied or purged
  std::atomic<std::int64_t> log_start_{-1};
  std::atomic<std::uint32_t> entry_form_{0};
  std::atomic<bool> snapshot_requested_{false};
  // The parts of log_state. A reader may mix two turns, which gives a log that some member has.
  std::atomic<std::int64_t> log_term_{-1};
  std::atomic<std::int64_t> log_position_{-1};  // -1: not known yet
  std::atomic<std::int64_t> newest_term_{-1};
  std::atomic<std::int64_t> round_trip_ns_{0};
  std::atomic<bool> takes_snapshot_{false};  // the consensus module does
  std::atomic<bool> stopping_{false};
  bool started_ = false;
  std::int64_t left_ns_ = 0;
};

}  // namespace lockstep
