#include "sequencer/aeron/aeron_sequencer.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "base/limits.h"
#include "base/logging.h"
#include "base/time_units.h"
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
// How long the driver outlives the consensus module, so that the other members are notified.
constexpr std::int64_t kLingerNs = 500 * kNsPerMs;

AeronOptions WithDefaults(AeronOptions options) {
  LOCKSTEP_ASSERT(options.clock != nullptr);
  if (!options.warn) {
    options.warn = [](std::string_view warning) { LogWarning("aeron", "{}", warning); };
  }
  return options;
}

Status CheckOptions(const AeronOptions& options) {
  const auto bad = [](std::string text) {
    return Status(StatusCode::kInvalidArgument, std::move(text));
  };
  const auto is_this = [&](const AeronMember& member) { return member.id == options.member; };
  if (options.members.empty() || options.members.size() % 2 == 0) {
    return bad("a cluster has 1, 3 or 5 members, not " + std::to_string(options.members.size()));
  }
  if (std::ranges::count_if(options.members, is_this) != 1) {
    return bad("member " + std::to_string(options.member) +
               " must appear exactly once in the member list");
  }
  if (options.mtu % 32 != 0 || options.mtu < limits::kMinBatchBytes + kAeronHeaderBytes ||
      options.mtu > kMaxMtu) {
    return bad("mtu must be a multiple of 32 from " +
               std::to_string(limits::kMinBatchBytes + kAeronHeaderBytes) + " to " +
               std::to_string(kMaxMtu) + ", not " + std::to_string(options.mtu));
  }
  if (options.timeouts.canvass_timeout_ns < 2 * options.timeouts.heartbeat_timeout_ns) {
    return bad("the canvass timeout must be at least twice the heartbeat timeout");
  }
  return Status::Ok();
}

}  // namespace

AeronSequencer::AeronSequencer(AeronOptions options, Leadership& leadership,
                               IngressClosed on_ingress_closed, IngressGate* gate)
    : options_(WithDefaults(std::move(options))),
      leadership_(leadership),
      on_ingress_closed_(std::move(on_ingress_closed)),
      guard_(options_.directory, options_.file_sync_level != 0, options_.warn),
      snapshots_(options_, guard_),
      threads_(options_),
      service_(options_, leadership_, on_ingress_closed_, snapshots_, threads_,
               [this](std::string_view text) { consensus_.Report(text, false); }),
      consensus_(options_, leadership_, guard_, snapshots_, threads_, service_, gate) {}

AeronSequencer::~AeronSequencer() {
  Stop();
  snapshots_.Stop();
}

Status AeronSequencer::Recover(StateMachine& state) {
  LOCKSTEP_ASSERT(threads_.has_wakers());
  service_.SetStateMachine(state);
  LOCKSTEP_RETURN_IF_ERROR(CheckOptions(options_));
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(options_.directory));
  if (!options_.caller_holds_lock) {
    LOCKSTEP_ASSIGN_OR_RETURN(
        lock_, LockDataDirectory(options_.directory, *options_.clock, options_.lock_wait_ns));
  }
  LOCKSTEP_RETURN_IF_ERROR(service_.WatchAborts());
  LOCKSTEP_RETURN_IF_ERROR(CheckSpace(options_.directory, options_.segment_bytes));
  LOCKSTEP_RETURN_IF_ERROR(CheckDriverSpace(options_));
  LOCKSTEP_RETURN_IF_ERROR(RemoveStaleMarks(options_.directory));
  LOCKSTEP_RETURN_IF_ERROR(snapshots_.Prepare());
  LOCKSTEP_RETURN_IF_ERROR(OpenLog());
  LOCKSTEP_RETURN_IF_ERROR(JavaMachine::Create(options_.java));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto log_base, ReadLogBase(options_.directory));
  LOCKSTEP_RETURN_IF_ERROR(AeronNode::Bind(
      {.threads = &threads_, .service = &service_, .consensus = &consensus_}, log_base));
  LOCKSTEP_RETURN_IF_ERROR(BindLogTime(*options_.clock));

  started_ = true;
  const std::int64_t start = FindLogRecording(options_.directory).value_or(RecordingExtent()).start;
  Status status =
      AeronNode::Start(AeronSettingsText(options_) + fmt::format("log.start={}\n", start));
  if (IsDamageReport(status.message())) {
    ReportDamage(options_, status.message());
  }
  return status.ok() ? ReserveMappedFiles(options_.directory) : status;
}

Status AeronSequencer::OpenLog() {
  const auto state = guard_.Open(options_.clock->WallNs());
  if (state) {
    consensus_.PublishLogState(*state);
    return Status::Ok();
  }
  // The guard has synced before it reads, so a failed read means a bad sector.
  if (state.error().code() == StatusCode::kCorruption ||
      state.error().message().ends_with("pread: Input/output error")) {
    ReportDamage(options_, state.error().message());
  }
  return state.error();
}

Status AeronSequencer::UpdateLogMarker() {
  if (const std::int64_t now_s = options_.clock->MonotonicNs() / kNsPerSecond;
      std::exchange(disk_checked_s_, now_s) != now_s) {
    if (const Status disk = guard_.CheckDisk(); !disk.ok()) {
      consensus_.Report(disk.message() + ". The disk has failed", true);
    }
  }
  return guard_.Update(consensus_.log_term(), committed_position());
}

void AeronSequencer::Leave() {
  if (!started_ || !consensus_.BeginStop()) {
    return;
  }
  // This precedes Close, so that no thread mistakes the change for this node becoming leader again.
  leadership_.SetLeader(Leadership::kNoLeader);
  leadership_.Close();
  AeronNode::Leave();
  snapshots_.AbandonOwn();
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
