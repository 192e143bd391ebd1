// The session layer of a plain FIX session, whose sequence numbers start at 1 on each connection.
// A derived class is the application: it gets only valid application messages, in sequence.
//
// A gap in the client's numbers ends a session of Binance's dialect. The standard dialect sends a
// ResendRequest, and answers the client's ResendRequest with a gap fill. It also lets a Logon with
// ResetSeqNumFlag restart the numbers.
// When the session ends, input stops at once, but output continues until the application
// IsSettled. The Logout is the last message.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/egress_publisher.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/heartbeat_timer.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/rejection.h"

namespace lockstep::fix {

class PlainSession : public Session {
 public:
  // An application that overrides one of these must also call it.
  void Start() override;
  void OnTick() override;
  void End(EndCause cause) override { LogOut(TextOf(cause)); }
  void OnClosed() override { state_ = State::kClosed; }
  void FlushEvents() override { Flush(); }

  void OnPrivateEvent(const PrivateEvent& /*event*/) override {}
  [[nodiscard]] Intake OnMessage(const Message& message) final;
  void OnGarbled() final;

  // Write a body with writer().Begin(type), then Send it.
  [[nodiscard]] MessageWriter& writer() { return writer_; }
  void Send();
  // Call this after sending or settling outside a call from the connection.
  void Flush();

 protected:
  explicit PlainSession(const SessionContext& context);

  // Handles an application message. After kNotNow, the same message is offered again.
  [[nodiscard]] virtual Intake OnRequest(const Message& message) = 0;
  // The client may have missed messages, because of a gap fill or a reset. Standard dialect only.
  virtual void OnMessagesLost() {}
  // For LimitResponse; nothing if the application has no subscriptions.
  [[nodiscard]] virtual std::optional<std::size_t> SubscriptionCount() const { return {}; }

  void Reject(const Fields& message, const Rejection& rejection);
  // Refuses a message of a type that this kind of session does not serve.
  void RejectType(const Message& message);
  // Begins to end the session. The first text wins.
  void LogOut(std::string_view text);

  [[nodiscard]] Services& services() const { return context_.services; }
  [[nodiscard]] Transport& transport() const { return context_.transport; }
  [[nodiscard]] const Logon& logon() const { return context_.logon; }
  [[nodiscard]] bool is_binance() const { return writer_.dialect() == Dialect::kBinance; }

 private:
  enum class State : std::uint8_t { kActive, kEnding, kClosed };

  // Each check responds to the client if it returns false.
  [[nodiscard]] bool CheckHeader(const Message& message);
  [[nodiscard]] bool CheckFields(const Message& message);
  [[nodiscard]] bool CheckReceiveWindow(const Message& message);
  [[nodiscard]] bool CheckSendingTime(const Message& message);

  void AcceptLogon(const Logon& accepted);
  void OnReset(const Message& message);
  void OnOutOfSequence(const Message& message, std::uint64_t number);
  [[nodiscard]] Intake Dispatch(const Message& message);
  void OnResendRequest(const Message& message);
  void OnSequenceReset(const Message& message);
  void OnLimitQuery(const Message& message);
  void SendAs(std::uint64_t number, bool is_resent);
  void CloseIfSettled();

  const SessionContext context_;
  MessageWriter writer_;
  HeartbeatTimer timer_;
  State state_ = State::kActive;
  std::uint64_t next_in_ = 2;  // the Logon was 1
  std::uint64_t next_out_ = 1;
  std::size_t max_message_bytes_ = SIZE_MAX;
  std::uint64_t requested_from_ = 0;  // BeginSeqNo of our last ResendRequest
  bool is_garbled_ = false;           // nothing readable has arrived since the last garbled bytes
  std::int64_t second_began_ns_ = 0;  // the interval that LimitResponse reports
  std::uint64_t first_of_second_ = 0;
  std::string logout_text_;
};

}  // namespace lockstep::fix
