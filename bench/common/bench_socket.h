// A blocking loopback client socket for benchmarks.
#pragma once

#include <cstdint>
#include <string_view>
#include <utility>

#include "base/status.h"

namespace lockstep {

class BenchSocket {
 public:
  static Result<BenchSocket> Connect(std::uint16_t port);
  // Opens a WebSocket subscribed to `stream`. Further reads return its frames.
  static Result<BenchSocket> Subscribe(std::uint16_t port, std::string_view stream);
  ~BenchSocket();
  BenchSocket(BenchSocket&& other) noexcept : fd_(std::exchange(other.fd_, -1)) {}
  BenchSocket& operator=(BenchSocket&& other) noexcept {
    std::swap(fd_, other.fd_);
    return *this;
  }
  BenchSocket(const BenchSocket&) = delete;
  BenchSocket& operator=(const BenchSocket&) = delete;

  void Send(std::string_view bytes) const;
  // Returns at least one byte, or nothing if the peer closed the connection. The bytes are valid
  // until this thread's next Receive on any BenchSocket.
  [[nodiscard]] std::string_view Receive() const;
  [[nodiscard]] int fd() const { return fd_; }

 private:
  explicit BenchSocket(int fd) : fd_(fd) {}

  int fd_;
};

}  // namespace lockstep
