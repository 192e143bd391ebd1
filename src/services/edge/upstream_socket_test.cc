// A WebSocket to a node that stops responding, over a real socket.
#include "services/edge/upstream_socket.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/socket.h>

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/os/posix_file.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/websocket_frame.h"
#include "testing/launch/local_port.h"
#include "testing/support/local_listener.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

// Accepts one WebSocket, sends "hello", and then only reads.
class SilentNode {
 public:
  SilentNode() : thread_([this] { Serve(); }) {}
  ~SilentNode() {
    if (thread_.joinable()) {
      thread_.join();
    }
  }
  SilentNode(const SilentNode&) = delete;
  SilentNode& operator=(const SilentNode&) = delete;

  [[nodiscard]] std::string address() const { return "ws://" + listener_.address(); }
  // Waits until the client has closed the connection. Returns the request and the bytes after it.
  [[nodiscard]] std::pair<std::string, std::string> Received() {
    thread_.join();
    return {request_, rest_};
  }

 private:
  void Serve() {
    const FileDescriptor peer = listener_.Accept();
    request_ = Read(peer.get(), "\r\n\r\n");
    constexpr std::string_view kKey = "Sec-WebSocket-Key: ";
    const std::size_t key = request_.find(kKey) + kKey.size();
    const std::string response =
        "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
        "Sec-WebSocket-Accept: " +
        WebSocketAcceptValue(request_.substr(key, request_.find('\r', key) - key)) +
        "\r\n\r\n\x81\x05hello";
    EXPECT_EQ(send(peer.get(), response.data(), response.size(), MSG_NOSIGNAL),
              std::ssize(response));
    rest_ = Read(peer.get(), "");
  }
  // Reads up to `ending`, or until the connection closes if `ending` is empty.
  static std::string Read(int peer, std::string_view ending) {
    std::string text;
    std::array<char, 1'024> bytes{};
    while (ending.empty() || !text.ends_with(ending)) {
      const ssize_t count = recv(peer, bytes.data(), bytes.size(), 0);
      if (count <= 0) {
        break;
      }
      text.append(bytes.data(), static_cast<std::size_t>(count));
    }
    return text;
  }

  const testing_support::LocalListener listener_;
  std::string request_;
  std::string rest_;
  std::thread thread_;
};

TEST(UpstreamSocketTest, NodeThatIgnoresPingsIsConsideredDead) {
  IoThread loop;
  Connector connector(loop);
  std::vector<std::string> events;
  SilentNode node;
  const UpstreamSocket socket(connector, node.address(), "/stream", "192.0.2.7",
                              {.opened = [&] { events.emplace_back("opened"); },
                               .text = [&](std::string_view text) { events.emplace_back(text); },
                               .ended = [&] { events.emplace_back("ended"); }});
  while (events.size() < 3) {
    loop.Turn(true);
  }
  EXPECT_THAT(events, ElementsAre("opened", "hello", "ended"));
  const auto [request, rest] = node.Received();
  EXPECT_THAT(request, HasSubstr("\r\nX-Forwarded-For: 192.0.2.7\r\n"));
  EXPECT_TRUE(rest.starts_with("\x89\x80")) << "a ping, masked and empty";
}

TEST(UpstreamSocketTest, EndsWhenThereIsNoNode) {
  IoThread loop;
  Connector connector(loop);
  const std::string closed =
      "ws://127.0.0.1:" + std::to_string(ChooseLocalPorts(1).value().front());
  // The last name is too long for DNS, so no name server is queried.
  for (const std::string& address :
       {closed, std::string("no address"), "ws://" + std::string(64, 'x') + ":80"}) {
    bool has_ended = false;
    const UpstreamSocket socket(connector, address, "/", "",
                                {.opened = [] { FAIL(); },
                                 .text = [](std::string_view) { FAIL(); },
                                 .ended = [&] { has_ended = true; }});
    EXPECT_FALSE(has_ended) << "events fire on the loop";
    while (!has_ended) {
      loop.Turn(true);
    }
  }
}

}  // namespace
}  // namespace lockstep
