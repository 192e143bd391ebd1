#include "admin/timeline_keeper.h"

#include <algorithm>
#include <array>

#include "base/assert.h"
#include "base/limits.h"
#include "base/logging.h"
#include "base/time_units.h"
#include "lockstep_sbe/TimelineStepKind.h"
#include "protocol/rules.h"
#include "protocol/timeline/continuity_guards.h"

namespace lockstep {

void TimelineKeeper::OnState(const TimelineView& view) {
  const std::scoped_lock lock(mutex_);
  view_ = view;
  if (!IsRunApplied()) {
    return;
  }
  applied_run_ = run_;
  is_run_submitted_ = false;
  // The process itself has gone back, with a snapshot of its machine's memory.
  if (view_.state.lost_run == run_) {
    run_ = NewId();
  }
}

TimelineState TimelineKeeper::state() const {
  const std::scoped_lock lock(mutex_);
  return view_.state;
}

std::optional<LogBreak> TimelineKeeper::FindLoss(std::int64_t position,
                                                 std::int64_t time_ns) const {
  const std::scoped_lock lock(mutex_);
  const auto has_lost_it = [&](const LogBreak& one) {
    return one.position < position && one.before_ns < time_ns && time_ns < one.after_ns;
  };
  if (const auto* const found = std::ranges::find_if(view_.breaks, has_lost_it);
      found != view_.breaks.end()) {
    return *found;
  }
  // Older rules have no breaks, and only a witness begins a timeline later than its loss.
  const TimelineState& last = view_.state;
  const LogBreak whole{.position = last.lost_after, .after_ns = last.began_ns};
  return last.cause != TimelineCause::kWitness && has_lost_it(whole) ? std::optional(whole)
                                                                     : std::nullopt;
}

void TimelineKeeper::SetLoss(const LossNote& loss) {
  const std::scoped_lock lock(mutex_);
  loss_ = loss;
}

std::optional<LossNote> TimelineKeeper::loss() const {
  const std::scoped_lock lock(mutex_);
  return IsLossOpen(loss_, parts_.progress()) ? std::optional(loss_) : std::nullopt;
}

// A log that has continued without a timeline follows older rules, or has lost nothing after all.
bool TimelineKeeper::IsLossOpen(const LossNote& loss, const Progress& now) const {
  return loss.cause != TimelineCause::kNone && view_.state.began_position <= loss.position &&
         (now.position <= loss.position || loss.cause == TimelineCause::kNewLog);
}

bool TimelineKeeper::IsOpen(const LossNote& loss) const {
  const std::scoped_lock lock(mutex_);
  return IsLossOpen(loss, parts_.progress());
}

void TimelineKeeper::OpenEpoch(std::uint64_t epoch, EntryBuilder& entry) {
  const auto add = [&entry](const TimelineRequest& step) {
    std::array<std::byte, limits::kMaxCommandBytes> buffer{};
    const bool fits = entry.Add(EncodeTimelineStep(step, buffer));
    LOCKSTEP_ASSERT(fits);
  };
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  const bool has_timelines = now.rules >= kRulesOfTimelines;
  const bool begins = has_timelines && IsLossOpen(loss_, now);
  if (begins) {
    add(BeginRequest(loss_));
  }
  std::uint8_t guards = 0;
  if (has_timelines && parts_.started_ns && begins) {
    guards = parts_.witnesses & kTimelineCoordinator;  // which repeats the lost freezes
  } else if (has_timelines && parts_.started_ns && now.time_ns < *parts_.started_ns) {
    guards = parts_.witnesses | kTimelineAfterStart;
  }
  // A standby has followed the Auth service itself.
  if ((guards & kTimelineCoordinator) != 0 &&
      !(begins && loss_.cause == TimelineCause::kPromotion)) {
    guards |= kTimelineRevocations;
  }
  epoch_ = epoch;
  run_ = NewId();
  is_run_submitted_ = guards != 0 || !view_.runs().empty();
  if (is_run_submitted_) {
    add({.kind = sbe::TimelineStepKind::RUN, .number = run_, .options = guards});
  }
}

bool TimelineKeeper::IsEpochOpened() const {
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  return now.epoch == epoch_ && !is_run_submitted_ && !IsLossOpen(loss_, now);
}

void TimelineKeeper::Step(std::int64_t monotonic_ns) {
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  if (loss_.cause == TimelineCause::kNewLog && now.epoch != 0 && now.rules >= kRulesOfTimelines &&
      IsLossOpen(loss_, now)) {
    Submit(BeginRequest(loss_));
  }
  // Without a leader, nobody ends the wait, and an operator needs a key to recover the cluster.
  if (!progress_ns_ || std::exchange(last_position_, now.position) != now.position) {
    progress_ns_ = monotonic_ns;
  }
  is_log_stalled_ = now.epoch == 0 && monotonic_ns - *progress_ns_ >= parts_.witness_wait_ns;
  if (!LeadsAndAwaits(kTimelineWitnesses, now)) {
    wait_ends_ns_.reset();
  } else if (!wait_ends_ns_) {
    LogInfo("timeline", "waiting for the witnesses to confirm this start");
    wait_ends_ns_ = monotonic_ns + parts_.witness_wait_ns;
  } else if (monotonic_ns >= *wait_ends_ns_) {
    LogWarning("timeline", "the wait ends, although {} has not confirmed this start",
               LeadsAndAwaits(kTimelineCoordinator, now) ? "the Coordinator" : "the second site");
    EndWait(kTimelineWitnesses, now);
  }
}

bool TimelineKeeper::MayLackRevocations() const {
  if (has_revocations_) {
    return false;
  }
  const std::scoped_lock lock(mutex_);
  const bool is_start_logged = parts_.progress().time_ns >= parts_.started_ns;
  if (is_start_logged && !view_.state.AwaitsRevocations()) {
    has_revocations_ = true;
  }
  return !is_log_stalled_ && (!is_start_logged || view_.state.HoldsKeys());
}

void TimelineKeeper::AskSecondSite(OffsitePosition& offsite) {
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  if (!LeadsAndAwaits(kTimelineSecondSite, now)) {
    return;
  }
  if (offsite.Covers(view_.runs().back().position + 1)) {
    EndWait(kTimelineSecondSite, now);
  } else {
    offsite.Demand();
  }
}

bool TimelineKeeper::LeadsAndAwaits(std::uint8_t witnesses, const Progress& now) const {
  return now.epoch != 0 && (view_.state.awaited_witnesses & witnesses) != 0;
}

void TimelineKeeper::EndWait(std::uint8_t witnesses, const Progress& now) const {
  Submit({.kind = sbe::TimelineStepKind::PROCEED,
          .timeline = view_.state.id,
          .position = now.position,
          .options = witnesses});
}

TimelineKeeper::Finding TimelineKeeper::Check(const LogPoint& point) {
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  const bool is_checked = point.run != 0 && HasGuard(ContinuityGuard::kPointCheck);
  if (now.epoch == 0 || now.epoch != epoch_) {
    return Finding::kUndecided;
  }
  if (now.rules < kRulesOfTimelines) {
    return is_checked ? Finding::kOlderRules : Finding::kPresent;
  }
  if (!IsRunApplied()) {
    is_run_submitted_ =
        is_run_submitted_ || Submit({.kind = sbe::TimelineStepKind::RUN, .number = run_});
    return Finding::kUndecided;
  }
  if (!is_checked || IsAccountedFor(point, now)) {
    return Finding::kPresent;
  }
  TimelineRequest begin = BeginRequest(
      {.cause = TimelineCause::kWitness,
       .position = std::max(EndOfRun(point.run, now).value_or(0), view_.state.began_position)});
  begin.number = point.run;
  // A deposed leader lacks its successor's points too, but its run is no longer the newest.
  begin.expected = run_;
  Submit(begin);
  return Finding::kLost;
}

void TimelineKeeper::OnWatching(std::uint64_t claimant, const LogPoint& point,
                                std::int64_t wall_ns) {
  constexpr std::int64_t kRenewalNs = 60 * kNsPerSecond;
  const std::scoped_lock lock(mutex_);
  const AddressLease& lease = view_.address_lease;
  const bool is_holder = claimant == lease.claimant;
  if (is_holder) {
    watched_ = point;
  }
  const std::int64_t due_ns =
      std::max(lease.until_ns - (is_holder ? AddressLease::kLengthNs - kRenewalNs : 0),
               lease_asked_ns_ + kNsPerSecond);  // a cluster without custody terms grants none
  if (parts_.started_ns && parts_.progress().rules >= kRulesOfHeldAddresses &&
      (wall_ns >= due_ns || (is_holder && lease.held_ns != 0))) {
    lease_asked_ns_ = wall_ns;
    Submit({.kind = sbe::TimelineStepKind::PROCEED,
            .timeline = view_.state.id,
            .number = static_cast<std::uint64_t>(point.time_ns),
            .expected = claimant,
            .options = kTimelineAfterStart});
  }
}

bool TimelineKeeper::IsWitnessed(std::int64_t position, std::int64_t wall_ns) const {
  const std::scoped_lock lock(mutex_);
  const AddressLease& lease = view_.address_lease;
  // A point from before the timeline may name a position that the log has lost.
  const std::int64_t seen = watched_.time_ns >= view_.state.began_ns ? watched_.position : 0;
  return wall_ns >= lease.until_ns || seen >= std::min(position, lease.assigned_position);
}

void TimelineKeeper::OnLostEntry(std::int64_t time_ns) {
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  // Only a timeline that begins after that time can tell a repeat from a new loss.
  if (now.epoch != 0 && now.rules >= kRulesOfTimelines && view_.state.began_ns <= time_ns &&
      time_ns < now.time_ns) {
    Submit(
        BeginRequest({.cause = TimelineCause::kWitness, .position = view_.state.began_position}));
  }
}

std::optional<LogPoint> TimelineKeeper::Point() const {
  const std::scoped_lock lock(mutex_);
  const Progress now = parts_.progress();
  return EndOfRun(applied_run_, now).transform([&](std::int64_t end) {
    return LogPoint{.time_ns = std::max(now.time_ns, view_.state.began_ns),
                    .position = end,
                    .run = applied_run_};
  });
}

bool TimelineKeeper::IsRunApplied() const {
  return !view_.runs().empty() && view_.runs().back().id == run_;
}

std::optional<std::int64_t> TimelineKeeper::EndOfRun(std::uint64_t run, const Progress& now) const {
  std::int64_t end = now.position;
  for (std::size_t i = view_.runs().size(); i-- > 0;) {
    if (view_.runs()[i].id == run) {
      return end;
    }
    end = view_.runs()[i].position;
  }
  return std::nullopt;
}

bool TimelineKeeper::IsAccountedFor(const LogPoint& point, const Progress& now) const {
  const TimelineState& timeline = view_.state;
  if (point.run == timeline.lost_run) {
    return true;
  }
  if (const auto end = EndOfRun(point.run, now)) {
    return point.position <= *end || timeline.began_position > *end;
  }
  const bool is_forgotten =
      view_.dropped_runs != 0 && point.position <= view_.runs().front().position;
  // A whole run is missing, so only the time can tell whether it came before the timeline.
  return is_forgotten || point.time_ns < timeline.began_ns;
}

TimelineRequest TimelineKeeper::BeginRequest(const LossNote& loss) const {
  const bool closes = parts_.closes_markets.value_or(loss.cause == TimelineCause::kPromotion);
  return {.kind = sbe::TimelineStepKind::BEGIN,
          .timeline = NewId(),
          .position = loss.position,
          .options = closes ? kTimelineClosesMarkets : std::uint8_t{0},
          .cause = loss.cause};
}

// Never 0, and exact as a JSON number.
std::uint64_t TimelineKeeper::NewId() const {
  return 1 + parts_.random() % (std::uint64_t{1} << 52U);
}

bool TimelineKeeper::Submit(const TimelineRequest& step) const {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  return parts_.submit(EncodeTimelineStep(step, buffer));
}

}  // namespace lockstep
