#include "sequencer/aeron/aeron_sequencer.h"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <utility>
#include <vector>

#include "base/assert.h"
#include "base/limits.h"
#include "base/threads/thread_kind.h"
#include "base/time_units.h"
#include "protocol/entry.h"
#include "protocol/text/text.h"
#include "sequencer/aeron/jvm/aeron_settings.h"
#include "sequencer/aeron/jvm/driver_space.h"
#include "sequencer/aeron/log_time.h"
#include "sequencer/aeron/recording/aeron_files.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/directory_lock.h"

namespace lockstep {
namespace {

// Aeron limits a message to an eighth of its buffer; the smallest buffers have 64 KiB.
constexpr std::size_t kMaxMtu = 8'192;
// How long the driver runs after the consensus module has ended, so that the other members are
// notified.
constexpr std::int64_t kLingerNs = 500 * kNsPerMs;
// While this node may not take part in elections, it asks again at this interval.
constexpr std::int64_t kAskEveryNs = 10 * kNsPerMs;
// During a replay, the consensus module pauses if it is this far ahead of the engine. The pause is
// limited, because the other members expect messages from it.
constexpr std::int64_t kReplayLeadBytes = 256 << 10;
constexpr std::int64_t kLongestRestNs = 15 * kNsPerMs;
// The exit code of a process that cannot continue as a member.
constexpr int kFatalExit = 4;

AeronOptions WithDefaults(AeronOptions options) {
  LOCKSTEP_ASSERT(options.clock != nullptr);
  if (!options.warn) {
    options.warn = [](std::string_view warning) {
      std::fprintf(stderr, "aeron: %.*s\n", static_cast<int>(warning.size()), warning.data());
    };
  }
  return options;
}

}  // namespace

AeronSequencer::AeronSequencer(AeronOptions options, Leadership& leadership,
                               IngressClosed on_ingress_closed)
    : options_(WithDefaults(std::move(options))),
      leadership_(leadership),
      on_ingress_closed_(std::move(on_ingress_closed)),
      guard_(options_.directory, options_.file_sync_level != 0, options_.warn),
      snapshots_(options_.directory + "/snapshots", options_.warn),
      keeper_(
          snapshots_,
          {.log = [this](std::int64_t) { return MakeLogDurable(); },
           .other = options_.snapshot_gate},
          // Not removed here: other nodes may need more of the log than this one.
          [this](std::int64_t position) {
            older_snapshot_.store(position);
            return Status::Ok();
          },
          options_.warn),
      schedule_({.bounds = {.log_bytes = options_.snapshot_log_bytes,
                            .interval_ns = options_.snapshot_interval_ns}}),
      pacer_(options_.timeouts) {}

AeronSequencer::~AeronSequencer() {
  Stop();
  keeper_.Stop();
}

Status AeronSequencer::CheckOptions() const {
  const auto bad = [](std::string text) {
    return Status(StatusCode::kInvalidArgument, std::move(text));
  };
  const auto is_this = [this](const AeronMember& member) { return member.id == options_.member; };
  if (options_.members.empty() || options_.members.size() % 2 == 0) {
    return bad("a cluster has 1, 3 or 5 members, not " + std::to_string(options_.members.size()));
  }
  if (std::ranges::count_if(options_.members, is_this) != 1) {
    return bad("member " + std::to_string(options_.member) + " is not in the list of members once");
  }
  if (options_.mtu % 32 != 0 || options_.mtu < limits::kMinBatchBytes + kAeronHeaderBytes ||
      options_.mtu > kMaxMtu) {
    return bad("mtu is a multiple of 32 from " +
               std::to_string(limits::kMinBatchBytes + kAeronHeaderBytes) + " to " +
               std::to_string(kMaxMtu) + ", not " + std::to_string(options_.mtu));
  }
  if (options_.timeouts.canvass_timeout_ns < 2 * options_.timeouts.heartbeat_timeout_ns) {
    return bad("the canvass time-out is at least twice the heartbeat's");
  }
  return Status::Ok();
}

Status AeronSequencer::Recover(StateMachine& state) {
  LOCKSTEP_ASSERT(engine_waker_ != nullptr && sequencer_waker_ != nullptr);
  state_ = &state;
  Status status = CheckOptions();
  if (status.ok()) {
    status = MakeDirectories(options_.directory);
  }
  if (status.ok()) {
    status = LockDirectory();
  }
  if (status.ok()) {
    status = WatchAborts();
  }
  if (status.ok()) {
    status = CheckSpace(options_.directory, options_.segment_bytes);
  }
  if (status.ok()) {
    status = CheckDriverSpace(options_);
  }
  if (status.ok()) {
    status = RemoveStaleMarks(options_.directory);
  }
  if (status.ok()) {
    status = snapshots_.Prepare();
  }
  if (status.ok()) {
    status = OpenLog();
  }
  if (status.ok()) {
    status = JavaMachine::Create(options_.java);
  }
  const auto log_base = ReadLogBase(options_.directory);
  if (status.ok() && !log_base) {
    status = log_base.error();
  }
  if (status.ok()) {
    status = AeronNode::Bind(*this, *log_base);
  }
  if (status.ok()) {
    status = BindLogTime(*options_.clock);
  }
  return status.ok() ? StartAeron() : status;
}

Status AeronSequencer::OpenLog() {
  const auto state = guard_.Open(options_.clock->WallNs());
  if (state) {
    PublishLogState(*state);
    return Status::Ok();
  }
  if (state.error().code() == StatusCode::kCorruption) {
    OnDamage(state.error().message());
  }
  return state.error();
}

Status AeronSequencer::StartAeron() {
  started_ = true;
  const std::int64_t start = FindLogRecording(options_.directory).value_or(RecordingExtent()).start;
  Status status =
      AeronNode::Start(AeronSettingsText(options_) + fmt::format("log.start={}\n", start));
  if (IsDamageReport(status.message())) {
    OnDamage(status.message());
  }
  return status.ok() ? ReserveMappedFiles(options_.directory) : status;
}

void AeronSequencer::OnDamage(const std::string& why) const {
  if (options_.on_damaged_log) {
    options_.on_damaged_log(why);
  }
}

// Otherwise a loss of power could leave only snapshots that are newer than the log.
Result<bool> AeronSequencer::MakeLogDurable() const {
  if (takes_snapshot_.load()) {
    return false;
  }
  Status status = guard_.Sync();
  status = status.ok() ? guard_.ChecksumSnapshots() : status;
  return status.ok() ? Result<bool>(true) : std::unexpected(status);
}

void AeronSequencer::PublishLogState(const LogState& state) {
  newest_term_.store(state.newest_term, std::memory_order_release);
  log_term_.store(state.end.term, std::memory_order_release);
  log_position_.store(state.end.position, std::memory_order_release);
}

std::optional<LogState> AeronSequencer::log_state() const {
  const std::int64_t position = log_position_.load();
  if (position < 0) {
    return std::nullopt;
  }
  return LogState{.end = {.term = log_term_.load(), .position = position},
                  .newest_term = newest_term_.load()};
}

Status AeronSequencer::UpdateLogMarker() {
  return guard_.Update(log_term_.load(), committed_position());
}

Status AeronSequencer::LockDirectory() {
  auto lock = LockDataDirectory(options_.directory, *options_.clock, options_.lock_wait_ns);
  if (!lock) {
    return lock.error();
  }
  lock_ = std::move(*lock);
  return Status::Ok();
}

Status AeronSequencer::WatchAborts() {
  const auto suspect = FatalEntry::Watch(options_.directory + "/aborted-at");
  if (!suspect) {
    return suspect.error();
  }
  suspect_ = *suspect;
  return Status::Ok();
}

// ---- sequencer thread ----

std::expected<std::int64_t, AppendError> AeronSequencer::Append(std::span<const std::byte> entry) {
  if (leadership_.ingress_epoch() == Leadership::kNoIngressEpoch) {
    return std::unexpected(AppendError::kNotLeader);
  }
  std::uint32_t form = entry_form_.load(std::memory_order_relaxed);
  if (form == 0 && ActivatesRules(entry)) {
    form = kNewestEntryForm;
  }
  const std::int64_t result = AeronNode::Append(packer_.Pack(entry, form));
  if (result <= 0) {
    // Treat every refusal as temporary. If this node has lost its role, the next turn will show it.
    return std::unexpected(AppendError::kBackPressured);
  }
  traffic_.OnEntry(options_.clock->MonotonicNs());
  return result;
}

void AeronSequencer::SetUrgency(const char* thread, bool& is_urgent) const {
  if (traffic_.IsDense(options_.clock->MonotonicNs()) == is_urgent) {
    is_urgent = !is_urgent;
    DescribeThread(thread, is_urgent ? ThreadKind::kUrgent : ThreadKind::kPrompt);
  }
}

bool AeronSequencer::HasWork() const {
  return consensus_work_.load(std::memory_order_acquire) != consensus_work_seen_;
}

std::size_t AeronSequencer::Commit() {
  consensus_work_seen_ = consensus_work_.load(std::memory_order_acquire);
  SetUrgency("sequencer", consensus_is_urgent_);
  if (MustRest() || IsAheadInReplay()) {
    return 0;
  }
  const std::int64_t began_ns = options_.clock->MonotonicNs();
  AeronTurn turn{.uncounted_ns = listening_clock_.OnTurn(began_ns), .vote_floor = vote_floor_};
  pacer_.SetRoundTrip(round_trip_ns_.load(std::memory_order_relaxed));
  pacer_.Prepare(turn, began_ns - turn.uncounted_ns);
  const int work = AeronNode::Duty(block_, turn);
  if (work < 0) {
    if (!stopping_.load()) {
      Report("the consensus module has ended", true);
    }
    return 0;
  }
  FollowBlock();
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  hold_.OnTurn(block_, now_ns);
  pacer_.OnTurn(block_, now_ns - turn.uncounted_ns);
  MeasurePause(now_ns);
  SnapshotIfDue();
  if (work > 0) {
    io_work_.fetch_add(1, std::memory_order_release);
    io_waker_.Notify();
    WakeService();
  }
  return static_cast<std::size_t>(work);
}

bool AeronSequencer::MustRest() {
  if (block_.election != kAeronElectionCanvass) {
    return false;
  }
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  const bool yields = pacer_.Yields(now_ns);
  if (!yields && (!hold_.must_ask() || !options_.may_take_part)) {
    return false;
  }
  if (now_ns - asked_ns_ < kAskEveryNs) {
    return true;
  }
  asked_ns_ = now_ns;
  AeronNode::Rest();
  if (yields || !options_.may_take_part(block_.log_position)) {
    return true;
  }
  hold_.Release(now_ns);
  return false;
}

// The consensus module reads the old log much faster than the engine applies it. At the end it
// would start the new log and then wait for the engine, while the other members wait for the new
// log.
bool AeronSequencer::IsAheadInReplay() {
  if (block_.election != kAeronElectionLeaderReplay &&
      block_.election != kAeronElectionFollowerReplay) {
    return false;
  }
  const std::int64_t now_ns = options_.clock->MonotonicNs();
  if (block_.commit_position - applied_position() > kReplayLeadBytes &&
      now_ns - replayed_ns_ < kLongestRestNs) {
    return true;
  }
  replayed_ns_ = now_ns;
  return false;
}

void AeronSequencer::FollowBlock() {
  const bool in_election = block_.election != kAeronElectionClosed;
  in_election_.store(in_election, std::memory_order_relaxed);
  PublishLogState({.end = {.term = block_.log_term, .position = block_.log_position},
                   .newest_term = block_.newest_term});
  takes_snapshot_.store(block_.module_state == kAeronStateSnapshot, std::memory_order_relaxed);
  if (!in_election) {
    lost_.OnElectionOver();
    // A follower's election ends when it has all that its leader had at the beginning.
    if (!has_joined_.load(std::memory_order_relaxed)) {
      guard_.EndDoubt();
      vote_floor_ = {};
      has_joined_.store(true, std::memory_order_relaxed);
    }
  }
  // The winner of an election leads only when a majority follows it.
  const bool leads = block_.role == kAeronLeaderRole && !in_election;
  if (std::exchange(known_leader_, block_.leader) != block_.leader) {
    Report(fmt::format("member {}: {} at position {}, term {}", options_.member,
                       block_.leader < 0 ? std::string("no leader is known")
                                         : fmt::format("member {} leads", block_.leader),
                       block_.commit_position, block_.term),
           false);
  }
  role_.store(leads ? Role::kLeader : (block_.leader < 0 ? Role::kCandidate : Role::kFollower),
              std::memory_order_release);
  term_.store(block_.term);
  committed_.store(block_.commit_position, std::memory_order_release);
  const bool open = leadership_.ingress_epoch() != Leadership::kNoIngressEpoch;
  if (block_.ready == 0) {
    if (open) {
      leadership_.Close();
    }
  } else if (!open) {
    // The batcher has already dropped the commands that arrived while the leadership was closed.
    leadership_.Open(block_.term);
    schedule_.OnLead(options_.clock->MonotonicNs());
    Report(fmt::format("member {} takes commands", options_.member), false);
  }
  // Gateways notify their clients once of a new leader, and clients send at once. So this node is
  // named only when it takes commands.
  const bool is_early = block_.leader == options_.member && block_.ready == 0;
  leadership_.SetLeader(is_early ? Leadership::kNoLeader : static_cast<std::int32_t>(block_.leader),
                        block_.term);
}

void AeronSequencer::SnapshotIfDue() {
  if (block_.ready == 0) {
    return;
  }
  if (!snapshot_requested_.load() &&
      !schedule_.IsDue({.applied_position = applied_position(),
                        .applying_ns = applying_ns_.load(std::memory_order_relaxed),
                        .snapshot_position = snapshot_position(),
                        .now_ns = options_.clock->MonotonicNs()})) {
    return;
  }
  // RequestSnapshot refuses while an earlier request is not finished.
  if (!keeper_.busy() && AeronNode::RequestSnapshot()) {
    snapshot_requested_.store(false);
  }
}

// Measures how long the leader reads no commands because of a snapshot.
void AeronSequencer::MeasurePause(std::int64_t now_ns) {
  const bool pauses = block_.ready != 0 && block_.module_state == kAeronStateSnapshot;
  if (pauses && pause_began_ns_ == 0) {
    pause_began_ns_ = now_ns;
  } else if (!pauses && pause_began_ns_ != 0) {
    snapshot_counters_.NotePause(now_ns - pause_began_ns_);
    pause_began_ns_ = 0;
  }
}

// ---- driver's and archive's thread ----

void AeronSequencer::OnIoThread() {
  SetUrgency("aeron-io", io_is_urgent_);
  StayOnCore(options_.cores.driver);
  sockets_.Add(io_waker_.fd());
}

void AeronSequencer::WaitForIo() {
  SetUrgency("aeron-io", io_is_urgent_);
  if (options_.cores.driver != kNoCore || StaysAwake()) {
    Relax();
    return;
  }
  FindNewSockets();
  io_waker_.Arm();
  if (io_work_.load(std::memory_order_acquire) == io_work_seen_) {
    sockets_.Wait(Idle(options_.io_idle_ns));
  }
  io_waker_.Disarm();
  io_work_seen_ = io_work_.load(std::memory_order_acquire);
}

std::uint64_t AeronSequencer::ReadablePorts() {
  listening_clock_.OnIoTurn(options_.clock->MonotonicNs());
  FindNewSockets();
  return sockets_.Wait(0);
}

void AeronSequencer::FindNewSockets() {
  if (sockets_changed_.load(std::memory_order_relaxed) && sockets_changed_.exchange(false)) {
    sockets_.FindSockets();
  }
}

// ---- service's thread ----

void AeronSequencer::OnServiceThread() {
  DescribeThread("engine", ThreadKind::kPrompt);
  StayOnCore(options_.cores.engine);
}

void AeronSequencer::WaitForCommits() {
  if (options_.cores.engine != kNoCore || StaysAwake()) {
    Relax();
    return;
  }
  engine_waker_->Arm();
  if (service_work_.load(std::memory_order_acquire) == service_work_seen_ &&
      !engine_work_.waiting()) {
    engine_waker_->Wait(Idle(options_.engine_idle_ns));
  }
  engine_waker_->Disarm();
  service_work_seen_ = service_work_.load(std::memory_order_acquire);
}

bool AeronSequencer::HasSnapshot(std::int64_t position) {
  return VerifySnapshotFile(snapshots_.PathOf(position)).has_value();
}

Admission AeronSequencer::AwaitAdmission() {
  const Admission admission = options_.await_admission
                                  ? options_.await_admission(log_position_.load())
                                  : Admission::kAtStart;
  if (admission == Admission::kAtStart) {
    pacer_.ExpectSlowStart();
  }
  return admission;
}

bool AeronSequencer::LoadSnapshot(std::int64_t position) {
  if (position != 0) {
    const auto loaded = snapshots_.LoadOne(position, *state_);
    if (!loaded) {
      Report(loaded.error().message(), false);
      return false;
    }
  }
  if (const auto older = snapshots_.RemoveOld()) {
    older_snapshot_.store(*older);
  }
  applied_.store(position, std::memory_order_release);
  keeper_.Start(position);
  schedule_.OnSnapshot(position, options_.clock->MonotonicNs(), 0);
  return true;
}

void AeronSequencer::OnEntry(std::span<const std::byte> logged, std::int64_t position,
                             std::int64_t timestamp_ns) {
  const std::int64_t began_ns = options_.clock->MonotonicNs();
  traffic_.OnEntry(began_ns);
  const auto unpacked = unpacker_.Unpack(logged);
  if (!unpacked && position != options_.skip_entry) {
    EndUnreadable(position, unpacked.error());
  }
  const auto entry = unpacked.value_or(std::span<const std::byte>());
  const bool is_special = position == suspect_ || position == options_.skip_entry;
  if (!is_special || Judge(entry, position)) {
    FatalEntry::Begin(position);
    state_->Apply(position, timestamp_ns, entry);
    FatalEntry::End();
  }
  applying_ns_.fetch_add(options_.clock->MonotonicNs() - began_ns, std::memory_order_relaxed);
  applied_.store(position, std::memory_order_release);
}

void AeronSequencer::EndUnreadable(std::int64_t position, const Status& reason) {
  const std::string why =
      fmt::format("the entry at position {} is not executed: {}", position, reason.message());
  options_.warn(why);
  // An entry that a newer program has written is not damaged.
  if (reason.code() == StatusCode::kCorruption) {
    OnDamage(why);
  }
  std::_Exit(kFatalExit);
}

bool AeronSequencer::Judge(std::span<const std::byte> entry, std::int64_t position) {
  const bool is_skipped = position == options_.skip_entry;
  Report(is_skipped
             ? fmt::format("the entry at position {} is skipped, as the settings say", position)
             : fmt::format("the entry at position {} has stopped this process twice, and is tried "
                           "again; if it stops every node, see `skip_entry` in docs/operations.md",
                           position),
         false);
  EntryReader reader(entry);
  if (reader.IsEntry()) {
    for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
      Report("… of which one command is " + ToText(command), false);
    }
  }
  return !is_skipped;
}

