// A TCP port on 127.0.0.1 that a test serves itself, or leaves unanswered.
#pragma once

#include <gtest/gtest.h>
#include <sys/socket.h>

#include <cstdint>
#include <string>

#include "base/os/posix_file.h"
#include "testing/support/loopback.h"

namespace lockstep::testing_support {

class LocalListener {
 public:
  // A special `backlog`: the port is bound but refuses connections.
  static constexpr int kRefuses = 0;

  // `backlog`: how many connections the kernel queues for Accept.
  explicit LocalListener(int backlog = 1)
      : socket_(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)),
        port_(BindToLoopback(socket_.get())) {
    EXPECT_NE(port_, 0);
    EXPECT_EQ(backlog == kRefuses ? 0 : listen(socket_.get(), backlog), 0);
  }

  [[nodiscard]] std::uint16_t port() const { return port_; }
  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(port_); }
  // Waits for the next connection.
  [[nodiscard]] FileDescriptor Accept() const {
    return FileDescriptor(accept(socket_.get(), nullptr, nullptr));
  }
  // Refuses all further connections.
  void Close() { socket_.Close(); }

 private:
  FileDescriptor socket_;
  std::uint16_t port_;
};

}  // namespace lockstep::testing_support
