#include "gateway/sbe/connection.h"

#include <sys/uio.h>

#include <array>
#include <span>
#include <utility>

namespace lockstep {
namespace {

// Max bytes to read before serving other connections.
constexpr std::size_t kReadBytes = std::size_t{16} << 10U;
// Max segments per system call.
constexpr std::size_t kMaxPartsPerWrite = 64;

}  // namespace

Connection::Connection(AcceptedSocket accepted, ConnectionTable& table, SessionId id,
                       SessionServices& services, ConnectionOwner& owner)
    : TcpConnection(std::move(accepted), table),
      services_(services),
      owner_(owner),
      session_(id, services, *this) {}

void Connection::Start() {
  Flush();
  AwaitReadable();
}

void Connection::OnReadable() {
  const std::span<char> buffer = table().scratch().first(kReadBytes);
  const ReadResult read = Read(buffer);
  if (read.state == ReadState::kEnded) {
    Close();
    return;
  }
  if (read.state == ReadState::kBytes && session_.state() != Session::State::kClosing) {
    session_.OnBytes(std::as_writable_bytes(buffer.first(read.bytes)));
    Flush();
  }
  ContinueInput();
}

void Connection::ContinueInput() {
  if (!session_.input().IsWaiting()) {
    return AwaitReadable();
  }
  table().thread().After(session_.input().RetryDelay(), [this, weak = weak_from_this()] {
    if (const auto alive = weak.lock(); alive != nullptr && is_open()) {
      session_.input().Resume();
      Flush();
      ContinueInput();
    }
  });
}

void Connection::OnWritable() {
  is_blocked_ = false;
  Flush();
}

void Connection::Flush() {
  if (!is_open()) {
    return;
  }
  SetHasSession(session_.state() == Session::State::kActive);
  if (!is_blocked_ && !WriteQueued()) {
    Close();
    return;
  }
  if (session_.state() == Session::State::kClosing) {
    BeginClosing();
  }
}

bool Connection::WriteQueued() {
  OutboundQueue& queue = session_.outbound();
  while (!queue.empty()) {
    std::array<iovec, kMaxPartsPerWrite> parts;
    const WriteResult written = Write(std::span(parts).first(queue.Gather(parts)));
    if (written.failed) {
      return false;
    }
    if (written.bytes == 0) {
      is_blocked_ = true;
      AwaitWritable();
      return true;
    }
    queue.Consume(written.bytes);
    if (queue.empty()) {
      session_.OnDrained();
    }
  }
  return true;
}

void Connection::BeginClosing() {
  if (!session_ended_) {
    SetDeadline(table().NowNs() + services_.limits.linger_ns);
    EndSession();
  }
  if (session_.outbound().empty() && !std::exchange(sending_shut_, true)) {
    ShutDownSending();
  }
}

void Connection::EndSession() {
  if (!std::exchange(session_ended_, true)) {
    owner_.OnSessionEnded(*this);
  }
}

void Connection::OnTick() {
  if (is_open() && !session_ended_ && session_.OnTick()) {
    Flush();
  }
}

void Connection::OnClose() {
  EndSession();
  table().Remove(*this);
  owner_.OnClosed(*this);
}

}  // namespace lockstep
