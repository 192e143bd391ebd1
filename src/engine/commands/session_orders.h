// Runs the command inside a SessionStep. Responses that have no private sequence become numbered
// messages of the session, so that they can be resent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/book/slots.h"
#include "engine/commands/order_commands.h"
#include "engine/events/event_writer.h"
#include "engine/events/session_reporter.h"
#include "engine/memory/keyed_table.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "protocol/sessions.h"

namespace lockstep {

class SessionOrders {
 public:
  // The arguments must outlive this object.
  SessionOrders(EngineState& state, CurrentCommand& current, EventWriter& events,
                const PerpetualMarkets& perpetuals, OrderCommands& orders)
      : state_(state),
        current_(current),
        reporter_(state, events),
        perpetuals_(perpetuals),
        orders_(orders) {}

  [[nodiscard]] static bool CanExecute(std::span<const std::byte> command);
  // Whether the command is a valid query for one order, and the sender has no such open order.
  [[nodiscard, gnu::noinline]] bool QueriesAbsentOrder(const TableKey& session,
                                                       std::span<const std::byte> command);
  // Requires CanExecute(step.payload).
  RejectReason Execute(const TableKey& session, const SessionStep& step);

 private:
  RejectReason Run(const TableKey& session, const SessionStep& step);
  [[gnu::noinline]] void SendRejection(const TableKey& session, const SessionStep& step,
                                       RejectReason reason) const;
  // Also sets the current command's parties.
  RejectReason CheckQuery(const TableKey& session, std::span<const std::byte> command);
  [[gnu::noinline]] RejectReason SendStatus(const TableKey& session, const SessionStep& step);
  // The sender's open order that the command names. Requires the current command's parties.
  template <class Codec>
  [[nodiscard]] OrderSlot NamedBy(std::span<const std::byte> command) const;
  // The sender's open order with these ids. Also sets the current command's parties.
  [[nodiscard]] OrderSlot FindOpen(std::uint32_t symbol_id, std::uint64_t order_id,
                                   std::string_view client_id) const;
  [[nodiscard]] OrderSlot HolderOfClientId(std::span<const std::byte> new_order) const;
  // Compares the RestatedOrder of a ReplaceOrder, if it has one, with the order.
  [[nodiscard, gnu::noinline]] RejectReason CheckRestated(std::span<const std::byte> replace) const;
  // Visits the queried account's pair in the current command's symbol, or in all if it names none.
  // With `is_whole_firm`, also visits those of its sub-accounts.
  void ForEachPair(bool is_whole_firm, const auto& visit) const;
  [[nodiscard]] OrderSummary Summarize(OrderSlot slot) const;

  EngineState& state_;
  CurrentCommand& current_;
  SessionReporter reporter_;
  const PerpetualMarkets& perpetuals_;
  OrderCommands& orders_;
};

}  // namespace lockstep
