#include "engine/timeline/timeline_commands.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>

#include "base/time_units.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/commands/command_shape.h"
#include "engine/events/custody_events.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/pending_work.h"
#include "engine/state/timeline_tables.h"
#include "engine/timeline/loss_guards.h"
#include "engine/timeline/timeline_facts.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/shape.h"
#include "protocol/timeline/continuity_guards.h"
#include "protocol/timeline/timeline.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

std::optional<TimelineRequest> DecodeTimelineStep(std::span<const std::byte> command) {
  auto codec = Decode<sbe::TimelineStep>(command);
  const std::string_view peer = codec.getPeerAsStringView();
  if (codec.kindRaw() == sbe::TimelineStepKind::NONE ||
      codec.kindRaw() > sbe::TimelineStepKind::DISOWN || (!peer.empty() && !IsClusterName(peer)) ||
      (codec.kindRaw() == sbe::TimelineStepKind::BEGIN && codec.timeline() == 0)) {
    return std::nullopt;
  }
  return TimelineRequest{.kind = static_cast<sbe::TimelineStepKind::Value>(codec.kindRaw()),
                         .timeline = codec.timeline(),
                         .number = codec.number(),
                         .expected = codec.expected(),
                         .position = codec.lostAfter(),
                         .account = codec.targetAccount(),
                         .amount = codec.amount(),
                         .asset = codec.asset(),
                         .symbol = codec.symbol(),
                         .options = codec.options(),
                         .cause = static_cast<TimelineCause>(codec.cause()),
                         .peer = peer};
}

}  // namespace

bool MustWaitForReconciliation(const TimelineState& timeline, std::span<const std::byte> command) {
  const bool is_held = timeline.is_held != 0;
  const std::uint16_t id = ReadMessageHeader(command).template_id;
  if (!HasGuard(ContinuityGuard::kTimelineMoney)) {
    return false;
  }
  if (!is_held && timeline.money_waits == 0 && !timeline.AwaitsWitness()) {
    // Nothing would reopen a closed market on its new cluster.
    return timeline.closed_markets != 0 && FamilyOf(id) == CommandFamily::kMigration;
  }
  switch (id) {
    case sbe::TransferOut::sbeTemplateId():
      return is_held || TransferStarter{Decode<sbe::TransferOut>(command).reserved8()} !=
                            TransferStarter::kOperator;
    case sbe::InternalTransfer::sbeTemplateId():
      return timeline.SuspendsWithdrawals() || timeline.closed_markets != 0;
    default:
      return FamilyOf(id) == CommandFamily::kMigration ||
             (is_held && FamilyOf(id) == CommandFamily::kTransfer);
  }
}

RejectReason TimelineCommands::Step(std::span<const std::byte> command) {
  const auto step = DecodeTimelineStep(command);
  if (!step) {
    return RejectReason::INVALID_DEFINITION;
  }
  RejectReason reason = RejectReason::NONE;
  std::int64_t result = 0;
  reporter_.Unsolicited([&] { reason = Execute(*step, command, result); });
  if (reason == RejectReason::NONE) {
    current_.outcome.cumulative_lots = result;
    WriteTimelineReport(reporter_.events(), TimelineOf(state_), result);
    PublishTimeline(state_);
  }
  return reason;
}

void TimelineCommands::StepEarly(std::span<const std::byte> command) {
  if (CheckUnusualShape(state_.rules(), command) != ShapeError::kNone) {
    return;
  }
  CommandHeaderView header{};
  ReadCommandHeader(command, header);
  const auto step = DecodeTimelineStep(command);
  if (!step || (header.request_id_high | header.request_id_low) != 0) {
    return;
  }
  if (step->kind == sbe::TimelineStepKind::BEGIN) {
    Begin(*step);
  } else if (step->kind == sbe::TimelineStepKind::RUN) {
    Run(*step);
  }
}

