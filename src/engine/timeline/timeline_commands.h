// Applies TimelineStep: "Timelines" in docs/reference/matching.md. Every step can be repeated.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/commands/admin_commands.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/migration/migration_commands.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/timeline/money_repairs.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

// Whether the timeline refuses this command, which has a valid shape, with NOT_RECONCILED.
[[nodiscard]] bool MustWaitForReconciliation(const TimelineState& timeline,
                                             std::span<const std::byte> command);

class TimelineCommands {
 public:
  // The arguments must outlive this object, which has no state of its own.
  TimelineCommands(EngineState& state, CurrentCommand& current, EventWriter& events,
                   Matcher& matcher, PerpetualMarkets& perpetuals, MigrationCommands& migrations)
      : state_(state),
        current_(current),
        reporter_(state, current, events),
        admin_(state, current, events, matcher, perpetuals),
        migrations_(migrations),
        repairs_(state, current, events, matcher, perpetuals) {}

  // Ends with a TimelineReport, or returns the reason for which the caller writes a Reject.
  [[gnu::cold, gnu::noinline]] RejectReason Step(std::span<const std::byte> command);
  // If an entry's first command is a node's BEGIN or RUN, executes it before the entry's due work.
  [[gnu::cold, gnu::noinline]] void StepEarly(std::span<const std::byte> command);

 private:
  RejectReason Execute(const TimelineRequest& step, std::span<const std::byte> command,
                       std::int64_t& result);
  void Begin(const TimelineRequest& step);
  void Run(const TimelineRequest& step);
  RejectReason Proceed(const TimelineRequest& step);
  void ReportTerms();
  void CloseMarkets();
  void CloseMarket(SymbolSlot slot);
  void ReopenMarkets();
  void Resume(bool resumes_withdrawals);
  RejectReason Own(const TimelineRequest& step);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  AdminCommands admin_;
  MigrationCommands& migrations_;
  MoneyRepairs repairs_;
};

}  // namespace lockstep
