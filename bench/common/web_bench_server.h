// An in-process HTTP and WebSocket server with no exchange behind it: a trivial REST handler, and
// market streams that the benchmark feeds.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "gateway/streams/stream_sessions.h"
#include "market_data/subscribers.h"
#include "net/handlers_by_loop.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"

namespace lockstep {

// A feed with a single stream. Every subscription receives it, whatever its name.
class BenchFeed final : public StreamFeed {
 public:
  void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) override;
  void UnsubscribeStream(SubscriberId, StreamSink&, std::string) override {}
  void ForgetStreams(SubscriberId subscriber, StreamSink& sink) override;
  void Ask(MarketQuery query, std::function<void(std::string)> response) override;

  // Sends a message to all subscribers.
  void Publish(std::string payload);
  [[nodiscard]] std::size_t subscribers() const;

 private:
  mutable std::mutex mutex_;
  std::string name_;
  Subscribers<StreamSink> subscribers_;
  std::size_t count_ = 0;
};

class WebBenchServer {
 public:
  // Starts on a free port of 127.0.0.1. GET /api/… returns {}, and /ws/… is a stream. Runs `loops`
  // trading loops and as many stream loops.
  static Result<std::unique_ptr<WebBenchServer>> Start(int loops = 1);
  ~WebBenchServer();
  WebBenchServer(const WebBenchServer&) = delete;
  WebBenchServer& operator=(const WebBenchServer&) = delete;

  [[nodiscard]] std::uint16_t port() const { return server_->port(); }
  [[nodiscard]] BenchFeed& feed() { return feed_; }

 private:
  class EmptyResponse final : public HttpHandler {
   public:
    void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  };

  explicit WebBenchServer(int loops);

  SystemClock clock_;
  Metrics metrics_;
  std::vector<std::unique_ptr<IoThread>> trading_;
  std::vector<std::unique_ptr<IoThread>> streams_;
  BenchFeed feed_;
  std::vector<std::unique_ptr<StreamSessions>> sessions_;  // one for each stream loop
  std::unique_ptr<WebSocketHandlersByLoop> stream_handler_;
  EmptyResponse handler_;
  std::unique_ptr<WebServer> server_;
};

}  // namespace lockstep
