#include "net/listener.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <utility>

#include "base/assert.h"
#include "base/counter.h"
#include "base/os/descriptor_limit.h"
#include "base/threads/turn_timer.h"
#include "net/address.h"

namespace lockstep {
namespace {

// Without a free file descriptor, retrying accept immediately would only spin the core.
constexpr std::chrono::milliseconds kAcceptPause{100};
constexpr int kBacklog = 4'096;
// After this many accepts, yield to the loop's other sockets.
constexpr int kMaxAcceptsPerBatch = 64;
// The same after this time, because a new connection's first request is served at once.
constexpr std::int64_t kMaxAcceptBatchNs = 2'000'000;

struct Free {
  void operator()(addrinfo* found) const { freeaddrinfo(found); }
};
using FoundAddress = std::unique_ptr<addrinfo, Free>;

FoundAddress ParseNumeric(const std::string& host, std::uint16_t port) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  hints.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  addrinfo* found = nullptr;
  const int error = getaddrinfo(host.c_str(), std::to_string(port).c_str(), &hints, &found);
  return FoundAddress(error == 0 ? found : nullptr);
}

std::uint16_t PortOf(const sockaddr_storage& address) {
  return ntohs(address.ss_family == AF_INET6
                   ? reinterpret_cast<const sockaddr_in6&>(address).sin6_port
                   : reinterpret_cast<const sockaddr_in&>(address).sin_port);
}

// A dual-stack port sees IPv4 clients as ::ffff:a.b.c.d. Limits, logs and API key allowlists need
// the same address as on an IPv4 port.
std::string FormatPeer(const sockaddr_storage& peer) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (peer.ss_family == AF_INET6) {
    const in6_addr& address = reinterpret_cast<const sockaddr_in6&>(peer).sin6_addr;
    constexpr std::size_t kIpv4Offset = 12;
    IN6_IS_ADDR_V4MAPPED(&address)
    ? inet_ntop(AF_INET, &address.s6_addr[kIpv4Offset], text.data(), text.size())
    : inet_ntop(AF_INET6, &address, text.data(), text.size());
  } else {
    inet_ntop(AF_INET, &reinterpret_cast<const sockaddr_in&>(peer).sin_addr, text.data(),
              text.size());
  }
  return text.data();
}

}  // namespace

Result<std::unique_ptr<Listener>> Listener::Open(ListenerOptions options, IoThread& loop,
                                                 PortCounters& counters, AcceptCallback on_accept) {
  std::unique_ptr<ServerCertificate> certificate;
  if (!options.certificate.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(certificate, ServerCertificate::Load(options.certificate));
  }
  std::unique_ptr<Listener> listener(
      new Listener(std::move(options), loop, counters, std::move(on_accept)));
  LOCKSTEP_RETURN_IF_ERROR(listener->Bind(listener->options_.port));
  const int fd = listener->socket_.get();
  sockaddr_storage bound{};
  socklen_t length = sizeof(bound);
  if ((!listener->options_.starts_suspended && listen(fd, kBacklog) != 0) ||
      getsockname(fd, reinterpret_cast<sockaddr*>(&bound), &length) != 0) {
    return std::unexpected(listener->ListenError());
  }
  listener->port_ = PortOf(bound);
  if (certificate != nullptr) {
    listener->handshaker_ = std::make_unique<TlsHandshaker>(
        std::move(certificate), listener->options_.handshaker, counters,
        [&listener = *listener](AcceptedSocket connection) {
          listener.loop_.Post(
              [&listener, shared = std::make_shared<AcceptedSocket>(std::move(connection))] {
                listener.on_accept_(std::move(*shared));
              });
        });
  }
  return listener;
}

Listener::Listener(ListenerOptions options, IoThread& loop, PortCounters& counters,
                   AcceptCallback on_accept)
    : options_(std::move(options)),
      loop_(loop),
      counters_(counters),
      on_accept_(std::move(on_accept)),
      limits_(std::make_shared<ConnectionLimits>(
          options_.max_connections, options_.max_connections_per_address, options_.evicts)) {}

Listener::~Listener() {
  if (is_accepting_) {
    loop_.Remove(socket_.get(), *this);
  }
}

