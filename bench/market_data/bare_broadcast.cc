#include "bench/market_data/bare_broadcast.h"

#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <string>

#include "net/websocket_frame.h"
#include "testing/support/loopback.h"

namespace lockstep {
namespace {

// Accept does a single read, because a benchmark client sends its request in one write.
constexpr std::string_view kResponse = "HTTP/1.1 101 Switching Protocols\r\n\r\n";

bool SendAll(int socket, std::string_view bytes) {
  return send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL) ==
         static_cast<ssize_t>(bytes.size());
}

}  // namespace

Result<std::unique_ptr<BareBroadcast>> BareBroadcast::Start(int subscribers) {
  std::unique_ptr<BareBroadcast> bare(new BareBroadcast());
  bare->listener_ = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  bare->port_ = bare->listener_ < 0 ? 0 : BindToLoopback(bare->listener_);
  if (bare->port_ == 0 || listen(bare->listener_, SOMAXCONN) != 0) {
    return Error(StatusCode::kIoError, "cannot open a port");
  }
  bare->accepting_ = std::thread(
      [bare = bare.get(), subscribers] { bare->Accept(static_cast<std::size_t>(subscribers)); });
  return bare;
}

BareBroadcast::~BareBroadcast() {
  if (listener_ >= 0) {
    shutdown(listener_, SHUT_RDWR);  // unblocks accept()
  }
  if (accepting_.joinable()) {
    accepting_.join();
  }
  for (const int socket : sockets_) {
    close(socket);
  }
  close(listener_);
}

void BareBroadcast::Accept(std::size_t subscribers) {
  std::array<char, 1'024> request;
  while (sockets_.size() < subscribers) {
    const int socket = accept4(listener_, nullptr, nullptr, SOCK_CLOEXEC);
    if (socket < 0) {
      return;
    }
    sockets_.push_back(socket);
    const int on = 1;
    setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on));
    if (recv(socket, request.data(), request.size(), 0) > 0) {
      SendAll(socket, kResponse);
    }
  }
}

void BareBroadcast::Publish(std::string_view payload) {
  const WebSocketHeader header = MakeWebSocketHeader(WebSocketOpcode::kText, payload.size());
  const std::string frame = std::string(header.text()).append(payload);
  for (const int socket : sockets_) {
    SendAll(socket, frame);
  }
}

}  // namespace lockstep
