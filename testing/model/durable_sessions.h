// The model's durable sessions: docs/reference/matching.md §21, without migrations.
//
// Lifetime: the model creates a temporary instance for each call.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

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
  void CopyReport(const EventAddress& address, const Order& order, const ReportDetails& details);
  // Links the current command's sender, if its owner has a firm's drop copy.
  void LinkSender();
  void WriteImage();

 private:
  [[nodiscard]] bool IsWellFormed() const;
  void Open();
  [[nodiscard]] bool OpensFirmDropCopy() const;
  // The sender's sessions in the role that the OPEN names, by place.
  std::vector<DurableSession*> Peers();
  // Both return null after a refusal.
  DurableSession* Place();
  DurableSession* Add(const DurableSession& session);
  void Link(std::uint64_t account, std::uint64_t owner);
  [[nodiscard]] std::uint64_t OwnerOf(std::uint64_t account) const;
  std::vector<DurableSession*> FirmDropCopiesOf(std::uint64_t owner);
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