void AeronSequencer::OnTerm(std::int64_t term, std::int64_t /*position*/, std::int32_t leader) {
  state_->OnLeadership(term, leader);
}

// The sequencer's thread may write commands until it notices that the ingress is closed. Only when
// its tenure has ended is it certain which commands were never executed.
void AeronSequencer::OnIngressClosed(std::int64_t /*position*/) {
  epoch_without_ingress_ = leadership_.ingress_epoch();
  if (epoch_without_ingress_ == Leadership::kNoIngressEpoch) {
    on_ingress_closed_();
  }
}

int AeronSequencer::BackgroundWork() {
  if (epoch_without_ingress_ != Leadership::kNoIngressEpoch &&
      epoch_without_ingress_ != leadership_.ingress_epoch()) {
    epoch_without_ingress_ = Leadership::kNoIngressEpoch;
    on_ingress_closed_();
  }
  return static_cast<int>(engine_work_.response());
}

bool AeronSequencer::TakeSnapshotAt(std::int64_t position) {
  takes_snapshot_.store(true);  // the sequencer's thread may not have noticed yet
  schedule_.OnSnapshot(position, options_.clock->MonotonicNs(),
                       applying_ns_.load(std::memory_order_relaxed));
  // The log records the snapshot even if it fails. A start ignores records without a valid file.
  const Status taken = keeper_.Take(*state_, position, options_.clock->WallNs());
  if (taken.ok()) {
    snapshot_counters_.NoteStart();
  } else {
    Report("no snapshot at position " + std::to_string(position) + ": " + taken.message(), false);
  }
  return true;
}

