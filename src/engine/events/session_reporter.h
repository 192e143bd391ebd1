// Writes SessionEvents, and gives each message the next outgoing number of its session.
#pragma once

#include <cstdint>

#include "engine/events/event_writer.h"
#include "engine/memory/keyed_table.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "protocol/sessions.h"

namespace lockstep {

class SessionReporter {
 public:
  SessionReporter(EngineState& state, EventWriter& events) : state_(state), events_(events) {}

  // Writes `event` as a numbered message. Fills in all fields that describe the session.
  void Send(const TableKey& session, SessionEvent event) const;
  // Like Send, but the event gets no outgoing number.
  void Report(const TableKey& session, SessionEvent event) const;
  RejectReason Refuse(const SessionStep& step, RejectReason reason) const;

  // Sends POSITION_CHANGED in each session of the account, and in its firm's drop copies.
  void SendToAll(std::uint64_t account, const ForcedFill& fill) const;
  // Sends a COPY of the report that is about to be written in each drop copy of the owner's firm.
  [[gnu::noinline]] void CopyToFirm(const Symbol& symbol, const Order& order,
                                    const OrderReport& report) const;
  void WriteImage() const;

 private:
  void SendFromPlace(TableKey first, const SessionEvent& event) const;
  void Describe(const TableKey& session, SessionEvent& event) const;
  void Write(const SessionEvent& event) const;

  EngineState& state_;
  EventWriter& events_;
};

}  // namespace lockstep
