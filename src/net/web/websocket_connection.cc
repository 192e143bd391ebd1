#include "net/web/websocket_connection.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <span>
#include <utility>

#include "base/counter.h"
#include "base/threads/turn_timer.h"
#include "net/web/web_counters.h"

namespace lockstep {

namespace {

// The max number of iovecs per system call. A message needs up to four.
constexpr std::size_t kMaxPartsPerWrite = 256;
// A longer queue gains little from more messages in its write.
constexpr std::size_t kMaxWaitingBytes = std::size_t{64} << 10U;
constexpr std::string_view kSlowConsumer = "slow consumer";
constexpr std::chrono::milliseconds kBackPressureRetry{5};

}  // namespace

void WebSocketConnection::Open(WebLoop& loop, UpgradedConnection upgraded) {
  // Shared, because posted work must be copyable.
  const auto in_transit = std::make_shared<UpgradedConnection>(std::move(upgraded));
  loop.thread().Post([&loop, in_transit] {
    const auto connection = std::make_shared<WebSocketConnection>(*in_transit, loop);
    loop.Add(connection);
    if (connection->is_open()) {
      connection->Start(std::move(*in_transit));
    }
  });
}

WebSocketConnection::WebSocketConnection(UpgradedConnection& upgraded, WebLoop& loop)
    : TcpConnection(std::move(upgraded.connection), loop),
      loop_(loop),
      message_opcode_(upgraded.is_binary ? WebSocketOpcode::kBinary : WebSocketOpcode::kText),
      reader_(loop.limits().max_message_bytes, upgraded.is_binary),
      messages_(upgraded.max_messages_per_second),
      // A route's message limit may exceed the frame limit. Allow two fragments per message.
      frames_(std::max(loop.limits().max_frames_per_second, 2 * upgraded.max_messages_per_second)),
      ends_at_ns_(loop.NowNs() + loop.limits().websocket_lifetime_ns),
      ping_at_ns_(loop.NowNs() + loop.limits().ping_interval_ns),
      pong_due_ns_(loop.NowNs() + loop.limits().pong_timeout_ns) {
  Count(loop.counters().websockets_open);
}

WebSocketConnection::~WebSocketConnection() = default;

void WebSocketConnection::Start(UpgradedConnection upgraded) {
  ScheduleDeadline();
  // Open the session before the client learns that it is connected, so that the client cannot miss
  // the result of its next order. The session's first messages queue behind the handshake response.
  blocked_ = true;
  session_ = upgraded.handler->Open(upgraded.request, *this);
  iovec part{upgraded.response.data(), upgraded.response.size()};
  // The response always fits in the send buffer, which is empty at this point.
  if (Write(std::span(&part, 1)).bytes != upgraded.response.size()) {
    TcpConnection::Close();
    return;
  }
  if (!session_) {
    BeginClose(WebSocketCode::kPolicy, "refused", State::kClosing);
  } else if (loop_.is_ending()) {
    AnnounceShutdown();
  }
  Flush();
  Read(std::move(upgraded.received));
}

// ---- input ----

void WebSocketConnection::OnReadable() {
  const ReadResult read = TcpConnection::Read(loop_.ReadRoom());
  if (read.state == ReadState::kEnded) {
    TcpConnection::Close();
    return;
  }
  if (read.state == ReadState::kNothing || state_ == State::kLingering) {
    AwaitReadable();
    return;
  }
  if (buffered_.empty()) {
    const std::span<char> bytes = loop_.scratch().first(read.bytes);
    const std::size_t used = HandleFrames(bytes);
    buffered_.assign(bytes.data() + used, bytes.size() - used);
    Read({});
  } else {
    std::string bytes = std::exchange(buffered_, {});
    bytes.append(loop_.scratch().data(), read.bytes);
    Read(std::move(bytes));
  }
}

void WebSocketConnection::Read(std::string received) {
  if (!received.empty()) {
    const std::size_t used = HandleFrames(received);
    received.erase(0, used);
    buffered_ = std::move(received);
  }
  if (!is_open()) {
    return;
  }
  if (buffered_.empty() && buffered_.capacity() > 0) {
    buffered_.shrink_to_fit();
  }
  if (!loop_.Hold(held_, buffered_.size() + reader_.held_bytes())) {
    Count(loop_.counters().held_over_bound);
    TcpConnection::Close();
    return;
  }
  std::exchange(yields_, false) ? AwaitTurn() : AwaitReadable();
}

void WebSocketConnection::AwaitTurn() {
  auto resume = [self = Self()] { self->Read(std::exchange(self->buffered_, {})); };
  if (IsBackPressured()) {
    loop_.thread().After(kBackPressureRetry, std::move(resume));
  } else {
    loop_.thread().Defer(std::move(resume));
  }
}

bool WebSocketConnection::IsBackPressured() const {
  return state_ == State::kOpen && session_->IsBackPressured();
}

std::size_t WebSocketConnection::HandleFrames(std::span<char> bytes) {
  const TurnTimer turn;
  std::size_t used = 0;
  while (is_open() && state_ != State::kLingering) {
    if (used < bytes.size() && (IsBackPressured() || (used > 0 && turn.IsOver()))) {
      yields_ = true;
      return used;
    }
    const WebSocketReader::Result frame = reader_.Next(bytes.subspan(used));
    if (frame.kind == WebSocketReader::Kind::kNeedsMore) {
      return used;
    }
    used += frame.used;
    HandleFrame(frame);
    if (frame.kind == WebSocketReader::Kind::kError) {
      break;
    }
  }
  return bytes.size();
}

void WebSocketConnection::HandleFrame(const WebSocketReader::Result& frame) {
  using Kind = WebSocketReader::Kind;
  if (frame.kind == Kind::kError) {
    Count(loop_.counters().malformed);
    BeginClose(frame.code, frame.reason, State::kLingering);
    return;
  }
  if (frame.kind == Kind::kClose) {
    ReplyToClose(frame.code);
    return;
  }
  if (state_ != State::kOpen) {
    return;
  }
  const std::int64_t now_ns = loop_.NowNs();
  if (Throttled(frame.kind == Kind::kMessage, now_ns)) {
    Count(loop_.counters().messages_throttled);
    BeginClose(WebSocketCode::kPolicy, "too many messages", State::kClosing);
    return;
  }
  switch (frame.kind) {
    case Kind::kMessage:
      Count(loop_.counters().messages_received);
      session_->OnText(frame.payload, loop_.WallNs());
      break;
    case Kind::kPing:
      if (!CloseIfSlow()) {
        Queue(WebSocketOpcode::kPong, std::string(frame.payload));
      }
      break;
    case Kind::kPong:
      pong_due_ns_ = now_ns + loop_.limits().pong_timeout_ns;
      ScheduleDeadline();
      break;
    default:
      break;
  }
}

bool WebSocketConnection::Throttled(bool is_message, std::int64_t now_ns) {
  return !frames_.Take(now_ns) || (is_message && !messages_.Take(now_ns));
}

// ---- output ----

bool WebSocketConnection::QueueMessage(WebSocketText message) {
  if (!is_open() || state_ != State::kOpen) {
    return false;
  }
  const std::size_t before = queue_.size();
  queue_.Push(std::move(message), message_opcode_);
  loop_.outbound_bytes += queue_.size() - before;
  return !CloseIfSlow();
}

bool WebSocketConnection::CloseIfSlow() {
  const WebLimits& limits = loop_.limits();
  const bool unfair = loop_.outbound_bytes > limits.max_total_outbound_bytes &&
                      queue_.size() > limits.fair_outbound_bytes;
  if (queue_.size() > limits.max_outbound_bytes || unfair) {
    Count(loop_.counters().slow_consumers);
    BeginClose(WebSocketCode::kPolicy, kSlowConsumer, State::kClosing);
    return true;
  }
  return false;
}

void WebSocketConnection::Send(WebSocketText message) {
  if (QueueMessage(std::move(message))) {
    ScheduleFlush();
  }
}

void WebSocketConnection::SendBy(WebSocketText message, std::int64_t write_ns) {
  if (!QueueMessage(std::move(message))) {
    return;
  }
  // Waiting must not make a client look slow.
  if (queue_.size() > std::min(kMaxWaitingBytes, loop_.limits().fair_outbound_bytes / 2)) {
    ScheduleFlush();
  } else if (write_ns < write_ns_) {
    write_ns_ = write_ns;
    loop_.FlushAt(write_ns, Self());
  }
}

void WebSocketConnection::OnWriteTime(std::int64_t write_ns) {
  if (write_ns_ <= write_ns) {
    write_ns_ = INT64_MAX;
    ScheduleFlush();
  }
}

void WebSocketConnection::SendNow(WebSocketText message) {
  if (!is_open() || state_ != State::kOpen || blocked_ || !queue_.empty()) {
    Send(std::move(message));
    return;
  }
  const std::string_view text = message.text ? std::string_view(*message.text) : std::string_view();
  const std::size_t length = message.prefix.size() + text.size() + message.suffix.size();
  const WebSocketHeader header = MakeWebSocketHeader(message_opcode_, length);
  std::array<iovec, 4> parts;
  std::size_t count = 0;
  for (const std::string_view part : {header.text(), message.prefix, text, message.suffix}) {
    if (!part.empty()) {
      parts[count++] = {.iov_base = const_cast<char*>(part.data()), .iov_len = part.size()};
    }
  }
  const WriteResult written = Write(std::span(parts).first(count));
  if (written.failed) {
    TcpConnection::Close();
  } else if (written.bytes == header.size + length) {
    Count(loop_.counters().messages_sent);
  } else {
    blocked_ = true;
    AwaitWritable();
    queue_.Push(std::move(message), message_opcode_);
    static_cast<void>(queue_.Consume(written.bytes));
    QueueChanged(0);
  }
}

void WebSocketConnection::Queue(WebSocketOpcode opcode, std::string payload) {
  const std::size_t before = queue_.size();
  queue_.PushControl(opcode, std::move(payload));
  QueueChanged(before);
}

void WebSocketConnection::QueueChanged(std::size_t before) {
  loop_.outbound_bytes = loop_.outbound_bytes - before + queue_.size();
  ScheduleFlush();
}

void WebSocketConnection::ScheduleFlush() {
  if (!blocked_ && !queue_.empty() && !std::exchange(flush_scheduled_, true)) {
    loop_.FlushSoon(Self());
  }
}

std::shared_ptr<WebSocketConnection> WebSocketConnection::Self() {
  return std::static_pointer_cast<WebSocketConnection>(shared_from_this());
}

bool WebSocketConnection::FlushInto(SendBatch& batch) {
  flush_scheduled_ = false;
  if (!is_open() || queue_.empty() || tls() != nullptr || queue_.size() > batch.room().size()) {
    Flush();
    return false;
  }
  batch.Add(descriptor(), queue_.CopyTo(batch.room()));
  return true;
}

void WebSocketConnection::OnBatchSent(SendBatch::Outcome outcome) {
  if (outcome.failed) {
    TcpConnection::Close();
    return;
  }
  Count(loop_.traffic().bytes_sent, outcome.bytes);
  OnWritten(outcome.bytes);
  Flush();  // writes any rest, or waits for room
}

void WebSocketConnection::OnWritten(std::size_t bytes) {
  const std::size_t before = queue_.size();
  Count(loop_.counters().messages_sent, queue_.Consume(bytes));
  loop_.outbound_bytes -= before - queue_.size();
}

void WebSocketConnection::Flush() {
  write_ns_ = INT64_MAX;
  while (is_open() && !queue_.empty()) {
    std::array<iovec, kMaxPartsPerWrite> parts;
    const std::size_t count = queue_.Gather(parts);
    std::size_t offered = 0;
    for (const iovec& part : std::span(parts).first(count)) {
      offered += part.iov_len;
    }
    const WriteResult written = Write(std::span(parts).first(count));
    if (written.failed) {
      TcpConnection::Close();
      return;
    }
    OnWritten(written.bytes);
    if (written.bytes < offered) {
      blocked_ = true;
      AwaitWritable();
      return;
    }
  }
  blocked_ = false;
  if (state_ == State::kLingering && is_open()) {
    ShutDownSending();
  }
}

void WebSocketConnection::OnWritable() { Flush(); }

// ---- closing ----

void WebSocketConnection::AnnounceShutdown() {
  if (std::string notice = session_ ? session_->ShutdownNotice(loop_.WallNs()) : "";
      !notice.empty()) {
    SendText(std::move(notice));
  }
}

void WebSocketConnection::Close(std::uint16_t code, std::string_view reason) {
  BeginClose(static_cast<WebSocketCode>(code), reason, State::kClosing);
}

void WebSocketConnection::ReplyToClose(WebSocketCode code) {
  if (state_ == State::kClosing) {
    state_ = State::kLingering;  // our close frame is queued or sent
    if (queue_.empty()) {
      ShutDownSending();
    }
    return;
  }
  BeginClose(code, {}, State::kLingering);
}

void WebSocketConnection::BeginClose(WebSocketCode code, std::string_view reason, State next) {
  if (!is_open() || state_ != State::kOpen) {
    return;
  }
  state_ = next;
  const std::size_t before = queue_.size();
  if (reason == kSlowConsumer) {
    queue_.DropUnsent();
  }
  queue_.PushControl(WebSocketOpcode::kClose, WebSocketClosePayload(code, reason));
  QueueChanged(before);
  SetDeadline(loop_.NowNs() + loop_.limits().linger_ns);
}

void WebSocketConnection::OnDeadline(std::int64_t now_ns) {
  if (state_ != State::kOpen) {
    TcpConnection::Close();
    return;
  }
  if (now_ns >= pong_due_ns_) {
    Count(loop_.counters().pong_timeouts);
    BeginClose(WebSocketCode::kPolicy, "no pong", State::kClosing);
    return;
  }
  if (now_ns >= ends_at_ns_) {
    BeginClose(WebSocketCode::kGoingAway, "connected for too long", State::kClosing);
    return;
  }
  if (now_ns >= ping_at_ns_) {
    ping_at_ns_ = now_ns + loop_.limits().ping_interval_ns;
    std::array<char, 20> text;
    const auto printed =
        std::to_chars(text.data(), text.data() + text.size(), loop_.WallNs() / 1'000'000);
    Queue(WebSocketOpcode::kPing, std::string(text.data(), printed.ptr));
  }
  ScheduleDeadline();
}

void WebSocketConnection::ScheduleDeadline() {
  if (state_ == State::kOpen) {
    SetDeadline(std::min({ends_at_ns_, ping_at_ns_, pong_due_ns_}));
  }
}

void WebSocketConnection::OnClose() {
  loop_.outbound_bytes -= queue_.size();
  queue_ = {};
  buffered_ = {};
  static_cast<void>(loop_.Hold(held_, 0));
  Decrement(loop_.counters().websockets_open);
  // Posted, because the caller may be the session.
  loop_.thread().Post([self = shared_from_this(), this] { EndSession(); });
}

void WebSocketConnection::CloseOnShutdown() {
  TcpConnection::Close();
  EndSession();
}

void WebSocketConnection::EndSession() {
  if (!std::exchange(in_table_, false)) {
    return;
  }
  const auto self = shared_from_this();
  if (session_) {
    session_->OnClosed();
    session_.reset();
  }
  loop_.Remove(*this);
}

}  // namespace lockstep
