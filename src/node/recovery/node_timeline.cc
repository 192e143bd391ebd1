#include "node/recovery/node_timeline.h"

#include <optional>
#include <random>
#include <utility>

#include "base/clock.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "protocol/timeline/timeline.h"
#include "recovery/replay/loss_file.h"

namespace lockstep {
namespace {

std::uint8_t WitnessesOf(const ExchangeConfig& config) {
  if (config.timelines.witness_wait_ns == 0) {
    return 0;
  }
  return (config.coordinator.service.empty() ? 0 : kTimelineCoordinator) |
         (config.standby || !config.offsite_store.empty() ? kTimelineSecondSite : 0);
}

bool IsOperatorsAct(TimelineCause cause) {
  using enum TimelineCause;
  return cause == kPromotion || cause == kRestore || cause == kRecovery || cause == kNewLog;
}

std::uint64_t RandomTimelineBits() {
  std::random_device random;
  return std::uint64_t{random()} << 32U | random();
}

}  // namespace

NodeTimeline::NodeTimeline(const ExchangeConfig& config, const Leadership& leadership,
                           const StateMachineDriver& driver, std::int64_t started_ns,
                           std::function<bool(std::span<const std::byte> command)> submit)
    : directory_(config.data_directory),
      keeper_(
          {.progress =
               [&leadership, &driver] {
                 return TimelineKeeper::Progress{.epoch = leadership.ingress_epoch(),
                                                 .rules = driver.rules(),
                                                 .position = driver.applied_position(),
                                                 .time_ns = driver.time_ns()};
               },
           .submit = std::move(submit),
           .random = RandomTimelineBits,
           .closes_markets = config.timelines.closes_markets,
           .started_ns = config.timelines.guards_starts ? std::optional(started_ns) : std::nullopt,
           .witnesses = WitnessesOf(config),
           .witness_wait_ns = config.timelines.witness_wait_ns}) {}

Status NodeTimeline::Open() {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto loss, ReadLossNote(directory_));
  has_file_ = loss.cause != TimelineCause::kNone;
  keeper_.SetLoss(loss);
  return Status::Ok();
}

Status NodeTimeline::NoteLoss(LossNote loss) {
  const std::scoped_lock lock(mutex_);
  if (!keeper_.IsOpen(loss)) {
    return Status::Ok();
  }
  if (const auto earlier = keeper_.loss()) {
    if (earlier->position >= loss.position) {
      return Status::Ok();
    }
    // The note may have outlived its timeline, which shows only after the replay.
    loss.cause = IsOperatorsAct(earlier->cause) ? earlier->cause : loss.cause;
  }
  LOCKSTEP_RETURN_IF_ERROR(WriteLossNote(directory_, loss));
  has_file_ = true;
  keeper_.SetLoss(loss);
  LogWarning("timeline", "entries after position {} may be missing ({})", loss.position,
             NameOf(loss.cause));
  return Status::Ok();
}

void NodeTimeline::Watch() {
  keeper_.Step(SystemClock().MonotonicNs());
  const TimelineState state = keeper_.state();
  const std::uint64_t open = state.AwaitsReconciliation() ? state.id : 0;
  if (open != reported_ && open != 0) {
    LogWarning("timeline",
               "timeline {} began at position {} ({}), and {} markets are closed: run `lockstep "
               "admin reconcile`",
               state.id, state.began_position, NameOf(state.cause), state.closed_markets);
  } else if (open != reported_) {
    LogInfo("timeline", "timeline {} is reconciled", state.id);
  }
  reported_ = open;
  const std::scoped_lock lock(mutex_);
  if (has_file_ && !keeper_.loss()) {
    has_file_ = !RemoveFile(data_part::kLossNote.In(directory_)).ok();
  }
}

void NodeTimeline::AddTo(NodeStatus& status) const {
  if (const auto loss = keeper_.loss()) {
    status.lost_after = loss->position;
    status.loss_cause = std::to_underlying(loss->cause);
  }
  const TimelineState state = keeper_.state();
  status.timeline = static_cast<std::int64_t>(state.id);
  status.is_unreconciled = state.AwaitsReconciliation();
}

void NodeTimeline::AddMetrics(Metrics& metrics) const {
  metrics.AddGauge("lockstep_timeline_unreconciled",
                   "1: entries may have been lost, and money or markets wait for reconciliation",
                   {}, [this] { return keeper_.state().AwaitsReconciliation() ? 1.0 : 0.0; });
}

std::string NodeTimeline::Notice() const {
  const TimelineState state = keeper_.state();
  if (state.AwaitsReconciliation()) {
    return "the timeline is not reconciled\n";
  }
  return state.AwaitsWitness() ? "the markets wait for a witness of this start\n" : "";
}

}  // namespace lockstep
