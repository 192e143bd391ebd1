// Cancel on disconnect: "Order guards" in docs/reference/matching.md.
//
// Every command of a binary connection with cancel on disconnect has a guard flag. So the engine
// learns of the connection with its first order in each ingress epoch, and no order is unprotected.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/book/slots.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/matching/matcher.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "engine/state/guard_table.h"

namespace lockstep {

// Binds the orders that one command places to a connection.
class OrderBinder {
 public:
  OrderBinder() = default;  // binds nothing
  // Runs before the command, whose shape must be checked.
  OrderBinder(const EngineState& state, std::span<const std::byte> command,
              const ConnectionName& connection);
  // Runs after the command.
  [[gnu::noinline]] void Bind(EngineState& state) const;

 private:
  SymbolSlot symbol_ = kNoSymbol;
  std::uint64_t first_id_ = 0;
  ConnectionName connection_{};
};

// A `writer` identifies the process and the ingress epoch of the current entry.
class ConnectionGuards {
 public:
  // The arguments must outlive this object.
  ConnectionGuards(EngineState& state, CurrentCommand& current, EventWriter& events,
                   Matcher& matcher)
      : state_(state), current_(current), reporter_(state, current, events), matcher_(matcher) {}

  [[nodiscard]] bool HasConnections() const {
    return state_.guards != nullptr && !state_.guards->connections.rows().empty();
  }
  // Requires HasConnections.
  [[nodiscard]] bool HasOtherWriter(std::uint64_t writer) const {
    return state_.guards->writer != NonZero(writer);
  }
  // Ends the binary connections of all other writers.
  [[gnu::noinline]] void EndDeadConnections(std::uint64_t writer);

  // Call these before and after a command with a guard flag. If BeginCommand returns false, it has
  // responded, and the command must not run.
  [[nodiscard, gnu::noinline]] bool BeginCommand(std::span<const std::byte> command,
                                                 std::uint64_t writer);
  void EndCommand() { binder_.Bind(state_); }

  // Cancels the symbol's orders that a binary or durable connection protects, because no connection
  // follows them to another cluster. Returns false if the budget has run out first.
  bool CancelForMigration(SymbolSlot symbol, std::uint64_t& budget);

 private:
  static std::uint64_t NonZero(std::uint64_t writer) { return writer | 1U; }
  bool CancelBoundOrders(std::uint32_t pair, std::uint64_t& budget);

  EngineState& state_;
  CurrentCommand& current_;
  Reporter reporter_;
  Matcher& matcher_;
  OrderBinder binder_;
};

// Whether a durable session with these options binds its orders to its connection.
[[nodiscard]] bool BindsOrders(const EngineState& state, std::uint16_t options);

// Cancels what a connection protected: its own orders, or else all of the account's. Requires that
// the connection has left its table. Returns how many orders end in this entry.
std::uint64_t CancelAfterDisconnect(EngineState& state, Matcher& matcher, std::uint64_t account_id,
                                    bool only_own, std::uint64_t& budget);

}  // namespace lockstep
