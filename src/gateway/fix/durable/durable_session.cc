#include "gateway/fix/durable/durable_session.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/counter.h"
#include "gateway/egress_publisher.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/durable/firm_links.h"
#include "gateway/fix/durable/inbound_sequence.h"
#include "gateway/fix/durable/message_checks.h"
#include "gateway/fix/durable/order_intake.h"
#include "gateway/fix/durable/outbound_stream.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/durable/step_submitter.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/heartbeat_timer.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/standard/order_requests.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/sessions.h"

namespace lockstep::fix {
namespace {

constexpr SessionNote kTestRequestNote = {.type = NoteType::kTestRequest, .id = "TEST"};
// A further ResendRequest stops the session's input until one of these has ended.
constexpr std::size_t kMaxPendingResends = 4;

std::string TooLowText(std::uint64_t expected, std::uint64_t received) {
  return "MsgSeqNum too low, expecting " + std::to_string(expected) + " but received " +
         std::to_string(received);
}

LogonRefusal RefusalOfOpen(std::uint16_t reason) {
  switch (reason) {
    case sbe::RejectReason::SESSION_CONNECTED:
      return {LogonFailure::kAlreadyConnected, "This session is already connected."};
    case sbe::RejectReason::SESSION_NEEDS_RESET:
      return {.failure = LogonFailure::kNeedsReset,
              .text =
                  "This session needs a reset, and its reports cannot be resent: log on with "
                  "MsgSeqNum 1.",
              .explain = Explain::kAlways};
    case sbe::RejectReason::TOO_MANY_SESSIONS:
      return {.failure = LogonFailure::kUnavailable,
              .text = "The account has too many sessions.",
              .explain = Explain::kOnNumberOne};
    default:
      return {.failure = LogonFailure::kUnavailable,
              .text = sbe::RejectReason::c_str(static_cast<sbe::RejectReason::Value>(reason)),
              .explain = Explain::kOnNumberOne};
  }
}

class DurableSession final : public Session {
 public:
  explicit DurableSession(const SessionContext& context)
      : context_(context),
        services_(context.services),
        heartbeats_(context.logon.heartbeat_seconds, services_.monotonic_ns),
        steps_(services_, {.session = context.id, .account = context.logon.account}),
        outbound_(context, steps_, heartbeats_),
        orders_(context, steps_, [this] { OnLookupEnded(); }) {}

  void Start() override;
  Intake OnMessage(const Message& message) override;
  void OnTick() override;
  void OnDrained() override { outbound_.OnDrained(); }
  void End(EndCause cause) override;
  void OnClosed() override { Disconnect(); }
  [[nodiscard]] bool IsSettled() const override { return steps_.IsFinished(); }
  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  void Open(const Logon& logon);
  void OnOpened(const SessionEvent& event);
  void OnRefused(const SessionEvent& event);
  // Refuses the Logon with a Logout that has this outgoing number.
  void RefuseInStream(std::uint64_t number, std::string text);
  void Reset(const Message& message);

  [[nodiscard]] bool Admits(MsgType type);
  // Handles the waiting messages whose turn has come. Returns false if one of them must wait longer.
  bool CatchUp();
  void OnLookupEnded();
  void Receive(const Message& message);
  // Returns false if the message's number decides what happens to it.
  [[nodiscard]] bool HandleAtAnyNumber(const Message& message, std::uint64_t number);
  void HandleInSequence(const Message& message, const std::optional<Violation>& violation,
                        std::int64_t waited_ns);
  void HoldBehindGap(std::uint64_t number, std::string_view bytes);

  // `counted` is the number that the step counts; 0: the message is out of sequence.
  void Resend(const Message& request, std::uint64_t counted);
  void SkipAhead(const Message& sequence_reset, std::uint64_t counted);
  void Reject(const Message& message, const Violation& violation, std::uint64_t counted);
  void LogOut(std::string_view text, std::uint64_t counted = 0);
  // Closes the connection, here and in the engine, without a Logout.
  void Disconnect();

