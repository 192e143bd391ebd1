// An HTTP port on 127.0.0.1 with its own event loops. The test provides the routes.
//
// Lifetime: call Stop before the handlers are destroyed.
// Threads: the handlers run on the loops; the test's thread calls the methods.
#pragma once

#include <gtest/gtest.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"

namespace lockstep::testing_support {

class TestPort {
 public:
  TestPort() = default;
  ~TestPort() { Stop(); }
  TestPort(const TestPort&) = delete;
  TestPort& operator=(const TestPort&) = delete;

  // Handlers may use the loops before Start.
  [[nodiscard]] IoThread& trading() { return trading_; }
  [[nodiscard]] IoThread& stream() { return stream_; }

  void Start(std::vector<WebRoute> routes, const WebServerOptions& options = {.port = 0}) {
    auto server = WebServer::Start(options,
                                   {.clock = clock_,
                                    .trading = trading_,
                                    .stream = stream_,
                                    .metrics = metrics_,
                                    .trouble = [] { return std::optional<std::string>(); }},
                                   std::move(routes));
    ASSERT_TRUE(server.has_value()) << server.error().message();
    server_ = std::move(*server);
    server_->SetServing(true);
    trading_.Start();
    stream_.Start();
  }
  // Stops the loops and closes all connections.
  void Stop() {
    trading_.Stop();
    stream_.Stop();
    server_.reset();
  }

  [[nodiscard]] WebServer& server() { return *server_; }
  [[nodiscard]] std::uint16_t port() const { return server_->port(); }

 private:
  const SystemClock clock_;
  const Metrics metrics_;
  IoThread trading_;
  IoThread stream_;
  std::unique_ptr<WebServer> server_;
};

}  // namespace lockstep::testing_support
