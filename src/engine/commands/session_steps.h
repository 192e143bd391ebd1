// SessionStep, and the life cycle of durable sessions: "Durable sessions" in
// docs/reference/matching.md.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/commands/order_commands.h"
#include "engine/commands/session_orders.h"
#include "engine/events/event_writer.h"
#include "engine/events/session_reporter.h"
#include "engine/matching/matcher.h"
#include "engine/memory/keyed_table.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/session_places.h"
#include "engine/state/session_table.h"
#include "protocol/sessions.h"

namespace lockstep {

class SessionSteps {
 public:
  // The arguments must outlive this object.
  SessionSteps(EngineState& state, CurrentCommand& current, EventWriter& events, Matcher& matcher,
               const PerpetualMarkets& perpetuals, OrderCommands& orders)
      : state_(state),
        current_(current),
        events_(events),
        reporter_(state, events),
        matcher_(matcher),
        orders_(state, current, events, perpetuals, orders) {}

  // `entry` must stay valid while it is applied.
  void BeginEntry(std::span<const std::byte> entry) { entry_ = entry; }
  // Identifies the process and the ingress epoch of the current entry.
  [[nodiscard]] std::uint64_t Writer() const;
  // Whether the connections belong to another process or ingress epoch than the current entry.
  [[nodiscard]] bool HasDeadConnections() const {
    return state_.sessions != nullptr && !state_.sessions->connections.rows().empty() &&
           state_.sessions->writer != Writer();
  }
  // Closes dead connections. At a new hour, also forgets the sessions that have expired.
  void RunDueWork(std::uint32_t previous_second);

  [[gnu::noinline]] RejectReason Step(std::span<const std::byte> command);

 private:
  [[gnu::noinline]] RejectReason Open(const SessionStep& step);
  [[nodiscard]] RejectReason CheckOpen(const SessionStep& step, const SessionPlace& place) const;
  [[nodiscard]] bool HasShareOfSessions(AccountSlot account, std::uint8_t options) const;
  [[gnu::noinline]] RejectReason Link(std::span<const std::byte> ids);
  void Connect(const TableKey& key, SessionRow session, const SessionStep& step);
  // `budget`: how many orders its cancel on disconnect may still visit in this entry.
  void Close(TableKey key, std::uint64_t& budget, bool needs_reset = false);
  void CloseAll();
  void ForgetExpired();

  EngineState& state_;
  CurrentCommand& current_;
  EventWriter& events_;
  SessionReporter reporter_;
  Matcher& matcher_;
  SessionOrders orders_;
  std::span<const std::byte> entry_;
};

}  // namespace lockstep
