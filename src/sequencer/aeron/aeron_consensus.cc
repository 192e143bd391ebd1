#include "sequencer/aeron/aeron_consensus.h"

#include <fmt/format.h>

#include <bit>
#include <cstdlib>
#include <string>
#include <utility>

#include "base/exit_codes.h"
#include "base/logging.h"
#include "base/time_units.h"
#include "protocol/rules.h"
#include "sequencer/aeron/ingress_gate.h"

namespace lockstep {
namespace {

// While this node may not take part in elections, it checks again at this interval.
constexpr std::int64_t kRecheckIntervalNs = 10 * kNsPerMs;
// During a replay, the consensus module pauses if it is this far ahead of the engine. The pause is
// limited, because the other members expect messages from it.
constexpr std::int64_t kReplayLeadBytes = 256 << 10;
constexpr std::int64_t kMaxReplayPauseNs = 15 * kNsPerMs;
// A follower expects a heartbeat this much later, so that the heartbeat wakes it before its timer.
constexpr std::int64_t kHeartbeatJitterNs = 2 * kNsPerMs;

}  // namespace

AeronConsensus::AeronConsensus(const AeronOptions& options, Leadership& leadership, LogGuard& guard,
                               AeronSnapshots& snapshots, AeronThreads& threads,
                               const AeronService& service, IngressGate* gate)
    : options_(options),
      leadership_(leadership),
      guard_(guard),
      snapshots_(snapshots),
      threads_(threads),
      service_(service),
      gate_(gate),
      pacer_(options_.timeouts) {}

void AeronConsensus::PublishLogState(const LogState& state) {
  newest_term_.store(state.newest_term, std::memory_order_release);
  log_term_.store(state.end.term, std::memory_order_release);
  log_position_.store(state.end.position, std::memory_order_release);
}

std::optional<LogState> AeronConsensus::log_state() const {
  const std::int64_t position = log_position_.load();
  if (position < 0) {
    return std::nullopt;
  }
  return LogState{.end = {.term = log_term_.load(), .position = position},
                  .newest_term = newest_term_.load()};
}

Admission AeronConsensus::AwaitAdmission() {
  const Admission admission = options_.await_admission
                                  ? options_.await_admission(log_position_.load())
                                  : Admission::kAtStart;
  if (admission == Admission::kAtStart) {
    pacer_.ExpectSlowStart();
  }
  return admission;
}

// ---- sequencer thread ----

std::expected<std::int64_t, AppendError> AeronConsensus::Append(std::span<const std::byte> entry) {
  if (leadership_.ingress_epoch() == Leadership::kNoIngressEpoch) {
    return std::unexpected(AppendError::kNotLeader);
  }
  if (gate_ != nullptr && gate_->is_armed() && !gate_->Admits(entry, IngressGate::NowNs())) {
    return std::unexpected(AppendError::kBackPressured);
  }
  const std::uint32_t rules = rules_.load(std::memory_order_relaxed);
  const std::uint32_t checked_form = rules >= kRulesOfCheckedTimes ? 2 : 1;
  const std::uint32_t form = rules != 0 || ActivatesRules(entry) ? checked_form : 0;
  const std::int64_t result = AeronNode::Append(packer_.Pack(entry, form));
  if (result <= 0) {
    // Treat every rejection as temporary. The next duty cycle detects a lost leadership.
    return std::unexpected(AppendError::kBackPressured);
  }
  if (gate_ != nullptr) {
    gate_->OnAppended(entry);
  }
  threads_.traffic().OnAppended(options_.clock->MonotonicNs());
  return result;
}

std::size_t AeronConsensus::Commit() {
  threads_.BeginConsensusCycle();
  const std::size_t work = MustSkipCycle() || IsAheadInReplay() ? 0 : RunModule();
  return work + threads_.EndConsensusCycle(work > 0);
}

std::size_t AeronConsensus::RunModule() {
  const AeronBlock before = block_;
  const std::int64_t began_ns = options_.clock->MonotonicNs();
  AeronTurn turn{.uncounted_ns = threads_.listening_clock().OnDutyCycle(began_ns),
                 .vote_floor = vote_floor_};
  for (std::uint32_t exited = exited_.exchange(0); exited != 0; exited &= exited - 1) {
    pacer_.OnExit(std::countr_zero(exited), began_ns - turn.uncounted_ns);
  }
  pacer_.SetRoundTrip(round_trip_ns_.load(std::memory_order_relaxed));
  pacer_.Prepare(turn, began_ns - turn.uncounted_ns);
  const int work = AeronNode::Duty(block_, turn);
  if (work < 0) {
    if (!stopping_.load()) {
      Report("the consensus module has stopped", true);
    }
    return 0;
  }
  PublishModuleState();
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  last_cycle_ns_.store(now_ns, std::memory_order_relaxed);
  hold_.OnDutyCycle(block_, now_ns);
  pacer_.OnDutyCycle(block_, now_ns - turn.uncounted_ns);
  snapshots_.MeasurePause(block_.ready != 0 && block_.module_state == kAeronStateSnapshot, now_ns);
  SnapshotIfDue();
  threads_.SetHeartbeatDue(now_ns - block_.heartbeat_age_ns + pacer_.LeaderIntervalNs() +
                           (block_.role == kAeronLeaderRole ? 0 : kHeartbeatJitterNs));
  // Heartbeats and uncommitted entries do not concern the service.
  if (block_.commit_position != before.commit_position || block_.ready != before.ready ||
      (work > 0 && block_.election != kAeronElectionClosed)) {
    threads_.WakeService();
  }
  return static_cast<std::size_t>(work);
}

bool AeronConsensus::MustSkipCycle() {
  if (block_.election != kAeronElectionCanvass) {
    return false;
  }
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  const bool yields = pacer_.Yields(now_ns);
  if (!yields && (!hold_.must_check() || !options_.may_take_part)) {
    return false;
  }
  if (now_ns - checked_ns_ < kRecheckIntervalNs) {
    return true;
  }
  checked_ns_ = now_ns;
  AeronNode::Rest();
  if (yields || !options_.may_take_part(block_.log_position)) {
    return true;
  }
  hold_.Release(now_ns);
  return false;
}

// The consensus module reads the old log much faster than the engine applies it. Unthrottled, it
// would start the new log and then wait for the engine, while the other members wait for that log.
bool AeronConsensus::IsAheadInReplay() {
  if (block_.election != kAeronElectionLeaderReplay &&
      block_.election != kAeronElectionFollowerReplay) {
    return false;
  }
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  if (block_.commit_position - service_.applied_position() > kReplayLeadBytes &&
      now_ns - replayed_ns_ < kMaxReplayPauseNs) {
    return true;
  }
  replayed_ns_ = now_ns;
  return false;
}

bool AeronConsensus::IsGateClosed() const {
  return gate_ != nullptr && gate_->is_armed() && !gate_->IsOpen(IngressGate::NowNs());
}

void AeronConsensus::PublishModuleState() {
  const bool in_election = block_.election != kAeronElectionClosed;
  election_state_.store(block_.election, std::memory_order_relaxed);
  threads_.SetInElection(in_election);
  threads_.SetInSnapshot(block_.module_state == kAeronStateSnapshot);
  PublishLogState({.end = {.term = block_.log_term, .position = block_.log_position},
                   .newest_term = block_.newest_term});
  snapshots_.SetModuleTakesSnapshot(block_.module_state == kAeronStateSnapshot);
  if (!in_election) {
    lost_.OnElectionOver();
    // A follower's election ends once it has every entry that the leader had when it started.
    if (!threads_.has_joined()) {
      guard_.EndDoubt();
      vote_floor_ = {};
      threads_.SetJoined();
    }
  }
  // The winner of an election becomes leader only when a majority follows it.
  const bool leads = block_.role == kAeronLeaderRole && !in_election;
  if (std::exchange(known_leader_, block_.leader) != block_.leader) {
    snapshots_.schedule().OnLead(options_.clock->MonotonicNs());
    // Scripts follow these lines, so different ones must not count as repeats.
    WriteLog(LogLevel::kInfo, "aeron",
             fmt::format("member {}: {} at position {}, term {}", options_.member,
                         block_.leader < 0 ? std::string("no leader is known")
                                           : fmt::format("member {} leads", block_.leader),
                         block_.commit_position, block_.term));
  }
  role_.store(leads ? Role::kLeader : (block_.leader < 0 ? Role::kCandidate : Role::kFollower),
              std::memory_order_release);
  term_.store(block_.term);
  committed_.store(block_.commit_position, std::memory_order_release);
  const bool open = leadership_.ingress_epoch() != Leadership::kNoIngressEpoch;
  if (gate_ != nullptr) {
    gate_->OnDutyCycle(block_.ready != 0, block_.term);
  }
  if (block_.ready == 0 || IsGateClosed()) {
    if (open) {
      leadership_.Close();
    }
  } else if (!open) {
    // The batcher has already dropped the commands that arrived while the leadership was closed.
    leadership_.Open(block_.term);
    snapshots_.schedule().OnLead(options_.clock->MonotonicNs());
    LogInfo("aeron", "member {} takes commands", options_.member);
  }
  // Gateways announce a new leader only once, and clients send immediately. So this node is
  // announced only when it accepts commands, or would without the gate.
  const bool is_early = block_.leader == options_.member && block_.ready == 0;
  leadership_.SetLeader(is_early ? Leadership::kNoLeader : static_cast<std::int32_t>(block_.leader),
                        block_.term);
}

void AeronConsensus::SnapshotIfDue() {
  if (block_.leader < 0) {
    return;
  }
  const LogProgress log{.applied_position = service_.applied_position(),
                        .applying_ns = service_.applying_ns(),
                        .snapshot_position = snapshots_.position(),
                        .now_ns = options_.clock->MonotonicNs()};
  const bool takes_own = rules_.load(std::memory_order_relaxed) >= kRulesOfOwnSnapshots;
  const bool is_requested = block_.ready != 0 && snapshot_requested_.load();
  if (!is_requested && takes_own && snapshots_.schedule().IsOwnDue(log) && !snapshots_.busy()) {
    snapshots_.RequestOwn();
  }
  if (!is_requested && (takes_own || block_.ready == 0 || !snapshots_.schedule().IsDue(log))) {
    return;
  }
  // RequestSnapshot fails while an earlier request is in progress.
  if (!snapshots_.busy() && AeronNode::RequestSnapshot()) {
    snapshot_requested_.store(false);
  }
}

// ---- any thread ----

void AeronConsensus::ReportExit(std::int32_t member) {
  exited_.fetch_or(1U << static_cast<unsigned>(member));
  threads_.WakeConsensus();
}

void AeronConsensus::Report(std::string_view text, bool is_fatal) {
  if (stopping_.load()) {
    return;
  }
  options_.warn(text);
  if (IsDamageReport(text)) {
    ReportDamage(options_, std::string(text));
    is_fatal = true;
  }
  if (IsMissedEntriesReport(text)) {
    options_.warn("the engine has missed entries, so this node is restarting");
    if (options_.restart) {
      options_.restart();
    }
    is_fatal = true;
  }
  // The consensus module reports on the sequencer thread.
  const bool is_from_module = text.starts_with("consensus module: ");
  if (is_from_module && lost_.OnFailedElection(text)) {
    options_.warn(
        "this process cannot join the leader's log again, so it exits; after a restart the node "
        "can follow");
    is_fatal = true;
  }
  if (is_fatal) {
    std::_Exit(kExitLogFailed);
  }
}

}  // namespace lockstep
