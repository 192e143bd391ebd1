// The only writer of a durable session's messages: live ones from events, resent ones from history.
//
// A resend starts at its BARRIER's place among the events, and covers no later number. Later events
// wait until it has ended, and so does the BARRIER of another resend. The resend that a Logon's
// NextExpectedMsgSeqNum asks for starts at OPENED.
// Later events also wait while history looks up the order of an OrderCancelReject.
// If a message cannot be written, the connection closes. The stream never fills a gap over a report.
// Cost: no allocation unless events wait.
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <vector>

#include "base/status.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/durable/order_states.h"
#include "gateway/fix/durable/pending_read.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/durable/step_submitter.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/heartbeat_timer.h"
#include "history/api/session_messages.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

class OutboundStream {
 public:
  OutboundStream(const SessionContext& context, StepSubmitter& steps, HeartbeatTimer& heartbeats);

  // Takes the stream's SessionEvents and its account's sequenced events, from OPENED on.
  void OnEvent(std::span<const std::byte> event);
  // Writes the Logout of a session that did not open.
  void WriteLogout(std::uint64_t number, const SessionNote& logout);

  // Submits the BARRIER of a resend, which counts the incoming `number`. If `last` is 0, the resend
  // runs to the newest message.
  void RequestResend(std::uint64_t number, std::uint64_t first, std::uint64_t last);
  // Includes the resend that is running.
  [[nodiscard]] std::size_t pending_resends() const { return pending_resends_; }
  void OnDrained();
  void OnTick() { states_.OnTick(); }

  // Closes the connection, and ignores all further events.
  void Disconnect();

 private:
  enum class Mode : std::uint8_t {
    kLive,
    kAwaitingState,  // of the order of the first held event
    kResending,
    kOnlyLogout,  // history has lost a message, so later ones would be out of order
    kDisconnected,
  };

  void DropResends(Mode next_mode);
  void Hold(std::span<const std::byte> event);
  void WriteHeld();
  void AwaitState();
  void WriteLive(std::span<const std::byte> event);
  void WriteLive(const SessionEvent& event);

  void WriteLogon(const SessionEvent& opened);

  void StartResend(const SessionEvent& barrier, const SessionNote& range);
  void ReadWindow();
  void OnWindow(const Result<SessionWindow>& window);
  // Returns true if the window must wait for history, which then calls OnWindow again.
  bool AwaitStates(const SessionWindow& window);
  void WriteAgain(std::span<const std::byte> event);
  void FinishResend();
  void FailResend(const Status& status);

  // Each of these consumes the sequence number next_. `original_ns` is 0 for a live message.
  void WriteAccountEvent(std::span<const std::byte> event, std::int64_t original_ns);
  void WriteSessionEvent(const SessionEvent& event, std::int64_t original_ns);
  void FinishMessage(bool has_body, std::int64_t original_ns, std::uint64_t sub_account = 0);

  void FillGap();
  void Append(std::uint64_t number, std::int64_t original_ns);

  const SessionContext context_;
  StepSubmitter& steps_;
  HeartbeatTimer& heartbeats_;
  MessageWriter writer_{Dialect::kStandard};
  Mode mode_ = Mode::kLive;
  std::uint64_t offset_ = 0;
  std::uint64_t next_ = 0;       // the number of the next event, live or resent
  std::uint64_t gap_start_ = 0;  // the numbers from here to next_ still need their gap fill

  std::size_t pending_resends_ = 0;
  SessionWindowQuery unread_;  // the part of the resend that history has not returned yet
  std::int64_t resend_position_ = 0;
  std::uint64_t next_live_ = 0;
  PendingRead read_;
  OrderStates states_{context_.services};
  std::deque<std::vector<std::byte>> held_;
  std::size_t held_bytes_ = 0;
};

}  // namespace lockstep::fix
