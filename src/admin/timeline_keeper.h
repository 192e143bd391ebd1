// Decides when this node logs a timeline or a run, and whether its log has a witness's point.
//
// The first run is logged when a witness first asks for a point. From then on each ingress epoch
// opens with a new run, so a log that has gone back never extends an old one. The engine ignores
// repeats of both commands.
//
// A node cannot tell that its disk was restored from a snapshot, but a restore needs a restart. So
// with `started_ns` set, a leader also logs a run if all entries are older than its process. The
// markets then wait for the witnesses to confirm the log, or until `witness_wait_ns` has passed.
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <utility>

#include "gateway/offsite_position.h"
#include "protocol/entry.h"
#include "protocol/timeline/log_point.h"
#include "protocol/timeline/loss_note.h"
#include "protocol/timeline/timeline.h"
#include "protocol/timeline/timeline_listener.h"

namespace lockstep {

class TimelineKeeper final : public TimelineListener {
 public:
  struct Progress {
    std::uint64_t epoch = 0;  // the ingress epoch; 0: this node accepts no commands
    // After the last applied entry:
    std::uint32_t rules = 0;
    std::int64_t position = 0;
    std::int64_t time_ns = 0;
  };
  struct Parts {
    std::function<Progress()> progress;
    // Writes to the ingress ring. Returns false if the ring is full.
    std::function<bool(std::span<const std::byte> command)> submit;
    std::function<std::uint64_t()> random;
    std::optional<bool> closes_markets{};      // unset: only after a promotion
    std::optional<std::int64_t> started_ns{};  // in log time; unset: starts are not guarded
    std::uint8_t witnesses = 0;  // bits of kTimelineWitnesses, for which a guarded start waits
    std::int64_t witness_wait_ns = 0;
  };
  enum class Finding : std::uint8_t {
    kPresent,     // or lost, but a timeline has begun since
    kUndecided,   // this node's run is not applied yet: ask again
    kLost,        // a timeline has been submitted
    kOlderRules,  // lost, and the log's rules have no timelines
  };

  explicit TimelineKeeper(Parts parts) : parts_(std::move(parts)) {}

  // The engine's timeline listener.
  void OnState(const TimelineView& view) override;
  [[nodiscard]] TimelineState state() const;
  // Returns the known break in the log that dropped the entry with this position and time, if any.
  [[nodiscard]] std::optional<LogBreak> FindLoss(std::int64_t position, std::int64_t time_ns) const;

  // Call before this node can lead.
  void SetLoss(const LossNote& loss);
  // Whether `loss` still awaits its timeline. False once the log has continued after the loss.
  [[nodiscard]] bool IsOpen(const LossNote& loss) const;
  // The loss from SetLoss, as long as IsOpen is true for it.
  [[nodiscard]] std::optional<LossNote> loss() const;
  // For BatcherOptions::open_epoch. Requires that all entries of earlier leaders are applied.
  void OpenEpoch(std::uint64_t epoch, EntryBuilder& entry);
  // Whether the commands of OpenEpoch have been applied.
  [[nodiscard]] bool IsEpochOpened() const;
  // Call a few times a second. Times out the wait for the witnesses, and begins a new log's
  // timeline once the rules allow it: an empty log starts under rules 0.
  void Step(std::int64_t monotonic_ns);
  // For KeyHold::Begin. Also true until an entry shows whether this node's start must wait.
  [[nodiscard]] bool MayLackRevocations() const;
  // Call a few times a second. Ends the wait for the second site once that site has copied this
  // run, which proves that it has no entry that the log lacks.
  void AskSecondSite(OffsitePosition& offsite);

  [[nodiscard]] Finding Check(const LogPoint& point);
  // Notes the latest point that a custody connector has seen, and renews the connector's
  // AddressLease. Requires that Check has found the point.
  void OnWatching(std::uint64_t claimant, const LogPoint& point, std::int64_t wall_ns);
  // Whether a customer may see the deposit addresses that the log has up to this position.
  [[nodiscard]] bool IsWitnessed(std::int64_t position, std::int64_t wall_ns) const;
  // Begins a timeline: the second site has an entry of this time that the log lacks. Idempotent.
  void OnLostEntry(std::int64_t time_ns);
  // The point after all that this node has executed as leader. Empty if it has logged no run.
  [[nodiscard]] std::optional<LogPoint> Point() const;

 private:
  [[nodiscard]] bool IsLossOpen(const LossNote& loss, const Progress& now) const;
  [[nodiscard]] bool IsRunApplied() const;
  // Empty if the log lacks the run.
  [[nodiscard]] std::optional<std::int64_t> EndOfRun(std::uint64_t run, const Progress& now) const;
  [[nodiscard]] bool IsAccountedFor(const LogPoint& point, const Progress& now) const;
  [[nodiscard]] TimelineRequest BeginRequest(const LossNote& loss) const;
  [[nodiscard]] std::uint64_t NewId() const;
  [[nodiscard]] bool LeadsAndAwaits(std::uint8_t witnesses, const Progress& now) const;
  void EndWait(std::uint8_t witnesses, const Progress& now) const;
  bool Submit(const TimelineRequest& step) const;

  const Parts parts_;
  // Stays true once set, because a running process forgets no revocation.
  mutable std::atomic<bool> has_revocations_{!parts_.started_ns ||
                                             (parts_.witnesses & kTimelineCoordinator) == 0};
  mutable std::mutex mutex_;  // guards the members below
  TimelineView view_;
  LossNote loss_;
  std::uint64_t epoch_ = 0;
  std::uint64_t run_ = 0;          // of that epoch
  std::uint64_t applied_run_ = 0;  // this node's newest run in the log
  bool is_run_submitted_ = false;
  LogPoint watched_;  // the last point that the holder of the AddressLease has sent
  std::int64_t lease_asked_ns_ = 0;
  std::optional<std::int64_t> wait_ends_ns_;  // monotonic
  std::int64_t last_position_ = 0;
  std::optional<std::int64_t> progress_ns_;  // monotonic; when Step first saw that position
  bool is_log_stalled_ = false;
};

}  // namespace lockstep