  const SessionContext context_;
  Services& services_;
  std::uint64_t stream_ = 0;
  std::uint64_t opening_number_ = 0;  // of the Logon whose OPEN is in flight; 0: none
  // The client has all messages up to our Logon: it has reset, or responded to a TestRequest.
  bool is_client_in_sync_ = false;
  bool is_disconnected_ = false;
  HeartbeatTimer heartbeats_;
  StepSubmitter steps_;
  InboundSequence inbound_;
  OutboundStream outbound_;
  OrderIntake orders_;
  FirmLinks links_;
  Message waiting_message_;
};

// ---- opening ----

void DurableSession::Start() {
  // Before the OPEN, because a report may follow OPENED within one log entry.
  services_.egress.Join(context_.id, context_.logon.account);
  links_.Update(context_, steps_);
  Open(context_.logon);
}

void DurableSession::Open(const Logon& logon) {
  opening_number_ = logon.number;
  is_client_in_sync_ = logon.number == 1;
  heartbeats_ = HeartbeatTimer(logon.heartbeat_seconds, services_.monotonic_ns);
  const int options = (logon.cancels_on_disconnect ? kSessionCancelsOnDisconnect : 0) |
                      (logon.cancels_own_orders ? kSessionCancelsOwnOrders : 0) |
                      (logon.is_drop_copy ? kSessionIsDropCopy : 0) |
                      (logon.includes_sub_accounts ? kSessionIncludesSubAccounts : 0) |
                      (logon.follows_migrations ? kSessionFollowsMigrations : 0);
  steps_.Submit({.kind = StepKind::OPEN,
                 .options = static_cast<std::uint8_t>(options),
                 .number = logon.number,
                 .payload = std::as_bytes(std::span(logon.client_comp_id))},
                {.type = NoteType::kLogon,
                 .code = static_cast<std::uint8_t>(logon.resets_numbers),
                 .number = logon.next_expected,
                 .value = static_cast<std::uint64_t>(logon.heartbeat_seconds)});
}

void DurableSession::OnOpened(const SessionEvent& event) {
  stream_ = event.stream;
  is_client_in_sync_ |= event.number == 1;  // a new session has sent nothing that could be missed
  steps_.set_connection(event.connection);
  inbound_ = InboundSequence(event.next_in);
  heartbeats_.OnReceived(services_.monotonic_ns);
  if (is_disconnected_) {
    return Disconnect();
  }
  const std::uint64_t next_expected = DecodeSessionNote(event.note).number;
  if (const auto refusal = CheckNextExpected(next_expected, event.number)) {
    // Without the reset, each attempt would raise our number until the client got in.
    steps_.Submit({.kind = StepKind::CLOSE, .options = kStepNeedsReset});
    RefuseInStream(event.number, refusal->text);
    return Disconnect();
  }
  if (opening_number_ > event.next_in && next_expected != 0) {
    // Our own NextExpectedMsgSeqNum takes the place of the ResendRequest.
    static_cast<void>(inbound_.Hold(opening_number_, {}, services_.monotonic_ns));
  } else if (opening_number_ > event.next_in) {
    HoldBehindGap(opening_number_, {});
  }
  opening_number_ = 0;
  if (!is_client_in_sync_) {
    steps_.Send(kTestRequestNote);
  }
}

void DurableSession::OnRefused(const SessionEvent& event) {
  if (steps_.connection() != 0) {
    return Disconnect();  // a step was lost, and the engine refuses all later ones
  }
  steps_.Abandon();
  if (event.kind == SessionEventKind::REFUSED) {
    return RefuseLogon(context_.logon, RefusalOfOpen(event.reason), services_, context_.transport);
  }
  RefuseInStream(event.number, TooLowText(event.next_in, opening_number_));
}

void DurableSession::RefuseInStream(std::uint64_t number, std::string text) {
  outbound_.WriteLogout(number, {.type = NoteType::kLogout, .text = text});
  RefuseLogon(context_.logon,
              {.failure = LogonFailure::kNeedsReset,
               .text = std::move(text),
               .explain = Explain::kAlreadyDone},
              services_, context_.transport);
}

void DurableSession::Reset(const Message& message) {
  Logon logon = context_.logon;
  if (const auto refusal = VerifyReset(message, services_, inbound_.next(), logon)) {
    LogOut(refusal->text);
  } else if (logon.cancels_own_orders != context_.logon.cancels_own_orders) {
    LogOut("A Logon within a session must keep its CancelOwnOrdersOnly (20004).");
  } else {
    Open(logon);
  }
}

// ---- events and time ----

void DurableSession::OnPrivateEvent(const PrivateEvent& event) {
  if (steps_.Intercept(event)) {
    return;
  }
  if (event.account != context_.logon.account) {
    return;
  }
  if (event.template_id != sbe::SessionEvent::sbeTemplateId()) {
    if (event.private_sequence != 0 && stream_ != 0) {
      outbound_.OnEvent(event.message());
    }
    return;
  }
  const SessionEvent decoded = DecodeSessionEvent(event.message());
  if (event.own && (decoded.kind == SessionEventKind::REFUSED ||
                    decoded.kind == SessionEventKind::NUMBER_TOO_LOW)) {
    return OnRefused(decoded);
  }
  if (event.own && decoded.kind == SessionEventKind::OPENED) {
    OnOpened(decoded);
  }
  if (stream_ == 0 || decoded.stream != stream_) {
    return;
  }
  if (decoded.kind == SessionEventKind::CLOSED) {
    steps_.Abandon();
  }
  outbound_.OnEvent(event.message());
  orders_.OnSessionEvent(decoded);
}

void DurableSession::FlushEvents() {
  context_.transport.Flush();
  CatchUp();
}

void DurableSession::OnLookupEnded() {
  CatchUp();
  context_.transport.Resume();
}

void DurableSession::OnTick() {
  outbound_.OnTick();
  orders_.OnTick();
  CatchUp();
  if (is_disconnected_) {
    return;
  }
  links_.Update(context_, steps_);
  const HeartbeatTimer::Due due = heartbeats_.Poll(services_.monotonic_ns);
  if (due == HeartbeatTimer::Due::kTimeout) {
    Count(services_.counters.heartbeat_timeouts);
    Disconnect();
  } else if (due == HeartbeatTimer::Due::kTestRequest && opening_number_ == 0) {
    steps_.Send(kTestRequestNote);
  } else if (due == HeartbeatTimer::Due::kHeartbeat && opening_number_ == 0 && steps_.Retry()) {
    steps_.Send({.type = NoteType::kHeartbeat});
  }
}

// ---- incoming messages ----

Intake DurableSession::OnMessage(const Message& message) {
  if (steps_.is_closed()) {
    return Intake::kTaken;
  }
  heartbeats_.OnReceived(services_.monotonic_ns);
  if (!CatchUp() || !Admits(message.type())) {
    return Intake::kNotNow;
  }
  Receive(message);
  CatchUp();
  return Intake::kTaken;
}

bool DurableSession::Admits(MsgType type) {
  const std::size_t resends = outbound_.pending_resends();
  // A reset ends the stream that a resend reads.
  const bool awaits_resend = (type == MsgType::kLogon && resends != 0) ||
                             (type == MsgType::kResendRequest && resends >= kMaxPendingResends);
  return opening_number_ == 0 && !awaits_resend && orders_.Admits(type) && steps_.Retry();
}

bool DurableSession::CatchUp() {
  steps_.Retry();
  while (const InboundSequence::Waiting* const waiting = inbound_.Ready()) {
    const bool is_handled = waiting->bytes.empty() || !waiting_message_.Parse(waiting->bytes);
    if (!Admits(is_handled ? MsgType::kNone : waiting_message_.type())) {
      return false;
    }
    if (is_handled) {
      steps_.Skip(inbound_.Take(inbound_.next()));
    } else {
      HandleInSequence(waiting_message_, FindViolation(waiting_message_),
                       services_.monotonic_ns - waiting->arrived_ns);
    }
  }
  return true;
}

void DurableSession::Receive(const Message& message) {
  const std::uint64_t number = SequenceField(message, tag::kMsgSeqNum);
  if (message.Text(tag::kBeginString) != kFix44) {
    return LogOut("Incorrect BeginString");
  }
  if (number == 0 && message.type() != MsgType::kSequenceReset) {
    return LogOut("MsgSeqNum is missing or is not a positive integer");
  }
  if (const auto fatal = FindFatalViolation(message, context_.logon, services_)) {
    Reject(message, *fatal, inbound_.Take(number));
    return LogOut(TextOf(fatal->reason));
  }
  const std::optional<Violation> violation = FindViolation(message);
  if (!violation && HandleAtAnyNumber(message, number)) {
    return;
  }
  if (number == inbound_.next()) {
    HandleInSequence(message, violation, 0);
  } else if (number > inbound_.next()) {
    HoldBehindGap(number, message.bytes());
  } else if (!message.Flag(tag::kPossDupFlag)) {
    LogOut(TooLowText(inbound_.next(), number));
  } else if (violation && violation->tag == tag::kOrigSendingTime) {
    Reject(message, *violation, 0);  // any other violation has had its Reject
  }
}

bool DurableSession::HandleAtAnyNumber(const Message& message, std::uint64_t number) {
  if (message.type() == MsgType::kSequenceReset && !message.Flag(tag::kGapFillFlag)) {
    SkipAhead(message, 0);
    return true;
  }
  if (number < inbound_.next() && message.Flag(tag::kPossDupFlag)) {
    return false;
  }
  switch (message.type()) {
    case MsgType::kLogout:
      LogOut({}, inbound_.Take(number));
      return true;
    case MsgType::kLogon:
      if (number == 1) {
        Reset(message);
      } else {
        LogOut("A Logon within a session must have MsgSeqNum 1.", inbound_.Take(number));
      }
      return true;
    case MsgType::kResendRequest:
      // If it waited behind a gap, each side could wait for the other's resend forever.
      Resend(message, inbound_.Take(number));
      if (number > inbound_.next()) {
        HoldBehindGap(number, {});
      }
      return true;
    case MsgType::kHeartbeat:
      // Noted on arrival, because the client's gap fill may pass over a Heartbeat that waits.
      is_client_in_sync_ |=
          message.Text(tag::kTestReqId) == kTestRequestNote.id && !message.Flag(tag::kPossDupFlag);
      return false;
    default:
      return false;
  }
}

void DurableSession::HandleInSequence(const Message& message,
                                      const std::optional<Violation>& violation,
                                      std::int64_t waited_ns) {
  const std::uint64_t number = inbound_.Take(inbound_.next());
  if (violation) {
    return Reject(message, *violation, number);
  }
  if (IsOrderRequest(message.type())) {
    return orders_.Take(message, number, IsStale(message, waited_ns));
  }
  switch (message.type()) {
    case MsgType::kHeartbeat:
    case MsgType::kReject:
    case MsgType::kBusinessMessageReject:  // rejecting a reject could go on forever
      return steps_.Skip(number);
    case MsgType::kTestRequest:
      return steps_.Send({.type = NoteType::kHeartbeat, .id = message.Text(tag::kTestReqId)},
                         number);
    case MsgType::kSequenceReset:
      return SkipAhead(message, number);
    default:
      Count(services_.counters.messages_refused);
      return steps_.Send({.type = NoteType::kBusinessReject,
                          .code = kTypeNotServed,
                          .number = number,
                          .id = message.Text(tag::kMsgType),
                          .text = "Unsupported Message Type"},
                         number);
  }
}

void DurableSession::HoldBehindGap(std::uint64_t number, std::string_view bytes) {
  if (inbound_.Hold(number, bytes, services_.monotonic_ns)) {
    steps_.Send({.type = NoteType::kResendRequest, .number = inbound_.next()});
  }
}

void DurableSession::Resend(const Message& request, std::uint64_t counted) {
  outbound_.RequestResend(counted, SequenceField(request, tag::kBeginSeqNo),
                          SequenceField(request, tag::kEndSeqNo));
  if (!is_client_in_sync_) {
    steps_.Send(kTestRequestNote);  // the resend fills the gap over the earlier one
  }
}

void DurableSession::SkipAhead(const Message& sequence_reset, std::uint64_t counted) {
  const std::uint64_t next = SequenceField(sequence_reset, tag::kNewSeqNo);
  if (next < inbound_.next()) {
    return Reject(sequence_reset, {SessionRejectReason::kValueIncorrect, tag::kNewSeqNo}, counted);
  }
  inbound_.SkipTo(next);
  steps_.Submit({.kind = StepKind::SKIP, .number = counted, .next_in = next});
}

void DurableSession::Reject(const Message& message, const Violation& violation,
                            std::uint64_t counted) {
  Count(services_.counters.messages_refused);
  steps_.Send({.type = NoteType::kReject,
               .code = static_cast<std::uint8_t>(violation.reason),
               .number = SequenceField(message, tag::kMsgSeqNum),
               .value = violation.tag,
               .id = message.Text(tag::kMsgType)},
              counted);
}

// ---- closing ----

// Some clients count any Logout as the message that they expect, and would skip a report.
void DurableSession::LogOut(std::string_view text, std::uint64_t counted) {
  steps_.Submit({.kind = StepKind::CLOSE, .number = counted},
                {.type = is_client_in_sync_ ? NoteType::kLogout : NoteType::kNone, .text = text});
}

void DurableSession::End(EndCause cause) {
  if (cause == EndCause::kTenureEnded) {
    steps_.Abandon();
    Disconnect();
  } else if (opening_number_ != 0 || outbound_.pending_resends() != 0) {
    Disconnect();
  } else {
    LogOut(TextOf(cause));
  }
}

void DurableSession::Disconnect() {
  is_disconnected_ = true;
  outbound_.Disconnect();
  if (steps_.connection() != 0) {  // otherwise OnOpened calls again
    steps_.Submit({.kind = StepKind::CLOSE});
  }
}

}  // namespace

std::unique_ptr<Session> MakeDurableSession(const SessionContext& context) {
  return std::make_unique<DurableSession>(context);
}

}  // namespace lockstep::fix
