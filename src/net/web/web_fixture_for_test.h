// A test fixture that runs a WebServer and its loops on a free port.
#pragma once

#include <gtest/gtest.h>

#include <atomic>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "testing/support/raw_connection.h"
#include "testing/support/test_loops.h"

namespace lockstep {

class WebTest : public testing::Test {
 protected:
  using Connection = testing_support::RawConnection;

  ~WebTest() override { Stop(); }

  void Start(const WebLimits& limits = {}, std::vector<WebRoute> routes = {}) {
    std::vector<IoThread*> more_trading;
    std::vector<IoThread*> more_streams;
    for (std::size_t i = 1; i < testing_support::TestLoops(); ++i) {
      more_trading.push_back(more_loops_.emplace_back(std::make_unique<IoThread>()).get());
      more_streams.push_back(more_loops_.emplace_back(std::make_unique<IoThread>()).get());
    }
    auto started = WebServer::Start(
        {.port = 0,
         .limits = limits,
         .tls = tls_,
         .trusted_proxies = proxies_,
         .allowed_origins = origins_},
        {.clock = clock_,
         .trading = trading_,
         .stream = stream_,
         .metrics = metrics_,
         .trouble = [this]() -> std::optional<std::string> {
           return healthy_ ? std::nullopt : std::optional<std::string>("storage failed: disk full");
         },
         .why_not_leading = [this]() -> std::optional<std::string> {
           return leads_ ? std::nullopt : std::optional<std::string>("follower of 2");
         },
         .refuse = refuse_,
         .more_trading = std::move(more_trading),
         .more_streams = std::move(more_streams)},
        std::move(routes));
    ASSERT_TRUE(started.has_value()) << started.error().message();
    server_ = std::move(*started);
    server_->SetServing(true);
    trading_.Start();
    stream_.Start();
    for (const auto& loop : more_loops_) {
      loop->Start();
    }
  }
  void Stop() {
    trading_.Stop();
    stream_.Stop();
    for (const auto& loop : more_loops_) {
      loop->Stop();
    }
    server_.reset();
  }

  [[nodiscard]] std::uint16_t port() const { return server_->port(); }
  [[nodiscard]] const WebCounters& counters() const { return server_->counters(); }

  // Sends `request` on a new connection and reads until it is closed.
  [[nodiscard]] std::string Exchange(std::string_view request) const {
    Connection connection(port());
    connection.Send(request);
    return connection.ReadToEnd();
  }

  SystemClock clock_;
  IoThread trading_;
  IoThread stream_;
  std::vector<std::unique_ptr<IoThread>> more_loops_;  // see test_loops.h
  Metrics metrics_;
  CertificateFiles tls_;    // empty: plaintext
  TrustedProxies proxies_;  // none are trusted
  AllowedOrigins origins_;  // all are allowed
  // If null, no request is rejected.
  std::function<std::optional<HttpReply>(const HttpRequest&)> refuse_;
  std::atomic<bool> healthy_{true};
  std::atomic<bool> leads_{true};
  std::unique_ptr<WebServer> server_;
};

// Calls a function for each request.
class FunctionHandler final : public HttpHandler {
 public:
  using Function = std::function<void(const HttpRequest&, std::shared_ptr<HttpResponder>)>;
  explicit FunctionHandler(Function handler) : handler_(std::move(handler)) {}
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override {
    handler_(request, std::move(responder));
  }

 private:
  Function handler_;
};

// Echoes each text message. "close" closes the WebSocket with 4001, "twice" is echoed twice, and
// "who" returns the peer's address. An echo of "soon…" may wait for a millisecond, and one of
// "held…" for an hour. The query string "slow" delays Open.
class EchoHandler final : public WebSocketHandler {
 public:
  std::unique_ptr<WebSocketSession> Open(const HttpRequest& request,
                                         WebSocketChannel& channel) override;
  [[nodiscard]] int open() const { return open_.load(); }

 private:
  friend class EchoSession;
  std::atomic<int> open_{0};
};

}  // namespace lockstep
