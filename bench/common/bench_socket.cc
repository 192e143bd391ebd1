#include "bench/common/bench_socket.h"

#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>

#include "base/status.h"
#include "testing/support/loopback.h"

namespace lockstep {

Result<BenchSocket> BenchSocket::Connect(std::uint16_t port) {
  BenchSocket bench(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  if (bench.fd_ < 0 || !ConnectToLoopback(bench.fd_, port)) {
    return Error(StatusCode::kIoError, std::string("cannot connect: ") + std::strerror(errno));
  }
  const int on = 1;
  setsockopt(bench.fd_, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
  return bench;
}

Result<BenchSocket> BenchSocket::Subscribe(std::uint16_t port, std::string_view stream) {
  auto socket = Connect(port);
  if (!socket) {
    return socket;
  }
  socket->Send("GET /ws/" + std::string(stream) +
               " HTTP/1.1\r\nHost: x\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
               "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n");
  const std::string_view response = socket->Receive();
  if (!response.starts_with("HTTP/1.1 101 ") || !response.ends_with("\r\n\r\n")) {
    return Error(StatusCode::kIoError, "the WebSocket handshake failed");
  }
  return socket;
}

BenchSocket::~BenchSocket() {
  if (fd_ >= 0) {
    close(fd_);
  }
}

void BenchSocket::Send(std::string_view bytes) const {
  while (!bytes.empty()) {
    const ssize_t sent = send(fd_, bytes.data(), bytes.size(), MSG_NOSIGNAL);
    if (sent <= 0) {
      return;  // the next Receive reports the error
    }
    bytes.remove_prefix(static_cast<std::size_t>(sent));
  }
}

std::string_view BenchSocket::Receive() const {
  thread_local std::array<char, 65'536> buffer;
  const ssize_t got = recv(fd_, buffer.data(), buffer.size(), 0);
  return {buffer.data(), got > 0 ? static_cast<std::size_t>(got) : 0};
}

}  // namespace lockstep
