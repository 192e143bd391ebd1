#include "sequencer/members/peer_watcher.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <future>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/os/posix_file.h"
#include "testing/support/loopback.h"

namespace lockstep {
namespace {

TEST(PeerWatcherTest, ReportsAMemberWhoseHostNameDoesNotResolve) {
  const SystemClock clock;
  PeerWatcher watcher({{.id = 2, .rest = "nobody.invalid:8080", .sbe = {}}}, clock);
  testing::internal::CaptureStderr();
  watcher.Start();
  watcher.Stop();  // each peer is polled at least once
  EXPECT_THAT(testing::internal::GetCapturedStderr(),
              testing::HasSubstr(" WARN cluster: member 2: nobody.invalid:8080: the name "));
}

// The status port of member 2. Destroying it closes its sockets, as a process's exit does.
class StatusPort {
 public:
  StatusPort() : port_(BindToLoopback(listener_.get())) { listen(listener_.get(), 8); }

  [[nodiscard]] std::string address() const { return "127.0.0.1:" + std::to_string(port_); }

  // Returns a connection with an unread request.
  int AwaitRequest() {
    for (;;) {
      if (pollfd wait{listener_.get(), POLLIN, 0}; poll(&wait, 1, 1) == 1) {
        connections_.emplace_back(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
      }
      for (const FileDescriptor& connection : connections_) {
        if (char byte = 0; recv(connection.get(), &byte, 1, MSG_PEEK | MSG_DONTWAIT) == 1) {
          return connection.get();
        }
      }
    }
  }

  static void Respond(int connection, bool is_direct) {
    std::array<char, 4'096> request{};
    ASSERT_GT(recv(connection, request.data(), request.size(), 0), 0);
    NodeStatus status;
    status.member = 2;
    status.knows_recovery = true;
    status.is_direct = is_direct;
    const std::string body = ToJson(status);
    const std::string response =
        "HTTP/1.1 200 OK\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
    ASSERT_GT(send(connection, response.data(), response.size(), MSG_NOSIGNAL), 0);
  }

 private:
  std::vector<FileDescriptor> connections_;
  FileDescriptor listener_{socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::uint16_t port_;
};

void ExpectExitToBeSeen(bool has_peer_port) {
  const SystemClock clock;
  std::optional<StatusPort> port(std::in_place);
  std::promise<std::int32_t> exited;
  std::future<std::int32_t> member = exited.get_future();
  std::atomic_flag is_reported;
  const StatusPort silent_proxy;
  MemberAddresses addresses{.id = 2, .rest = port->address(), .sbe = {}};
  if (has_peer_port) {
    addresses.peer = std::exchange(addresses.rest, silent_proxy.address());
  }
  PeerWatcher watcher({addresses}, clock);
  watcher.Start([&](std::int32_t id) {
    if (!is_reported.test_and_set()) {
      exited.set_value(id);
    }
  });
  for (int i = 0; i < 3; ++i) {
    StatusPort::Respond(port->AwaitRequest(), /*is_direct=*/!has_peer_port);
  }
  port->AwaitRequest();
  port.reset();
  const std::future_status reported = member.wait_for(std::chrono::seconds(30));
  watcher.Stop();
  ASSERT_EQ(reported, std::future_status::ready);
  EXPECT_EQ(member.get(), 2);
}

TEST(PeerWatcherTest, SeesTheExitOfAMemberThatLeavesARequestUnread) {
  ExpectExitToBeSeen(/*has_peer_port=*/false);
}

TEST(PeerWatcherTest, SeesTheExitAtThePeerPortOfAMemberBehindAProxy) {
  ExpectExitToBeSeen(/*has_peer_port=*/true);
}

}  // namespace
}  // namespace lockstep
