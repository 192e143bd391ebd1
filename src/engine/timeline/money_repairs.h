// The kinds of TimelineStep that repair transfers and balances, while the cluster is held (HOLD).
//
// A debit never makes a balance negative. What it cannot take becomes the account's shortfall,
// which later repairs of that account pay off first.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/commands/free_funds.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

class MoneyRepairs {
 public:
  // The arguments must outlive this object.
  MoneyRepairs(EngineState& state, CurrentCommand& current, EventWriter& events, Matcher& matcher,
               PerpetualMarkets& perpetuals)
      : state_(state),
        current_(current),
        reporter_(state, current, events),
        free_funds_(state, current, events, matcher, perpetuals) {}

  // Executes END, AGREE, CORRECT, COLLECT or PAYOUT. COLLECT sets `result` to what it has taken.
  // A step that returns a reason has changed nothing, unless it is proposed to a second operator.
  // Requires the timeline's tables.
  [[gnu::cold]] RejectReason Execute(const TimelineRequest& step,
                                     std::span<const std::byte> command, std::int64_t& result);

 private:
  [[nodiscard]] RejectReason CheckPeer(const TimelineRequest& step) const;
  [[nodiscard]] RejectReason AdmitBooking(const TimelineRequest& step,
                                          std::span<const std::byte> command, std::int64_t change);
  [[nodiscard]] std::int64_t ShortfallOf(const TimelineRequest& step) const;
  std::uint32_t EnsurePair(const TimelineRequest& step);

  RejectReason Correct(const TimelineRequest& step, std::span<const std::byte> command);
  RejectReason Collect(const TimelineRequest& step, std::int64_t& taken);
  RejectReason Payout(const TimelineRequest& step, std::span<const std::byte> command);

  void Book(const TimelineRequest& step, std::int64_t change);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  FreeFunds free_funds_;
};

}  // namespace lockstep
