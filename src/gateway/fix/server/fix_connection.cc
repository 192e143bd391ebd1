#include "gateway/fix/server/fix_connection.h"

#include <sys/uio.h>

#include <cstdint>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/counter.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/server/fix_loop.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/rejection.h"
#include "gateway/shares/customer_share.h"
#include "gateway/shares/demand.h"
#include "net/port_counters.h"

namespace lockstep::fix {
namespace {

Demand DemandOfMessage(const Message& message) {
  switch (message.type()) {
    case MsgType::kOrderCancelRequest:
    case MsgType::kOrderMassCancelRequest:
      return {Lane::kUrgent};
    case MsgType::kNewOrderSingle:
      return {message.Text(tag::kPositionEffect) == "C" ? Lane::kUrgent : Lane::kOrdinary};
    case MsgType::kLogon:
      return kLogonDemand;
    case MsgType::kOrderStatusRequest:
      return {Lane::kRead};
    case MsgType::kMarketDataRequest:
    case MsgType::kSecurityStatusRequest:
      return kSubscriptionDemand;
    case MsgType::kResendRequest:
    case MsgType::kSecurityListRequest:
    case MsgType::kOrderMassStatusRequest:
      return kBulkReadDemand;
    default:
      return {};
  }
}

}  // namespace

Connection::Connection(AcceptedSocket accepted, Port port, SessionId id, Loop& loop)
    : TcpConnection(std::move(accepted), loop.table()),
      id_(id),
      loop_(loop),
      services_(loop.services()),
      logon_{.port = port, .peer = peer(), .is_tls = tls() != nullptr},
      throttle_(services_.limits.max_messages_per_second) {}

void Connection::Start() {
  SetDeadline(table().NowNs() + services_.limits.logon_timeout_ns);
  AwaitReadable();
}

// ---- input ----

void Connection::OnReadable() {
  input_end_ = TakesInput() ? input_end_ - input_begin_ : 0;
  std::memmove(input_.data(), input_.data() + input_begin_, input_end_);
  input_begin_ = 0;
  const ReadResult read = Read(std::span(input_).subspan(input_end_, kReadBytes));
  if (read.state == ReadState::kEnded) {
    TcpConnection::Close();
    return;
  }
  input_end_ += read.bytes;
  HandleInput();
}

void Connection::HandleInput() {
  services_.ReadClock();
  const Intake intake = DeliverMessages();
  Flush();
  if (intake == Intake::kNotNow && pacer_.is_waiting()) {
    loop_.thread().After(pacer_.RetryDelay(services_.monotonic_ns),
                         [this, weak = weak_from_this()] {
                           if (const auto alive = weak.lock(); alive != nullptr && is_open()) {
                             HandleInput();
                           }
                         });
  } else if (intake == Intake::kNotNow) {
    loop_.RetryLater(*this);
  } else {
    AwaitReadable();
  }
}

Intake Connection::DeliverMessages() {
  Message& message = loop_.message();
  while (TakesInput() && input_begin_ != input_end_) {
    const std::string_view input(input_.data() + input_begin_, input_end_ - input_begin_);
    const Framed framed = FrameMessage(input);
    if (framed.result == Framing::kIncomplete) {
      break;
    }
    if (framed.result == Framing::kTooLarge) {
      OnUnreadable(Framing::kTooLarge);
      break;
    }
    if (framed.result == Framing::kGarbled || !message.Parse(input.substr(0, framed.size))) {
      if (!pacer_.Admit({}, services_.monotonic_ns)) {
        return Intake::kNotNow;
      }
      OnUnreadable(Framing::kGarbled);
    } else if (Deliver(message) == Intake::kNotNow) {
      return Intake::kNotNow;
    }
    input_begin_ += framed.size;
    if (output_.size() > services_.limits.max_outbound_bytes) {
      Flush();  // a few small requests can ask for many large responses
    }
  }
  return Intake::kTaken;
}

Intake Connection::Deliver(const Message& message) {
  if (!is_verified_) {
    OnLogon(message);
    if (!is_verified_) {
      return Intake::kTaken;
    }
  }
  is_admitted_ = is_admitted_ || pacer_.Admit(DemandOfMessage(message), services_.monotonic_ns);
  if (!is_admitted_) {
    return Intake::kNotNow;
  }
  if (state_ == State::kAwaitingLogon) {
    return OpenSession();
  }
  is_charged_ = is_charged_ || throttle_.Take(services_.monotonic_ns);
  if (!is_charged_ || session_->OnMessage(message) == Intake::kNotNow) {
    return Intake::kNotNow;
  }
  if (message.type() == MsgType::kLogon) {
    UseUpSignature(message);  // a reset within the session
  }
  is_admitted_ = false;
  is_charged_ = false;
  Count(services_.counters.messages_received);
  return Intake::kTaken;
}

void Connection::OnLogon(const Message& message) {
  // Read the generation before the key, so that the next tick notices a change in between.
  key_generation_ = services_.keys.generation();
  if (const auto refusal = VerifyLogon(message, services_, logon_)) {
    return Refuse(*refusal);
  }
  if (!UseUpSignature(message)) {
    return Refuse(
        {LogonFailure::kReplayed, "This signature was used before. Send a new SendingTime (52)."});
  }
  is_verified_ = true;
  if (services_.shares != nullptr) {
    pacer_ = CustomerPacer(&services_.shares->Of(logon_.account));
  }
}

Intake Connection::OpenSession() {
  CustomerShare* const share = pacer_.share();
  if (has_checked_funds_ && share->is_checking_funds()) {
    return Intake::kNotNow;
  }
  if (share != nullptr && logon_.IsDurable() && !share->HasDiskRoom(Lane::kUrgent)) {
    Refuse({.failure = LogonFailure::kUnavailable,
            .text = "Today's share of the disk is used up.",
            .explain = Explain::kOnNumberOne});
    return Intake::kTaken;
  }
  const bool was_funded = share != nullptr && share->is_funded();
  const auto kind = port() == Port::kMarket ? SessionKind::kFixMarket
                    : logon_.is_drop_copy   ? SessionKind::kFixDropCopy
                                            : SessionKind::kFixOrders;
  if (!session_slot_.Acquire(share, kind, services_.limits.max_connections)) {
    if (share != nullptr && !was_funded && !has_checked_funds_) {
      has_checked_funds_ = share->CheckFunds();
      return Intake::kNotNow;
    }
    Refuse({.failure = LogonFailure::kUnavailable,
            .text = std::string(kTooManySessionsText),
            .explain = Explain::kOnNumberOne});
    return Intake::kTaken;
  }
  is_admitted_ = false;
  if (logon_.dialect == Dialect::kBinance && !loop_.comp_ids().Claim(logon_)) {
    Refuse({.failure = LogonFailure::kAlreadyConnected,
            .text = "SenderCompId(49) is currently in use. Concurrent use of the same "
                    "SenderCompId within one account is not allowed.",
            .binance_code = binance_code::kCompIdInUse});
    return Intake::kTaken;
  }
  if (logon_.is_tls && logon_.dialect == Dialect::kBinance) {
    output_.KeepRecords();
  }
  state_ = State::kActive;
  SetHasSession(true);
  SetDeadline(INT64_MAX);
  Count(services_.counters.sessions_open);
  session_ =
      loop_.MakeSession({.id = id_, .services = services_, .transport = *this, .logon = logon_});
  services_.egress.Register(id_, *session_);
  session_->Start();
  return Intake::kTaken;
}

bool Connection::UseUpSignature(const Message& logon) {
  return logon_.is_tls || loop_.recent_logons(port()).Admit(
                              logon_.api_key + kSoh + SignatureOf(logon), services_.monotonic_ns);
}

void Connection::OnUnreadable(Framing framing) {
  Count(services_.counters.malformed);
  if (state_ == State::kAwaitingLogon) {
    Refuse({LogonFailure::kMalformed, "The first message is garbled or too large."});
  } else if (framing == Framing::kTooLarge) {
    End(EndCause::kMessageTooLarge);
  } else {
    session_->OnGarbled();
  }
}

void Connection::Refuse(const LogonRefusal& refusal) {
  RefuseLogon(logon_, refusal, services_, *this);
}

void Connection::Resume() { loop_.RetrySoon(); }

// ---- output ----

void Connection::OnWritable() {
  is_blocked_ = false;
  Flush();
}

void Connection::Flush() {
  if (!is_open()) {
    return;
  }
  if (!WriteOutput()) {
    TcpConnection::Close();
  } else if (output_.size() > services_.limits.max_outbound_bytes) {
    Count(services_.counters.slow_consumers);
    TcpConnection::Close();
  } else if (state_ >= State::kClosing) {
    if (output_.empty() && !std::exchange(is_sending_shut_, true)) {
      ShutDownSending();
    }
  } else if (output_.TakeDrained()) {
    Defer(&Connection::ReportDrained);
  }
}

bool Connection::WriteOutput() {
  while (!is_blocked_ && !output_.empty()) {
    const std::string_view bytes = output_.Front();
    iovec part{const_cast<char*>(bytes.data()), bytes.size()};
    const WriteResult written = Write(std::span(&part, 1));
    if (written.failed) {
      return false;
    }
    output_.Consume(written.bytes);
    if (written.bytes == 0) {
      is_blocked_ = true;
      AwaitWritable();
    }
  }
  return true;
}

void Connection::Defer(void (Connection::*step)()) {
  services_.post([this, step, alive = shared_from_this()] {
    (this->*step)();
    Flush();
  });
}

void Connection::ReportDrained() {
  if (state_ < State::kClosing) {
    session_->OnDrained();
  }
}

// ---- time and the end ----

void Connection::OnTick() {
  if (session_ == nullptr) {
    return;
  }
  const std::uint64_t generation = services_.keys.generation();
  if (std::exchange(key_generation_, generation) != generation) {
    if (IsStillAuthorized(logon_, services_)) {
      logon_.only_cancels = MayOnlyCancel(logon_, services_);
    } else {
      End(EndCause::kKeyRevoked);
    }
  }
  session_->OnTick();
  Flush();
  if (!session_slot_.ReportUnread(output_.size())) {
    Count(services_.counters.slow_consumers);
    TcpConnection::Close();
  }
}

void Connection::End(EndCause cause) {
  const bool ends_tenure =
      cause == EndCause::kTenureEnded && !std::exchange(has_tenure_ended_, true);
  if (session_ == nullptr) {
    Close();
  } else if (state_ == State::kActive) {
    state_ = State::kEnding;
    SetDeadline(table().NowNs() + kMaxEndingNs);
    session_->End(cause);
  } else if (ends_tenure) {
    session_->End(cause);
  }
  Flush();
}

void Connection::OnDeadline(std::int64_t /*now_ns*/) {
  if (state_ == State::kAwaitingLogon) {
    Refuse({LogonFailure::kTimeout, "No Logon arrived in time."});
  } else {
    TcpConnection::Close();
  }
}

void Connection::Close() {
  if (state_ >= State::kClosing) {
    return;
  }
  if (state_ != State::kAwaitingLogon && logon_.dialect == Dialect::kBinance) {
    loop_.comp_ids().Release(logon_);  // before the client sees the end, and logs on again
  }
  state_ = State::kClosing;
  session_slot_.Release();
  SetHasSession(false);
  output_.Seal();
  SetDeadline(table().NowNs() + services_.limits.linger_ns);
  Defer(&Connection::ReportClosed);
}

void Connection::OnClose() {
  Close();
  table().Remove(*this);
}

void Connection::ReportClosed() {
  state_ = State::kClosed;
  if (session_ != nullptr) {
    Decrement(services_.counters.sessions_open);
    session_->OnClosed();
  }
}

bool Connection::IsFinished() const {
  return state_ == State::kClosed && (is_sending_shut_ || !is_open()) &&
         (session_ == nullptr || has_tenure_ended_ || session_->IsSettled());
}

void Connection::DestroySession() {
  services_.egress.Remove(id_);
  session_.reset();
}

}  // namespace lockstep::fix
