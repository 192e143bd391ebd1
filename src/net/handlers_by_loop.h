// Dispatches each request or WebSocket to the handler for its web server loop.
//
// Lifetime: the handlers outlive the dispatcher.
// Threads: same as the handlers.
#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "net/web_handler.h"

namespace lockstep {

class HttpHandlersByLoop final : public HttpHandler {
 public:
  // Requires at least one handler; handler i serves loop i.
  explicit HttpHandlersByLoop(std::vector<HttpHandler*> handlers)
      : handlers_(std::move(handlers)) {}

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    handlers_[request.loop()]->Handle(request, std::move(responder));
  }

 private:
  const std::vector<HttpHandler*> handlers_;
};

class WebSocketHandlersByLoop final : public WebSocketHandler {
 public:
  // Requires at least one handler; handler i serves loop i.
  explicit WebSocketHandlersByLoop(std::vector<WebSocketHandler*> handlers)
      : handlers_(std::move(handlers)) {}

  // `request.loop()` is a trading loop, and these handlers may belong to fewer stream loops. Any
  // handler can decide on a refusal, so the index wraps around.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) override {
    return handlers_[request.loop() % handlers_.size()]->Refuse(request);
  }
  [[nodiscard]] std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                                       WebSocketChannel& channel) override {
    return handlers_[channel.loop()]->Open(request, channel);
  }

 private:
  const std::vector<WebSocketHandler*> handlers_;
};

}  // namespace lockstep
