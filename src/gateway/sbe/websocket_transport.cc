#include "gateway/sbe/websocket_transport.h"

#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>

namespace lockstep {
namespace {

constexpr std::uint16_t kNormal = 1000;
constexpr std::uint16_t kPolicy = 1008;
constexpr std::size_t kWebReadBytes = std::size_t{64} << 10U;
// Reading from the gateway pauses while this many bytes are queued for the client.
constexpr std::size_t kWindowBytes = std::size_t{512} << 10U;
constexpr std::chrono::milliseconds kPollInterval{2};
// The gateway reads promptly unless it is briefly busy. A larger backlog means that it is stuck.
constexpr std::size_t kMaxPendingBytes = std::size_t{4} << 20U;

class Tunnel final : public WebSocketSession, public ReadyHandler {
 public:
  Tunnel(IoThread& loop, WebSocketChannel& channel, FileDescriptor server)
      : loop_(loop), channel_(channel), server_(std::move(server)) {
    if (!loop_.Add(server_.get(), *this)) {
      server_.Close();
      channel_.Close(kPolicy, "too many connections");
    }
  }
  ~Tunnel() override { End(); }
  Tunnel(const Tunnel&) = delete;
  Tunnel& operator=(const Tunnel&) = delete;

  void OnText(std::string_view bytes, std::int64_t /*received_ns*/) override {
    pending_ += bytes;
    Write();
    if (pending_.size() > kMaxPendingBytes) {
      channel_.Close(kPolicy, "too many bytes are queued for the binary gateway");
    }
  }
  void OnClosed() override { End(); }

  void OnReady(Readiness ready) override {
    if (ready.writable) {
      Write();
    }
    if (ready.readable || ready.ended) {
      Read();
    }
  }

 private:
  void End() {
    if (server_.IsOpen()) {
      loop_.Remove(server_.get(), *this);
      server_.Close();
    }
  }

  void Write() {
    std::size_t written = 0;
    while (server_.IsOpen() && written < pending_.size()) {
      const ssize_t count =
          send(server_.get(), pending_.data() + written, pending_.size() - written, MSG_NOSIGNAL);
      if (count < 0 && errno == EINTR) {
        continue;
      }
      if (count < 0) {
        break;  // The socket is full or closed. Read handles a close, after the last message.
      }
      written += static_cast<std::size_t>(count);
    }
    pending_.erase(0, written);
  }

  void Read() {
    std::array<char, kWebReadBytes> buffer;
    while (server_.IsOpen() && !is_paused_) {
      if (channel_.queued_bytes() > kWindowBytes) {
        return Pause();
      }
      const ssize_t count = recv(server_.get(), buffer.data(), buffer.size(), 0);
      if (count > 0) {
        channel_.SendText(std::string(buffer.data(), static_cast<std::size_t>(count)));
      } else if (count == 0 || (errno != EINTR && errno != EAGAIN)) {
        End();
        return channel_.Close(kNormal, "the binary gateway has ended the session");
      } else if (errno == EAGAIN) {
        return;
      }
    }
  }

  // Nothing signals that the client has read, so poll.
  void Pause() {
    is_paused_ = true;
    loop_.After(kPollInterval, [this, alive = std::weak_ptr<int>(alive_)] {
      if (!alive.expired()) {
        is_paused_ = false;
        Read();
      }
    });
  }

  IoThread& loop_;
  WebSocketChannel& channel_;
  FileDescriptor server_;
  std::string pending_;  // bytes not yet written to the gateway
  bool is_paused_ = false;
  std::shared_ptr<int> alive_ = std::make_shared<int>(0);
};

}  // namespace

std::unique_ptr<WebSocketSession> SbeWebSocketTransport::Open(const HttpRequest& request,
                                                              WebSocketChannel& channel) {
  auto server = connect_(std::string(request.peer_address()));
  return server ? std::make_unique<Tunnel>(loop_, channel, std::move(*server)) : nullptr;
}

}  // namespace lockstep
