#include "net/client/client_socket.h"

#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/uio.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <utility>

#include "net/tls/peer_certificates.h"

namespace lockstep {
namespace {

constexpr const char* kClosedByServer = "the server closed the connection";
constexpr std::int64_t kMaxWaitMs = 3'600'000;

}  // namespace

Result<ClientSocket> ClientSocket::Begin(const Address& server,
                                         std::vector<SocketAddress> addresses, ServerKind kind) {
  std::shared_ptr<SSL_CTX> trust;
  if (server.IsSecure()) {
    LOCKSTEP_ASSIGN_OR_RETURN(trust, ClientTlsSettings(kind));
  }
  ClientSocket socket(server, std::move(addresses), std::move(trust));
  static_cast<void>(socket.TryNextAddress());  // Connect reports a failure
  return socket;
}

Result<ClientSocket> ClientSocket::Begin(const Address& server, ServerKind kind) {
  auto addresses = ResolveAll(server);
  return addresses ? Begin(server, std::move(*addresses), kind)
                   : std::unexpected(addresses.error());
}

ClientSocket::ClientSocket(Address server, std::vector<SocketAddress> addresses,
                           std::shared_ptr<SSL_CTX> trust)
    : server_(std::move(server)), addresses_(std::move(addresses)), trust_(std::move(trust)) {}

ClientSocket::Progress ClientSocket::Fail(std::string why) {
  error_ = std::move(why);
  return Progress::kFailed;
}

bool ClientSocket::TryNextAddress() {
  while (!is_connected_ && next_address_ < addresses_.size()) {
    const SocketAddress& address = addresses_[next_address_++];
    socket_ =
        FileDescriptor(socket(address.family(), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
    const int on = 1;
    setsockopt(socket_.get(), IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    // After a signal, too, the connection attempt goes on in the background.
    if (socket_.IsOpen() && (connect(socket_.get(), address.data(), address.length) == 0 ||
                             errno == EINPROGRESS || errno == EINTR)) {
      return true;
    }
    error_ = std::strerror(errno);
    socket_.Close();
  }
  return false;
}

ClientSocket::Progress ClientSocket::ConnectTcp() {
  if (!socket_.IsOpen()) {
    return Progress::kFailed;
  }
  pollfd ready{.fd = socket_.get(), .events = POLLOUT, .revents = 0};
  if (poll(&ready, 1, 0) <= 0) {
    return Progress::kWouldBlock;
  }
  int error = 0;
  socklen_t length = sizeof(error);
  getsockopt(socket_.get(), SOL_SOCKET, SO_ERROR, &error, &length);
  if (error != 0) {
    return Fail(std::strerror(error));
  }
  is_connected_ = true;
  if (trust_ != nullptr) {
    tls_ = std::make_unique<TlsSession>(*trust_, socket_.get(), TlsSession::Side::kClient);
    tls_->ExpectHost(server_.host);
  }
  return Progress::kDone;
}

ClientSocket::Progress ClientSocket::Connect() {
  if (!is_connected_) {
    const Progress progress = ConnectTcp();
    if (progress != Progress::kDone) {
      return progress;
    }
  }
  if (tls_ == nullptr) {
    return Progress::kDone;
  }
  switch (tls_->ContinueHandshake()) {
    case TlsSession::Progress::kDone:
      NotePeerCertificate(server_.HostAndPort(), tls_->settings());
      return Progress::kDone;
    case TlsSession::Progress::kWouldBlock:
      return tls_->Flush() ? Progress::kWouldBlock : Fail(kClosedByServer);
    case TlsSession::Progress::kFailed:
      break;
  }
  is_refused_ = !tls_->error().empty();
  return Fail(is_refused_ ? tls_->error() : kClosedByServer);
}

std::string ClientSocket::WhyNotConnected() const {
  const std::string server = server_.HostAndPort();
  return (is_untrusted() ? server + " is not trusted: " : "connect to " + server + ": ") + error_;
}

ClientSocket::IoResult ClientSocket::Read(std::span<char> into) {
  if (tls_ != nullptr) {
    // Read what has arrived, even if nothing can be sent any more.
    static_cast<void>(tls_->Flush());
    const TlsSession::ReadResult read = tls_->Read(into);
    if (read.progress == TlsSession::Progress::kFailed) {
      return {.progress = Fail(tls_->error().empty() ? kClosedByServer : tls_->error()),
              .bytes = 0};
    }
    return {.progress = read.progress == TlsSession::Progress::kDone ? Progress::kDone
                                                                     : Progress::kWouldBlock,
            .bytes = read.bytes};
  }
  for (;;) {
    const ssize_t got = recv(socket_.get(), into.data(), into.size(), 0);
    if (got > 0) {
      return {.progress = Progress::kDone, .bytes = static_cast<std::size_t>(got)};
    }
    if (got < 0 && errno == EAGAIN) {
      return {.progress = Progress::kWouldBlock, .bytes = 0};
    }
    if (got == 0 || errno != EINTR) {
      return {.progress = Fail(got == 0 ? kClosedByServer : std::strerror(errno)), .bytes = 0};
    }
  }
}

ClientSocket::IoResult ClientSocket::Write(std::string_view bytes) {
  if (tls_ != nullptr) {
    const iovec part{const_cast<char*>(bytes.data()), bytes.size()};
    const TlsSession::WriteResult written = tls_->Write(std::span(&part, 1));
    if (written.failed) {
      return {.progress = Fail(kClosedByServer), .bytes = 0};
    }
    return {.progress = written.bytes == bytes.size() ? Progress::kDone : Progress::kWouldBlock,
            .bytes = written.bytes};
  }
  std::size_t total = 0;
  while (total < bytes.size()) {
    const ssize_t sent =
        send(socket_.get(), bytes.data() + total, bytes.size() - total, MSG_NOSIGNAL);
    if (sent >= 0) {
      total += static_cast<std::size_t>(sent);
    } else if (errno == EAGAIN) {
      return {.progress = Progress::kWouldBlock, .bytes = total};
    } else if (errno != EINTR) {
      return {.progress = Fail(std::strerror(errno)), .bytes = total};
    }
  }
  return {.progress = Progress::kDone, .bytes = total};
}

bool ClientSocket::WantsToWrite() const {
  return !is_connected_ || (tls_ != nullptr && tls_->HasUnsent());
}

bool ClientSocket::Wait(short events, std::int64_t timeout_ms) const {
  pollfd entry{.fd = socket_.get(), .events = events, .revents = 0};
  if (WantsToWrite()) {
    entry.events |= POLLOUT;
  }
  std::chrono::milliseconds left(std::clamp<std::int64_t>(timeout_ms, 0, kMaxWaitMs));
  const auto deadline = std::chrono::steady_clock::now() + left;
  for (;;) {
    const int ready = poll(&entry, 1, static_cast<int>(std::max<std::int64_t>(left.count(), 0)));
    if (ready >= 0 || errno != EINTR) {
      return ready > 0;
    }
    left =
        std::chrono::ceil<std::chrono::milliseconds>(deadline - std::chrono::steady_clock::now());
  }
}

void ClientSocket::Close() {
  if (tls_ != nullptr && socket_.IsOpen()) {
    tls_->SendCloseNotify();
  }
  socket_.Close();
}

}  // namespace lockstep