RejectReason TimelineCommands::Execute(const TimelineRequest& step,
                                       std::span<const std::byte> command, std::int64_t& result) {
  using Kind = sbe::TimelineStepKind;
  const TimelineState before = TimelineOf(state_);
  const bool is_on_timeline = step.timeline == before.id;
  if (((step.kind >= Kind::PROCEED || step.kind == Kind::ACTION) && !is_on_timeline) ||
      (step.kind == Kind::HOLD && step.timeline != 0 &&
       (!is_on_timeline || before.money_waits == 0)) ||
      (step.kind > Kind::RESUME && before.is_held == 0)) {
    return RejectReason::STALE_REPAIR;
  }
  TimelineTables& tables = OpenTimeline(state_);
  switch (step.kind) {
    case Kind::BEGIN:
      Begin(step);
      break;
    case Kind::RUN:
      Run(step);
      break;
    case Kind::ACTION:
      tables.current.last_action = std::max(before.last_action, step.number);
      break;
    case Kind::HOLD:
      tables.current.is_held = 1;
      if ((step.options & kTimelineClosesMarkets) != 0) {
        CloseMarkets();
      }
      break;
    case Kind::PROCEED:
      return Proceed(step);
    case Kind::RESUME:
      Resume((step.options & kTimelineResumesWithdrawals) != 0);
      break;
    case Kind::OWN:
      return Own(step);
    case Kind::DISOWN:
      return migrations_.Disown(step.symbol, step.number, step.peer.view(), result);
    default:
      return repairs_.Execute(step, command, result);
  }
  return RejectReason::NONE;
}

void TimelineCommands::Begin(const TimelineRequest& step) {
  TimelineTables& tables = OpenTimeline(state_);
  TimelineState& timeline = tables.current;
  if (timeline.id == step.timeline ||
      (timeline.id != 0 && timeline.began_position > step.position) ||
      (step.expected != 0 && step.expected != tables.NewestRun().id)) {
    return;
  }
  timeline.id = step.timeline;
  timeline.lost_after = step.position;
  timeline.lost_run = step.number;
  timeline.began_position = state_.clock.log_position;
  timeline.began_ns = state_.clock.now_ns;
  timeline.cause = step.cause;
  timeline.money_waits = 1;
  NoteBreak(state_, step.cause == TimelineCause::kNewLog);
  if (GuardLostTail(state_).custody) {
    ReportTerms();
  }
  JumpIds(state_);
  if ((step.options & kTimelineClosesMarkets) != 0) {
    CloseMarkets();
  }
}

void TimelineCommands::Run(const TimelineRequest& step) {
  TimelineTables& tables = OpenTimeline(state_);
  if (step.number == tables.NewestRun().id) {
    return;
  }
  tables.AddRun({.id = step.number, .position = state_.clock.previous_position});
  NoteBreak(state_, false);
  if ((step.options & kTimelineAfterStart) != 0 && GuardStart(state_).custody) {
    ReportTerms();
  }
  const std::uint8_t witnesses = step.options & kTimelineWitnesses;
  if (witnesses != 0 && !tables.current.HasMarketsClosedByLoss() &&
      HasGuard(ContinuityGuard::kStartWitnesses)) {
    CloseMarkets();
    tables.current.DismissWitnesses();
    tables.current.awaited_witnesses |= witnesses;
  }
  if ((step.options & kTimelineRevocations) != 0 && HasGuard(ContinuityGuard::kStartRevocations)) {
    tables.current.awaited_witnesses |= kTimelineRevocations;
  }
}

