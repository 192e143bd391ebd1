#include "gateway/fix/session/plain_session.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/counter.h"
#include "base/hex.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/heartbeat_timer.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/rejection.h"
#include "gateway/shares/customer_share.h"
#include "protocol/decimal.h"

namespace lockstep::fix {
namespace {

using Reason = SessionRejectReason;

constexpr int kReceiveWindowScale = 3;  // milliseconds with three decimals
constexpr std::int64_t kMaxReceiveWindowUs = 60'000'000;
constexpr int kUnsupportedMessageType = 3;  // BusinessRejectReason
constexpr char kMessageLimit = '2';         // LimitType
constexpr char kOrderLimit = '1';
constexpr char kSubscriptionLimit = '3';
constexpr std::string_view kLogoutAcknowledgment = "Logout acknowledgment.";

// Binance names the serving gateway with a UUID. Ours holds the node and the session.
std::string SessionUuid(NodeId node, SessionId session) {
  const std::array words{std::byteswap(std::uint64_t{node.value()}),
                         std::byteswap(session.value())};
  std::string text = HexEncode(std::as_bytes(std::span(words)));
  for (const std::size_t dash : {8U, 13U, 18U, 23U}) {
    text.insert(dash, 1, '-');
  }
  return text;
}

}  // namespace

PlainSession::PlainSession(const SessionContext& context)
    : context_(context),
      writer_(context.logon.dialect),
      timer_(context.logon.heartbeat_seconds, context.services.monotonic_ns) {}

void PlainSession::Start() { AcceptLogon(logon()); }

void PlainSession::AcceptLogon(const Logon& accepted) {
  max_message_bytes_ = accepted.max_message_bytes;
  writer_.Begin(MsgType::kLogon)
      .Int(tag::kEncryptMethod, 0)
      .Int(tag::kHeartBtInt, accepted.heartbeat_seconds);
  if (is_binance()) {
    writer_.Text(tag::kUuid, SessionUuid(services().node, context_.id));
  } else if (accepted.resets_numbers) {
    writer_.Flag(tag::kResetSeqNumFlag, true);
  }
  if (accepted.next_expected != 0) {
    writer_.Int(tag::kNextExpectedMsgSeqNum, next_in_);
  }
  Send();
}

void PlainSession::OnReset(const Message& message) {
  Logon again = logon();
  if (const auto refusal = VerifyReset(message, services(), next_in_, again)) {
    return LogOut(refusal->text);
  }
  next_in_ = 2;
  next_out_ = 1;
  requested_from_ = 0;
  timer_ = HeartbeatTimer(again.heartbeat_seconds, services().monotonic_ns);
  AcceptLogon(again);
  OnMessagesLost();  // a stock engine drops what was on its way when it reset
}

void PlainSession::OnTick() {
  if (state_ != State::kActive) {
    return CloseIfSettled();
  }
  switch (timer_.Poll(services().monotonic_ns)) {
    case HeartbeatTimer::Due::kNothing:
      return;
    case HeartbeatTimer::Due::kHeartbeat:
      writer_.Begin(MsgType::kHeartbeat);
      return Send();
    case HeartbeatTimer::Due::kTestRequest:
      writer_.Begin(MsgType::kTestRequest).Text(tag::kTestReqId, "TEST");
      return Send();
    case HeartbeatTimer::Due::kTimeout:
      Count(services().counters.heartbeat_timeouts);
      return LogOut("No response to the TestRequest.");
  }
}

// ---- input ----

Intake PlainSession::OnMessage(const Message& message) {
  is_garbled_ = false;
  if (state_ != State::kActive || !CheckHeader(message)) {
    return Intake::kTaken;
  }
  if (!is_binance() && message.type() == MsgType::kSequenceReset &&
      !message.Flag(tag::kGapFillFlag)) {
    return Dispatch(message);  // the standard ignores the number of a reset
  }
  const auto number = static_cast<std::uint64_t>(*message.Int(tag::kMsgSeqNum));
  if (!is_binance() && message.type() == MsgType::kLogon && number == 1 &&
      message.Flag(tag::kResetSeqNumFlag) && !message.Flag(tag::kPossDupFlag)) {
    OnReset(message);
    return Intake::kTaken;
  }
  if (number != next_in_) {
    OnOutOfSequence(message, number);
    return Intake::kTaken;
  }
  // Only a message in sequence is a sign of life, so a gap that is never filled ends the session.
  const std::int64_t now_ns = services().monotonic_ns;
  timer_.OnReceived(now_ns);
  if (now_ns - second_began_ns_ >= kNsPerSecond) {
    second_began_ns_ = now_ns;
    first_of_second_ = number;
  }
  ++next_in_;
  const Intake intake = Dispatch(message);
  if (intake == Intake::kNotNow) {
    next_in_ = number;
  }
  return intake;
}

void PlainSession::OnGarbled() {
  if (is_binance() && state_ == State::kActive && !std::exchange(is_garbled_, true)) {
    Reject(Fields(), {.code = binance_code::kGarbled, .text = "The message is garbled."});
  }
}

bool PlainSession::CheckHeader(const Message& message) {
  if (message.Text(tag::kBeginString) != kFix44) {
    LogOut("BeginString (8) must be FIX.4.4.");
    return false;
  }
  if (message.Int(tag::kMsgSeqNum).value_or(-1) < 0) {
    LogOut("MsgSeqNum (34) is missing or invalid.");
    return false;
  }
  // Validation rejects a CompID that is missing or empty.
  const auto differs = [&](Tag field, std::string_view expected) {
    const std::string_view value = message.Text(field);
    return !value.empty() && value != expected;
  };
  const bool is_other_sender = differs(tag::kSenderCompId, logon().client_comp_id);
  if (is_other_sender || differs(tag::kTargetCompId, logon().server_comp_id)) {
    Reject(message, {.reason = Reason::kCompIdProblem,
                     .tag = is_other_sender ? tag::kSenderCompId : tag::kTargetCompId});
    LogOut("The CompIDs must not change during a session.");
    return false;
  }
  return true;
}

bool PlainSession::CheckFields(const Message& message) {
  if (const auto violation = Validate(message, writer_.dialect())) {
    Reject(message, {.reason = violation->reason, .tag = violation->tag});
    return false;
  }
  return is_binance() ? CheckReceiveWindow(message) : CheckSendingTime(message);
}

bool PlainSession::CheckReceiveWindow(const Message& message) {
  if (!message.Has(tag::kRecvWindow)) {
    return true;
  }
  std::int64_t window_us = 0;
  if (message.Decimal(tag::kRecvWindow, kReceiveWindowScale, window_us) != DecimalError::kNone ||
      window_us < 0 || window_us > kMaxReceiveWindowUs) {
    Reject(message,
           {.reason = Reason::kValueIncorrect,
            .tag = tag::kRecvWindow,
            .text = "RecvWindow (25000) must be 0 to 60000, with at most three decimals."});
    return false;
  }
  const std::int64_t sent_ns = message.TimeNs(tag::kSendingTime).value_or(0);
  if (!services().IsCurrent(sent_ns, window_us * kNsPerUs, kNsPerSecond)) {
    Reject(message, {.reason = Reason::kSendingTimeAccuracy,
                     .tag = tag::kSendingTime,
                     .text = "Timestamp for this request is outside of the recvWindow."});
    return false;
  }
  return true;
}

bool PlainSession::CheckSendingTime(const Message& message) {
  const std::int64_t sent_ns = message.TimeNs(tag::kSendingTime).value_or(0);
  std::optional<std::int64_t> first_sent_ns = sent_ns;
  if (message.Flag(tag::kPossDupFlag) && message.type() != MsgType::kSequenceReset) {
    first_sent_ns = message.TimeNs(tag::kOrigSendingTime);
  }
  if (!first_sent_ns) {
    Reject(message, {.reason = Reason::kRequiredTagMissing, .tag = tag::kOrigSendingTime});
    return false;
  }
  if (*first_sent_ns > sent_ns ||
      !services().IsCurrent(sent_ns, kSendingTimeToleranceNs, kSendingTimeToleranceNs)) {
    Reject(message, {.reason = Reason::kSendingTimeAccuracy, .tag = tag::kSendingTime});
    LogOut(TextOf(Reason::kSendingTimeAccuracy));
    return false;
  }
  return true;
}

void PlainSession::OnOutOfSequence(const Message& message, std::uint64_t number) {
  if (is_binance() || (number < next_in_ && !message.Flag(tag::kPossDupFlag))) {
    return LogOut("MsgSeqNum(34) contains an unexpected value. Expected: '" +
                  std::to_string(next_in_) + "'.");
  }
  if (number < next_in_) {
    return;
  }
  if (message.type() == MsgType::kLogout) {
    return LogOut(kLogoutAcknowledgment);
  }
  // Served at once, or each side would wait for the other's resend.
  if (message.type() == MsgType::kResendRequest && CheckFields(message)) {
    OnResendRequest(message);
  }
  // The request has no end, so the resend also brings the messages that are dropped here.
  if (std::exchange(requested_from_, next_in_) != next_in_) {
    writer_.Begin(MsgType::kResendRequest).Int(tag::kBeginSeqNo, next_in_).Int(tag::kEndSeqNo, 0);
    Send();
  }
}

Intake PlainSession::Dispatch(const Message& message) {
  if (!CheckFields(message)) {
    return Intake::kTaken;
  }
  switch (message.type()) {
    case MsgType::kHeartbeat:
    case MsgType::kReject:
    case MsgType::kBusinessMessageReject:
      break;
    case MsgType::kTestRequest:
      writer_.Begin(MsgType::kHeartbeat).Text(tag::kTestReqId, message.Text(tag::kTestReqId));
      Send();
      break;
    case MsgType::kResendRequest:
      OnResendRequest(message);
      break;
    case MsgType::kSequenceReset:
      OnSequenceReset(message);
      break;
    case MsgType::kLogout:
      LogOut(kLogoutAcknowledgment);
      break;
    case MsgType::kLogon:
      Reject(message,
             {.code = binance_code::kAlreadyLoggedOn, .text = "Logon should only be sent once."});
      break;
    case MsgType::kLimitQuery:
      OnLimitQuery(message);
      break;
    default:
      return OnRequest(message);
  }
  return Intake::kTaken;
}

void PlainSession::OnResendRequest(const Message& message) {
  const std::int64_t first = message.Int(tag::kBeginSeqNo).value_or(0);
  const std::int64_t last = message.Int(tag::kEndSeqNo).value_or(0);
  if (first < 1 || std::cmp_greater_equal(first, next_out_)) {
    return Reject(message, {.reason = Reason::kValueIncorrect, .tag = tag::kBeginSeqNo});
  }
  if (last != 0 && last < first) {
    return Reject(message, {.reason = Reason::kValueIncorrect, .tag = tag::kEndSeqNo});
  }
  const std::uint64_t next =
      last == 0 ? next_out_ : std::min(next_out_, static_cast<std::uint64_t>(last) + 1);
  writer_.Begin(MsgType::kSequenceReset).Flag(tag::kGapFillFlag, true).Int(tag::kNewSeqNo, next);
  SendAs(static_cast<std::uint64_t>(first), /*is_resent=*/true);
  OnMessagesLost();
}

void PlainSession::OnSequenceReset(const Message& message) {
  const std::int64_t next = message.Int(tag::kNewSeqNo).value_or(0);
  if (std::cmp_less(next, next_in_)) {
    return Reject(message, {.reason = Reason::kValueIncorrect, .tag = tag::kNewSeqNo});
  }
  next_in_ = static_cast<std::uint64_t>(next);
}

void PlainSession::OnLimitQuery(const Message& message) {
  const std::uint32_t rate = services().limits.max_messages_per_second;
  const auto subscriptions = SubscriptionCount();
  std::array<std::uint64_t, 2> max_orders{};  // in 10 seconds, and in a day
  std::array<std::uint64_t, 2> orders{};
  if (CustomerShares* const shares = services().shares;
      shares != nullptr && logon().port == Port::kOrder) {
    CustomerShare& share = shares->Of(logon().account);
    max_orders = {shares->limits().orders_per_10_seconds * share.factor(),
                  shares->limits().orders_per_day * share.factor()};
    orders = share.orders().Counts(services().wall_ns);
  }
  writer_.Begin(MsgType::kLimitResponse)
      .Text(tag::kReqId, message.Text(tag::kReqId))
      .Int(tag::kNoLimitIndicators, (rate != 0 ? 1 : 0) + (subscriptions ? 1 : 0) +
                                        (max_orders[0] != 0 ? 1 : 0) +
                                        (max_orders[1] != 0 ? 1 : 0));
  if (rate != 0) {
    writer_.Char(tag::kLimitType, kMessageLimit)
        .Int(tag::kLimitCount, next_in_ - first_of_second_)
        .Int(tag::kLimitMax, rate)
        .Int(tag::kLimitResetInterval, 1)
        .Char(tag::kLimitResetIntervalResolution, 's');
  }
  for (std::size_t i = 0; i < orders.size(); ++i) {
    if (max_orders[i] != 0) {
      writer_.Char(tag::kLimitType, kOrderLimit)
          .Int(tag::kLimitCount, orders[i])
          .Int(tag::kLimitMax, max_orders[i])
          .Int(tag::kLimitResetInterval, i == 0 ? 10 : 1)
          .Char(tag::kLimitResetIntervalResolution, i == 0 ? 's' : 'd');
    }
  }
  if (subscriptions) {
    writer_.Char(tag::kLimitType, kSubscriptionLimit)
        .Int(tag::kLimitCount, *subscriptions)
        .Int(tag::kLimitMax, services().limits.max_subscriptions);
  }
  Send();
}

// ---- output ----

void PlainSession::Send() { SendAs(next_out_++, /*is_resent=*/false); }

void PlainSession::SendAs(std::uint64_t number, bool is_resent) {
  const std::int64_t now_ns = services().machine_ns;
  const std::string_view bytes = writer_.Finish({.sender = logon().server_comp_id,
                                                 .target = logon().client_comp_id,
                                                 .number = number,
                                                 .sending_time_ns = now_ns,
                                                 .original_time_ns = is_resent ? now_ns : 0});
  if (bytes.size() > max_message_bytes_) {
    next_out_ = number;
    return LogOut("A message of " + std::to_string(bytes.size()) +
                  " bytes exceeds your MaxMessageSize (383).");
  }
  transport().output().Append(bytes);
  timer_.OnSent(services().monotonic_ns);
}

void PlainSession::Flush() {
  CloseIfSettled();
  transport().Flush();
}

void PlainSession::Reject(const Fields& message, const Rejection& rejection) {
  Count(services().counters.messages_refused);
  WriteRejection(writer_, message, rejection);
  Send();
}

void PlainSession::RejectType(const Message& message) {
  int code = binance_code::kNotInOrderEntry;
  std::string_view text = "Requested operation is not allowed in order entry sessions.";
  if (logon().port == Port::kMarket) {
    code = binance_code::kNotInMarketData;
    text = "Requested operation is not allowed in market data sessions.";
  } else if (logon().is_drop_copy) {
    code = binance_code::kNotInDropCopy;
    text = "Requested operation is not allowed in DropCopy sessions.";
  }
  if (is_binance()) {
    return Reject(message, {.code = code, .text = text});
  }
  Count(services().counters.messages_refused);
  writer_.Begin(MsgType::kBusinessMessageReject)
      .Text(tag::kRefSeqNum, message.Text(tag::kMsgSeqNum))
      .Text(tag::kRefMsgType, message.Text(tag::kMsgType))
      .Int(tag::kBusinessRejectReason, kUnsupportedMessageType)
      .Text(tag::kText, text);
  Send();
}

void PlainSession::LogOut(std::string_view text) {
  if (state_ == State::kActive) {
    state_ = State::kEnding;
    logout_text_ = text;
  }
  CloseIfSettled();
}

void PlainSession::CloseIfSettled() {
  if (state_ != State::kEnding || !IsSettled()) {
    return;
  }
  writer_.Begin(MsgType::kLogout).Text(tag::kText, logout_text_);
  Send();
  state_ = State::kClosed;
  transport().Close();
}

}  // namespace lockstep::fix
