#include "testing/simulation/fix_initiator.h"

#include <algorithm>
#include <array>
#include <span>
#include <string_view>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/hmac.h"
#include "base/time_units.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/session/logon.h"

namespace lockstep::simulation {
namespace {

namespace tag = fix::tag;
using fix::MsgType;

constexpr std::int64_t kFixHeartbeatSeconds = 1;
constexpr std::int64_t kFixTimeoutNs = kFixHeartbeatSeconds * 2'400 * kNsPerMs;

std::uint64_t NumberIn(const fix::Message& message, fix::Tag number_tag) {
  return static_cast<std::uint64_t>(message.Int(number_tag).value_or(0));
}

std::string Printable(std::string text) {
  std::ranges::replace(text, fix::kSoh, '|');
  return text;
}

}  // namespace

FixInitiator::FixInitiator(FixSetup setup, Application application, Timeline& timeline,
                           Network& network, Verdict& verdict)
    : setup_(std::move(setup)),
      application_(std::move(application)),
      timeline_(timeline),
      network_(network),
      verdict_(verdict),
      clock_(timeline) {
  Tick();
}

void FixInitiator::Tick() {
  timeline_.After(timeline_.Between(kNsPerMs, setup_.pace.max_sleep_ns), [this] { Tick(); });
  const std::int64_t now_ns = timeline_.now_ns();
  if (stream_ == nullptr) {
    if (now_ns >= next_attempt_ns_) {
      Connect();
    }
  } else if (now_ns - received_ns_ > kFixTimeoutNs) {
    Disconnect(0);
  } else if (is_logged_on_ && now_ns - sent_ns_ > kFixHeartbeatSeconds * kNsPerSecond) {
    Write(writer_.Begin(MsgType::kHeartbeat), next_out_++);
  }
}

// As in QuickFIX, even a refused connection uses up a sequence number.
void FixInitiator::Connect() {
  stream_ = network_.Connect(setup_.addresses[attempts_++ % setup_.addresses.size()],
                             [this] { timeline_.After(0, [this] { Read(); }); });
  received_ns_ = timeline_.now_ns();
  writer_.Begin(MsgType::kLogon)
      .Int(tag::kEncryptMethod, 0)
      .Int(tag::kHeartBtInt, kFixHeartbeatSeconds)
      .Flag(tag::kDropCopyFlag, setup_.is_drop_copy)
      .Flag(tag::kCancelOnDisconnect, setup_.cancels_on_disconnect)
      .Text(tag::kUsername, setup_.credentials.api_key);
  fix::Message logon;
  static_cast<void>(
      logon.Parse(writer_.Finish({setup_.name, setup_.target, next_out_, clock_.WallNs()})));
  const std::string text = fix::SignedTextOf(logon);
  const HmacSha256Key key(std::as_bytes(std::span(setup_.credentials.api_secret)));
  const std::string signature =
      Base64Encode(key.Sign({std::as_bytes(std::span(text))}), Base64Form::kStandard);
  writer_.Int(tag::kRawDataLength, signature.size()).Text(tag::kRawData, signature);
  Write(writer_, next_out_++);
}

void FixInitiator::Disconnect(std::int64_t pause_ns) {
  stream_.reset();
  is_logged_on_ = false;
  input_.clear();
  behind_gap_.clear();
  next_attempt_ns_ = std::max(next_attempt_ns_, timeline_.now_ns() + pause_ns);
}

// ---- output ----

void FixInitiator::Send(fix::MessageWriter& request) {
  store_[next_out_] = {request.type(), std::string(request.body()), clock_.WallNs()};
  if (is_logged_on_) {
    Write(request, next_out_);
  }
  ++next_out_;
}

void FixInitiator::Write(fix::MessageWriter& message, std::uint64_t number,
                         std::int64_t original_ns) {
  const std::string_view text =
      message.Finish({setup_.name, setup_.target, number, clock_.WallNs(), original_ns});
  // Read notices the end of the stream.
  [[maybe_unused]] const auto written = stream_->Write(std::as_bytes(std::span(text)));
  sent_ns_ = timeline_.now_ns();
}

void FixInitiator::Resend(std::uint64_t first) {
  for (std::uint64_t number = first; number < next_out_;) {
    const auto stored = store_.lower_bound(number);
    const std::uint64_t next = stored == store_.end() ? next_out_ : stored->first;
    if (next == number) {
      const StoredRequest& request = stored->second;
      Write(writer_.Begin(request.type).Raw(request.body), number++, request.sent_ns);
    } else {
      writer_.Begin(MsgType::kSequenceReset)
          .Flag(tag::kGapFillFlag, true)
          .Int(tag::kNewSeqNo, next);
      Write(writer_, std::exchange(number, next), clock_.WallNs());
    }
  }
}

// ---- input ----

void FixInitiator::Read() {
  std::array<char, 1'024> buffer{};
  while (stream_ != nullptr) {
    const auto read = stream_->Read(std::as_writable_bytes(std::span(buffer)));
    if (!read) {
      Disconnect(0);
    }
    if (!read || read.value() == 0) {
      return;
    }
    received_ns_ = timeline_.now_ns();
    input_.append(buffer.data(), read.value());
    fix::Framed framed = fix::FrameMessage(input_);
    for (; framed.result == fix::Framing::kMessage; framed = fix::FrameMessage(input_)) {
      OnMessage(input_.substr(0, framed.size));
      input_.erase(0, framed.size);
    }
    if (framed.result != fix::Framing::kIncomplete) {
      return Fail("has received garbled bytes: " + Printable(input_));
    }
  }
}

void FixInitiator::OnMessage(const std::string& text) {
  fix::Message message;
  if (!message.Parse(text) || fix::Validate(message, fix::Dialect::kStandard) ||
      message.type() == MsgType::kReject || message.type() == MsgType::kLogout ||
      (message.type() == MsgType::kLogon) == is_logged_on_) {
    return Fail("has received " + Printable(text));
  }
  logons_ += std::exchange(is_logged_on_, true) ? 0U : 1U;
  if (message.type() == MsgType::kResendRequest) {
    Resend(NumberIn(message, tag::kBeginSeqNo));  // even out of order, or both sides would wait
  }
  const std::uint64_t number = NumberIn(message, tag::kMsgSeqNum);
  if (number < next_in_ && !message.Flag(tag::kPossDupFlag)) {
    return Fail("expects number " + std::to_string(next_in_) + ", not " + Printable(text));
  }
  if (number > next_in_ && behind_gap_.empty()) {
    writer_.Begin(MsgType::kResendRequest).Int(tag::kBeginSeqNo, next_in_).Int(tag::kEndSeqNo, 0);
    Write(writer_, next_out_++);
  }
  behind_gap_[number] = text;
  while (!behind_gap_.empty() && behind_gap_.begin()->first <= next_in_) {
    const auto first = behind_gap_.extract(behind_gap_.begin());
    if (first.key() == next_in_ && message.Parse(first.mapped())) {
      HandleInOrder(message);
    }
  }
}

void FixInitiator::HandleInOrder(const fix::Message& message) {
  ++next_in_;
  switch (message.type()) {
    case MsgType::kSequenceReset:
      next_in_ = NumberIn(message, tag::kNewSeqNo);
      break;
    case MsgType::kTestRequest:
      writer_.Begin(MsgType::kHeartbeat).Text(tag::kTestReqId, message.Text(tag::kTestReqId));
      Write(writer_, next_out_++);
      break;
    case MsgType::kLogon:
    case MsgType::kHeartbeat:
    case MsgType::kResendRequest:
      break;
    default:
      application_(message);
  }
}

}  // namespace lockstep::simulation
