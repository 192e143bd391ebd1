#include "gateway/sbe/websocket_transport.h"

#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>

#include "base/os/posix_file.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {
namespace {

constexpr std::uint16_t kNormal = 1000;
constexpr std::uint16_t kPolicy = 1008;
constexpr std::size_t kWebReadBytes = std::size_t{64} << 10U;
// No more is read from the gateway while so many bytes are queued for the client.
constexpr std::size_t kWindowBytes = std::size_t{512} << 10U;
constexpr std::chrono::milliseconds kLookAgain{2};
// The gateway reads at once unless it is busy for a moment. More bytes mean that it hangs.
constexpr std::size_t kMaxWaitingBytes = std::size_t{4} << 20U;

class Passage final : public WebSocketSession, public ReadyHandler {
 public:
  Passage(IoThread& loop, WebSocketChannel& channel, FileDescriptor server)
      : loop_(loop), channel_(channel), server_(std::move(server)) {
    if (!loop_.Add(server_.get(), *this)) {
      server_.Close();
      channel_.Close(kPolicy, "too many connections");
    }
  }
  ~Passage() override { End(); }
  Passage(const Passage&) = delete;
  Passage& operator=(const Passage&) = delete;

  void OnText(std::string_view bytes, std::int64_t /*received_ns*/) override {
    waiting_ += bytes;
    Write();
    if (waiting_.size() > kMaxWaitingBytes) {
      channel_.Close(kPolicy, "too many bytes wait for the binary gateway");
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
    while (server_.IsOpen() && written < waiting_.size()) {
      const ssize_t count =
          send(server_.get(), waiting_.data() + written, waiting_.size() - written, MSG_NOSIGNAL);
      if (count < 0 && errno == EINTR) {
        continue;
      }
      if (count < 0) {
        break;  // The socket is full or closed. Read handles a close, after the last message.
      }
      written += static_cast<std::size_t>(count);
    }
    waiting_.erase(0, written);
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
    loop_.After(kLookAgain, [this, alive = std::weak_ptr<int>(alive_)] {
      if (!alive.expired()) {
        is_paused_ = false;
        Read();
      }
    });
  }

  IoThread& loop_;
  WebSocketChannel& channel_;
  FileDescriptor server_;
  std::string waiting_;  // for the gateway
  bool is_paused_ = false;
  std::shared_ptr<int> alive_ = std::make_shared<int>(0);
};

}  // namespace

std::unique_ptr<WebSocketSession> SbeWebSocketTransport::Open(const HttpRequest& request,
                                                              WebSocketChannel& channel) {
  auto server = connect_(std::string(request.peer_address()));
  return server ? std::make_unique<Passage>(loop_, channel, std::move(*server)) : nullptr;
}

}  // namespace lockstep
