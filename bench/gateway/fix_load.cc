#include "bench/gateway/fix_load.h"

#include <fmt/format.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/types.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/hmac.h"
#include "base/histogram.h"
#include "base/status.h"
#include "base/strings.h"
#include "bench/common/bench_socket.h"
#include "bench/common/send_schedule.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"

namespace lockstep {

namespace tag = fix::tag;

void FixLoad::WriteOrder(fix::MessageWriter& writer, std::string_view id, std::int64_t now_ns) {
  writer.Begin(fix::MsgType::kNewOrderSingle)
      .Text(tag::kClOrdId, id)
      .Text(tag::kSymbol, kSymbolName);
  writer.Char(tag::kSide, '1').Time(tag::kTransactTime, now_ns).Text(tag::kOrderQty, "0.01");
  writer.Char(tag::kOrdType, '2').Text(tag::kPrice, "1000.25").Char(tag::kTimeInForce, '1');
}

Status FixLoad::LogOn(std::string_view ready_line) {
  constexpr std::string_view kBeforePort = " fix_orders=127.0.0.1:";
  constexpr int kHeartbeatSeconds = 60;
  const std::size_t at = ready_line.find(kBeforePort);
  if (at == std::string_view::npos) {
    return {StatusCode::kNotFound, "the server has no FIX order port"};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(socket_, BenchSocket::Connect(LeadingNumber<std::uint16_t>(
                                         ready_line.substr(at + kBeforePort.size()))));
  input_.clear();
  output_.clear();
  is_logged_on_ = false;
  logon_number_ = next_number_;

  const std::int64_t now_ns = clock_.WallNs();
  std::string_view time = writer_.Begin(fix::MsgType::kNone).Time(tag::kSendingTime, now_ns).body();
  time.remove_prefix(time.find('=') + 1);
  time.remove_suffix(1);
  const std::string text = fmt::format("A\1{}\1{}\1{}\1{}", kSender, kTarget, logon_number_, time);
  const std::string signature = Base64Encode(
      HmacSha256Key(AsBytes(credentials_.api_secret)).Sign({AsBytes(text)}), Base64Form::kStandard);
  writer_.Begin(fix::MsgType::kLogon)
      .Int(tag::kEncryptMethod, 0)
      .Int(tag::kHeartBtInt, kHeartbeatSeconds);
  writer_.Int(tag::kRawDataLength, signature.size()).Text(tag::kRawData, signature);
  writer_.Text(tag::kUsername, credentials_.api_key);
  QueueWritten(now_ns);
  while (!is_logged_on_) {
    LOCKSTEP_RETURN_IF_ERROR(AwaitInput());
  }
  return Status::Ok();
}

Result<Histogram> FixLoad::RunAtRate(std::uint64_t requests, double per_second) {
  answered_ = 0;
  LOCKSTEP_RETURN_IF_ERROR(RunSchedule(*this, requests, per_second));
  return std::exchange(round_trip_ns_, {});
}

Status FixLoad::RunInWindow(std::uint64_t requests, std::size_t window) {
  answered_ = 0;
  for (std::uint64_t sent = 0; answered_ < requests;) {
    const std::int64_t now_ns = clock_.WallNs();
    for (; sent < std::min(requests, answered_ + window); ++sent) {
      QueueRequest(now_ns);
    }
    LOCKSTEP_RETURN_IF_ERROR(AwaitInput());
  }
  return Status::Ok();
}

Status FixLoad::Resend() {
  writer_.Begin(fix::MsgType::kResendRequest)
      .Int(tag::kBeginSeqNo, first_report_number_)
      .Int(tag::kEndSeqNo, 0);
  QueueWritten(clock_.WallNs());
  for (resent_ = 0; resent_ < answered_;) {
    LOCKSTEP_RETURN_IF_ERROR(AwaitInput());
  }
  return Status::Ok();
}

Status FixLoad::Send(std::int64_t due_ns) {
  due_ns_.push_back(due_ns);
  QueueRequest(clock_.WallNs());
  Flush();
  return Status::Ok();
}

Status FixLoad::Receive() {
  static std::array<char, 262'144> buffer;
  const ssize_t got = recv(fd(), buffer.data(), buffer.size(), MSG_DONTWAIT);
  if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
    return Status::Ok();
  }
  if (got <= 0) {
    return {StatusCode::kIoError, "the server has closed the FIX connection"};
  }
  std::string_view rest = input_.append(buffer.data(), static_cast<std::size_t>(got));
  for (auto framed = fix::FrameMessage(rest); framed.result != fix::Framing::kIncomplete;
       framed = fix::FrameMessage(rest)) {
    if (framed.result != fix::Framing::kMessage || !message_.Parse(rest.substr(0, framed.size))) {
      return {StatusCode::kCorruption, "the server has sent a garbled FIX message"};
    }
    LOCKSTEP_RETURN_IF_ERROR(HandleMessage());
    rest.remove_prefix(framed.size);
  }
  input_.erase(0, input_.size() - rest.size());
  Flush();
  return Status::Ok();
}

void FixLoad::QueueRequest(std::int64_t now_ns) {
  constexpr std::string_view kOrderName = "window";
  if (has_open_order_) {
    writer_.Begin(fix::MsgType::kOrderCancelRequest).Text(tag::kClOrdId, "cancel");
    writer_.Text(tag::kOrigClOrdId, kOrderName).Text(tag::kSymbol, kSymbolName);
    writer_.Char(tag::kSide, '1').Time(tag::kTransactTime, now_ns);
  } else {
    WriteOrder(writer_, kOrderName, now_ns);
  }
  has_open_order_ = !has_open_order_;
  QueueWritten(now_ns);
}

void FixLoad::QueueWritten(std::int64_t now_ns) {
  output_ += writer_.Finish({kSender, kTarget, next_number_++, now_ns});
}

void FixLoad::Flush() {
  socket_->Send(output_);
  output_.clear();
}

Status FixLoad::AwaitInput() {
  constexpr int kSilenceMs = 30'000;
  Flush();
  pollfd entry = {fd(), POLLIN, 0};
  return poll(&entry, 1, kSilenceMs) != 0
             ? Receive()
             : Status(StatusCode::kUnavailable, "a FIX request got no response");
}

Status FixLoad::HandleMessage() {
  using enum fix::MsgType;
  constexpr char kRejected = '8';
  const fix::MsgType type = message_.type();
  if (type == kExecutionReport && message_.Flag(tag::kPossDupFlag)) {
    ++resent_;
  } else if (type == kExecutionReport && message_.Char(tag::kExecType) != kRejected) {
    if (answered_++ == 0) {
      first_report_number_ = message_.Int(tag::kMsgSeqNum).value_or(0);
    }
    if (!due_ns_.empty()) {
      round_trip_ns_.Record(clock_.MonotonicNs() - due_ns_.front());
      due_ns_.pop_front();
    }
  } else if (type == kLogon) {
    is_logged_on_ = true;
  } else if (type == kTestRequest) {
    writer_.Begin(kHeartbeat).Text(tag::kTestReqId, message_.Text(tag::kTestReqId));
    QueueWritten(clock_.WallNs());
  } else if (type == kResendRequest) {
    // Only Logons that failed can be missing.
    writer_.Begin(kSequenceReset)
        .Flag(tag::kGapFillFlag, true)
        .Int(tag::kNewSeqNo, logon_number_ + 1);
    const auto first = LeadingNumber<std::uint64_t>(message_.Text(tag::kBeginSeqNo));
    output_ += writer_.Finish({kSender, kTarget, first, clock_.WallNs(), clock_.WallNs()});
  } else if (type != kHeartbeat && type != kSequenceReset) {
    return {StatusCode::kIoError,
            "the server has refused a FIX request: " + std::string(message_.Text(tag::kText))};
  }
  return Status::Ok();
}

}  // namespace lockstep
