// The model's durable sessions: docs/matching.md §21, without migrations.
//
// Lifetime: the model creates a temporary instance for each call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "protocol/sessions.h"
#include "testing/model/model_engine.h"
#include "testing/model/session_state.h"

namespace lockstep::model {

class DurableSessions {
 public:
  explicit DurableSessions(ModelEngine& engine) : engine_(engine), state_(engine.sessions_) {}

  void BeginEntry(const EntryWriter& writer, std::int64_t before_ns);
  void Step(std::span<const std::byte> command);
  void ReportForcedFill(std::uint64_t account, const ForcedFill& fill);
  void WriteImage();

 private:
  [[nodiscard]] bool IsWellFormed() const;
  void Open();
  // Returns null after a refusal.
  DurableSession* Add(const DurableSession& session);
  void Execute(DurableSession& session);
  void QueryOrders(DurableSession& session, std::uint64_t previous_next_in);
  void Close(DurableSession& session);
  void CloseAll();

  DurableSession* FindAt(std::uint64_t account, std::uint32_t place);
  DurableSession* FindConnection(std::uint64_t connection);
  // The open order that the step's payload names, or null.
  template <class Codec>
  const Order* NamedOrder();
  // The open order that has the client id of the step's NewOrder, or null.
  const Order* HolderOfClientId();
  // Rejects a ReplaceOrder whose RestatedOrder is false.
  bool RejectsRestated(DurableSession& session);

  void Refuse(Reason reason);
  // Gives the event the session's next number, and writes it.
  void Send(DurableSession& session, SessionEvent event);
  void Write(const DurableSession& session, SessionEvent event, bool image = false);
  [[nodiscard]] std::uint64_t NextOut(const DurableSession& session) const;

  ModelEngine& engine_;
  SessionState& state_;
  SessionStep step_;
};

}  // namespace lockstep::model