Status Listener::Bind(std::uint16_t port) {
  const FoundAddress address = ParseNumeric(options_.address, port);
  if (address == nullptr) {
    return {StatusCode::kInvalidArgument, "'" + options_.address + "' is not a numeric address"};
  }
  constexpr int kOn = 1;
  constexpr int kOff = 0;
  socket_ =
      FileDescriptor(socket(address->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
  const int fd = socket_.get();
  if (address->ai_family == AF_INET6) {
    // The system's default may exclude IPv4 clients.
    setsockopt(fd, IPPROTO_IPV6, IPV6_V6ONLY, &kOff, sizeof(kOff));
  }
  if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &kOn, sizeof(kOn)) != 0 ||
      bind(fd, address->ai_addr, address->ai_addrlen) != 0) {
    Status error = ListenError();
    socket_.Close();
    return error;
  }
  return Status::Ok();
}

Status Listener::ListenError() const {
  return {StatusCode::kIoError, "cannot listen on " + InBrackets(options_.address) + ":" +
                                    std::to_string(options_.port) + ": " + std::strerror(errno)};
}

void Listener::Start() {
  if (handshaker_ != nullptr) {
    handshaker_->Start();
  }
  if (!options_.starts_suspended) {
    StartAccepting();
  }
}

void Listener::StartAccepting() {
  // The loop also reports clients that have already connected.
  is_accepting_ = loop_.Add(socket_.get(), *this);
  LOCKSTEP_ASSERT(is_accepting_);
}

void Listener::Close() {
  if (is_accepting_) {
    AcceptPending(/*is_last=*/true);
    loop_.Remove(socket_.get(), *this);
    is_accepting_ = false;
    socket_.Close();
  }
}

void Listener::Suspend() {
  loop_.Remove(socket_.get(), *this);
  is_accepting_ = false;
  // Unlike close, this also works while a forked child shares the socket. It gives up a port that
  // the system has chosen, so a new socket takes over. If that fails, Resume tries again.
  shutdown(socket_.get(), SHUT_RDWR);
  static_cast<void>(Bind(port_));
}

Status Listener::Resume() {
  if (!socket_.IsOpen()) {
    LOCKSTEP_RETURN_IF_ERROR(Bind(port_));
  }
  if (listen(socket_.get(), kBacklog) != 0) {
    return ListenError();
  }
  StartAccepting();
  return Status::Ok();
}

void Listener::AcceptPending(bool is_last) {
  if (is_paused_ || !is_accepting_) {
    return;
  }
  const TurnTimer turn(kMaxAcceptBatchNs);
  for (int i = 0; i < kMaxAcceptsPerBatch && (is_last || !turn.IsOver()); ++i) {
    sockaddr_storage peer{};
    socklen_t length = sizeof(peer);
    FileDescriptor socket(accept4(socket_.get(), reinterpret_cast<sockaddr*>(&peer), &length,
                                  SOCK_NONBLOCK | SOCK_CLOEXEC));
    if (socket.IsOpen() && !IsReservedDescriptor(socket.get())) {
      OnAccepted(std::move(socket), FormatPeer(peer));
    } else if (!socket.IsOpen() && (errno == EAGAIN || errno == EWOULDBLOCK)) {
      return;  // the loop reports the next client
    } else if (socket.IsOpen() || (errno != ECONNABORTED && errno != EINTR)) {
      Count(counters_.accept_pauses);
      is_paused_ = true;
      loop_.After(kAcceptPause, [this] {
        is_paused_ = false;
        AcceptPending();
      });
      return;
    }
  }
  loop_.Post([this] { AcceptPending(); });
}

void Listener::OnAccepted(FileDescriptor socket, std::string peer_address) {
  Count(counters_.connections_accepted);
  const bool is_proxy = options_.is_proxy && options_.is_proxy(peer_address);
  AcceptedSocket connection{
      .socket = std::move(socket),
      .slot = is_proxy ? limits_->AcquireForProxy() : limits_->Acquire(peer_address),
      .peer_address = std::move(peer_address),
      .tls = nullptr};
  connection.slot.AllowEviction(connection.socket.get());
  handshaker_ == nullptr ? on_accept_(std::move(connection))
                         : handshaker_->Enqueue(std::move(connection));
}

void Listener::Admit(FileDescriptor socket, std::string peer_address) {
  ConnectionSlot slot = limits_->Acquire(peer_address);
  slot.AllowEviction(socket.get());
  on_accept_({.socket = std::move(socket),
              .slot = std::move(slot),
              .peer_address = std::move(peer_address),
              .tls = nullptr});
}

}  // namespace lockstep
