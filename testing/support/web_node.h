// The HTTP port of a simulated node. The test supplies the responses to HTTP requests and to
// WebSocket messages.
//
// Threads: `handler` and `reply` run on the node's own loop; the test's thread calls the methods.
// Lifetime: destroying the object simulates a node crash.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/routing/partition_map.h"
#include "net/web/route_table.h"
#include "net/web_handler.h"
#include "testing/support/test_port.h"

namespace lockstep::testing_support {

class WebNode final : public HttpHandler, public WebSocketHandler {
 public:
  // Returning nullopt leaves the request pending.
  using Handler = std::function<std::optional<HttpReply>(const HttpRequest&)>;
  using Reply = std::function<std::optional<std::string>(std::string_view text)>;
  // This reply closes the WebSocket.
  static constexpr std::string_view kEnd = "end";

  // `port`: the port of an earlier node; 0: any.
  explicit WebNode(Handler handler, Reply reply = {}, std::uint16_t port = 0)
      : handler_(std::move(handler)), reply_(std::move(reply)) {
    std::vector<WebRoute> routes;
    for (const char* path : {"/api", "/coordinator"}) {
      routes.push_back({.path = path, .http = this});
    }
    for (const char* path : {"/ws-api", "/stream"}) {
      routes.push_back({.path = path, .websocket = this, .max_messages_per_second = 1'000'000});
    }
    port_.Start(std::move(routes), {.port = port});
  }
  ~WebNode() override { port_.Stop(); }
  WebNode(const WebNode&) = delete;
  WebNode& operator=(const WebNode&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_.port(); }
  [[nodiscard]] PartitionNode AsNode(std::int32_t number) const { return NodeAt(port(), number); }
  static PartitionNode NodeAt(std::uint16_t port, std::int32_t number) {
    const std::string address = "127.0.0.1:" + std::to_string(port);
    return {.node = number,
            .rest = "http://" + address,
            .web_socket = "ws://" + address,
            .sbe = "127.0.0.1:1"};
  }

  // Everything received so far: each request's path?query, and each WebSocket message.
  [[nodiscard]] std::vector<std::string> received() const {
    const std::lock_guard lock(mutex_);
    return received_;
  }

  // Sends `reply` to all pending requests.
  void RespondToPending(const HttpReply& reply) {
    port_.trading().Post([this, reply] {
      for (const auto& responder : std::exchange(pending_, {})) {
        responder->Send(reply);
      }
    });
  }

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    Record(TargetOf(request));
    if (auto response = handler_(request)) {
      responder->Send(std::move(*response));
    } else {
      pending_.push_back(std::move(responder));
    }
  }
  std::unique_ptr<WebSocketSession> Open(const HttpRequest&, WebSocketChannel& channel) override {
    return reply_ ? std::make_unique<Session>(*this, channel) : nullptr;
  }

 private:
  class Session final : public WebSocketSession {
   public:
    Session(WebNode& node, WebSocketChannel& channel) : node_(node), channel_(channel) {}
    void OnText(std::string_view text, std::int64_t) override {
      node_.Record(std::string(text));
      const auto reply = node_.reply_(text);
      if (reply == kEnd) {
        channel_.Close(1012, "closed by the test");
      } else if (reply) {
        channel_.SendText(*reply);
      }
    }
    void OnClosed() override {}

   private:
    WebNode& node_;
    WebSocketChannel& channel_;
  };

  void Record(std::string message) {
    const std::lock_guard lock(mutex_);
    received_.push_back(std::move(message));
  }

  const Handler handler_;
  const Reply reply_;
  mutable std::mutex mutex_;
  std::vector<std::string> received_;  // guarded by mutex_
  std::vector<std::shared_ptr<HttpResponder>> pending_;
  TestPort port_;
};

}  // namespace lockstep::testing_support