RejectReason TimelineCommands::Proceed(const TimelineRequest& step) {
  TimelineState& timeline = state_.timeline->current;
  if (step.options == kTimelineAfterStart && state_.rules() >= kRulesOfHeldAddresses) {
    if (LeaseAddresses(state_, step.expected, static_cast<std::int64_t>(step.number)).custody) {
      ReportTerms();
    }
    return RejectReason::NONE;
  }
  if ((step.options & kTimelineWaits) == 0) {
    if (timeline.is_held != 0) {
      return RejectReason::NOT_RECONCILED;
    }
    timeline.money_waits = 0;
    return RejectReason::NONE;
  }
  // What a witness saw before this run says nothing about the disks that the run began on.
  if (step.position <= state_.timeline->NewestRun().position) {
    return RejectReason::STALE_REPAIR;
  }
  const bool has_waited = timeline.AwaitsWitness();
  timeline.awaited_witnesses &= static_cast<std::uint8_t>(~step.options);
  if (has_waited && !timeline.AwaitsWitness()) {
    ReopenMarkets();
  }
  return RejectReason::NONE;
}

void TimelineCommands::ReportTerms() {
  for (const auto& row : state_.custody->terms.rows()) {
    WriteCustodyTerms(reporter_.events(), *state_.custody, row.value);
  }
}

void TimelineCommands::CloseMarkets() {
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    CloseMarket(slot);
  }
  if (TimelineState& timeline = state_.timeline->current; timeline.closed_markets != 0) {
    timeline.DismissWitnesses();  // no witness may reopen what a loss has closed
  }
}

// A contract that does not trade has no liquidations.
void TimelineCommands::CloseMarket(SymbolSlot slot) {
  const Symbol& symbol = state_.symbols[slot];
  const PendingUncross* const uncross =
      state_.HasPendingWork() ? state_.pending->auctions.Find({symbol.record.id}) : nullptr;
  if ((symbol.IsOpenForOrders() || uncross != nullptr) &&
      HasGuard(ContinuityGuard::kTimelineMarkets)) {
    TimelineTables& tables = *state_.timeline;
    tables.closed_markets.Put({symbol.record.id},
                              uncross != nullptr ? uncross->status : symbol.record.status);
    tables.current.closed_markets = static_cast<std::uint32_t>(tables.closed_markets.rows().size());
    admin_.ChangeStatus(slot, sbe::TradingStatus::CANCEL_ONLY);
  }
}

void TimelineCommands::ReopenMarkets() {
  TimelineTables& tables = *state_.timeline;
  tables.current.closed_markets = 0;
  for (const SymbolSlot slot : state_.symbols.by_id()) {
    const SymbolRecord& record = state_.symbols[slot].record;
    if (const std::uint64_t* const status = tables.closed_markets.Find({record.id})) {
      if (record.status == sbe::TradingStatus::CANCEL_ONLY) {
        admin_.ChangeStatus(slot, static_cast<std::uint8_t>(*status));
      }
      tables.closed_markets.Erase({record.id});
    }
  }
}

void TimelineCommands::Resume(bool resumes_withdrawals) {
  TimelineTables& tables = *state_.timeline;
  tables.current.money_waits = 0;
  tables.current.is_held = 0;
  tables.current.DismissWitnesses();
  ReopenMarkets();
  if (!resumes_withdrawals || state_.custody == nullptr) {
    return;
  }
  for (auto [key, terms] : state_.custody->terms.rows()) {
    if (tables.suspended_terms.Find(key) != nullptr) {
      tables.suspended_terms.Erase(key);
      terms.withdraw_enabled = 1;
      state_.custody->terms.Put(key, terms);
      WriteCustodyTerms(reporter_.events(), *state_.custody, terms);
    }
  }
}

RejectReason TimelineCommands::Own(const TimelineRequest& step) {
  const bool was_elsewhere = state_.migrations.IsElsewhere(step.symbol);
  const RejectReason reason = migrations_.Own(step.symbol, step.number);
  if (reason == RejectReason::NONE) {
    // Another cluster may have traded the symbol in its lost tail, or after it went back.
    const SymbolSlot slot = state_.symbols.Find(step.symbol);
    state_.symbols.RaiseIds(state_.symbols[slot],
                            static_cast<std::uint64_t>(state_.clock.now_ns / kNsPerUs));
    if (was_elsewhere) {
      state_.timeline->current.DismissWitnesses();
      CloseMarket(slot);
    }
  }
  return reason;
}

}  // namespace lockstep
