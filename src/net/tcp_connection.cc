#include "net/tcp_connection.h"

#include <netinet/tcp.h>
#include <sys/socket.h>

#include <cerrno>
#include <utility>

#include "base/counter.h"

namespace lockstep {

TcpConnection::TcpConnection(AcceptedSocket accepted, ConnectionTable& table)
    : table_(table),
      socket_(std::move(accepted.socket)),
      peer_address_(std::move(accepted.peer_address)),
      slot_(std::move(accepted.slot)),
      tls_(std::move(accepted.tls)),
      // The TLS session may have buffered bytes on another loop.
      may_read_(tls_ != nullptr) {
  constexpr int kOn = 1;
  setsockopt(socket_.get(), SOL_TCP, TCP_NODELAY, &kOn, sizeof(kOn));
  Count(table_.traffic().connections_open);
}

TcpConnection::~TcpConnection() = default;

void TcpConnection::Attach() {
  if (!table_.thread().Add(socket_.get(), *this)) {
    Close();
  }
}

void TcpConnection::SetDeadline(std::int64_t monotonic_ns) {
  deadline_ns_ = monotonic_ns;
  if (index_ != kNotInTable) {
    table_.SetDeadline(index_, monotonic_ns);
  }
}

void TcpConnection::Close() {
  if (!std::exchange(open_, false)) {
    return;
  }
  const auto self = shared_from_this();
  table_.thread().Remove(socket_.get(), *this);
  if (tls_ != nullptr) {
    tls_->SendCloseNotify();
  }
  slot_.Release();
  socket_.Close();
  Decrement(table_.traffic().connections_open);
  OnClose();
}

AcceptedSocket TcpConnection::Release() {
  const auto self = shared_from_this();
  open_ = false;
  table_.thread().Remove(socket_.get(), *this);
  AcceptedSocket released{.socket = std::move(socket_),
                          .slot = std::move(slot_),
                          .peer_address = std::move(peer_address_),
                          .tls = std::move(tls_)};
  Decrement(table_.traffic().connections_open);
  OnClose();
  return released;
}

TcpConnection::ReadResult TcpConnection::Read(std::span<char> into) {
  if (tls_ != nullptr) {
    return ReadSecure(into);
  }
  for (;;) {
    const ssize_t got = recv(socket_.get(), into.data(), into.size(), MSG_DONTWAIT);
    if (got > 0) {
      // A short read has drained the socket. The loop reports new data, but does not report EOF a
      // second time.
      may_read_ = has_ended_ || static_cast<std::size_t>(got) == into.size();
      Count(table_.traffic().bytes_received, static_cast<std::uint64_t>(got));
      return {.state = ReadState::kBytes, .bytes = static_cast<std::size_t>(got)};
    }
    if (got < 0 && errno == EINTR) {
      continue;
    }
    const bool would_block = got < 0 && (errno == EAGAIN || errno == EWOULDBLOCK);
    may_read_ = false;
    return {.state = would_block ? ReadState::kNothing : ReadState::kEnded, .bytes = 0};
  }
}

TcpConnection::WriteResult TcpConnection::Write(std::span<iovec> parts) {
  if (tls_ != nullptr) {
    return WriteSecure(parts);
  }
  msghdr message{};
  message.msg_iov = parts.data();
  message.msg_iovlen = parts.size();
  for (;;) {
    const ssize_t sent = sendmsg(socket_.get(), &message, MSG_DONTWAIT | MSG_NOSIGNAL);
    if (sent >= 0) {
      Count(table_.traffic().bytes_sent, static_cast<std::uint64_t>(sent));
      return {.failed = false, .bytes = static_cast<std::size_t>(sent)};
    }
    if (errno == EINTR) {
      continue;
    }
    return {.failed = errno != EAGAIN && errno != EWOULDBLOCK, .bytes = 0};
  }
}

void TcpConnection::OnReady(Readiness ready) {
  const auto self = shared_from_this();
  if (ready.readable) {
    may_read_ = true;
    has_ended_ = has_ended_ || ready.ended;
    if (std::exchange(awaiting_readable_, false)) {
      OnReadable();
    }
  }
  if (ready.writable && open_ && std::exchange(awaiting_writable_, false)) {
    OnWritable();
  } else if (ready.writable && open_ && tls_ != nullptr && !tls_->Flush()) {
    Close();
  }
}

void TcpConnection::AwaitReadable() {
  if (open_ && !std::exchange(awaiting_readable_, true) && may_read_) {
    ReadSoon();
  }
}

// Deferred, so that other connections are served first, and because the caller may be in the middle
// of its own work.
void TcpConnection::ReadSoon() {
  table_.thread().Post([self = shared_from_this()] {
    if (self->open_ && std::exchange(self->awaiting_readable_, false)) {
      self->OnReadable();
    }
  });
}

// After a short write, the loop reports when the socket has room again.
void TcpConnection::AwaitWritable() { awaiting_writable_ = open_; }

void TcpConnection::ShutDownSending() {
  if (tls_ != nullptr) {
    tls_->SendCloseNotify();
  }
  shutdown(socket_.get(), SHUT_WR);
}

// ---- TLS ----

TlsSession::Progress TcpConnection::ContinueHandshake() {
  const TlsSession::Progress progress = tls_->ContinueHandshake();
  may_read_ = has_ended_;
  return progress;
}

TcpConnection::ReadResult TcpConnection::ReadSecure(std::span<char> into) {
  const TlsSession::ReadResult read = tls_->Read(into);
  if (read.progress == TlsSession::Progress::kDone) {
    may_read_ = has_ended_ || tls_->MayHaveMoreData();
    Count(table_.traffic().bytes_received, static_cast<std::uint64_t>(read.bytes));
    return {.state = ReadState::kBytes, .bytes = read.bytes};
  }
  may_read_ = false;
  const bool would_block = read.progress == TlsSession::Progress::kWouldBlock;
  return {.state = would_block ? ReadState::kNothing : ReadState::kEnded, .bytes = 0};
}

TcpConnection::WriteResult TcpConnection::WriteSecure(std::span<iovec> parts) {
  const TlsSession::WriteResult written = tls_->Write(parts);
  Count(table_.traffic().bytes_sent, static_cast<std::uint64_t>(written.bytes));
  return {.failed = written.failed, .bytes = written.bytes};
}

}  // namespace lockstep