// ---- any thread ----

void AeronSequencer::WakeService() {
  service_work_.fetch_add(1, std::memory_order_release);
  engine_waker_->Notify();
}

void AeronSequencer::WakeConsensus() {
  consensus_work_.fetch_add(1, std::memory_order_release);
  sequencer_waker_->Notify();
}

void AeronSequencer::Report(std::string_view text, bool is_fatal) {
  if (stopping_.load()) {
    return;
  }
  options_.warn(text);
  if (IsDamageReport(text)) {
    OnDamage(std::string(text));
    is_fatal = true;
  }
  // The consensus module reports on the sequencer's thread.
  if (text.starts_with("consensus module: ") && lost_.OnFailedElection(text)) {
    options_.warn(
        "this process cannot join the leader's log again, so it ends; after a restart the node can "
        "follow");
    is_fatal = true;
  }
  if (is_fatal) {
    std::_Exit(kFatalExit);
  }
}

void AeronSequencer::Leave() {
  if (!started_ || stopping_.exchange(true)) {
    return;
  }
  // Before Close, so that no thread treats the change as a new leadership of this node.
  leadership_.SetLeader(Leadership::kNoLeader);
  leadership_.Close();
  AeronNode::Leave();
  left_ns_ = options_.clock->MonotonicNs();
}

void AeronSequencer::Stop() {
  Leave();
  if (!std::exchange(started_, false)) {
    return;
  }
  const std::int64_t left_for_ns = options_.clock->MonotonicNs() - left_ns_;
  AeronNode::Stop(
      options_.members.size() == 1 ? 0 : std::max<std::int64_t>(kLingerNs - left_for_ns, 0));
  Status closed = UpdateLogMarker();
  closed = closed.ok() ? guard_.Close() : closed;
  if (!closed.ok()) {
    options_.warn("the log is not synced: " + closed.message());
  }
}

}  // namespace lockstep
