// WebServer's implementation: the listener, and the state that its connections share.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "net/accepted_socket.h"
#include "net/listener.h"
#include "net/reserved_connections.h"
#include "net/web/http_connection.h"
#include "net/web/web_loop.h"
#include "net/web/web_server.h"

namespace lockstep {

class WebServer::Impl final : public HttpServices {
 public:
  Impl(const WebServerOptions& options, const WebServices& services, std::vector<WebRoute> routes);
  ~Impl() override;

  Status Listen();
  void Run();
  void SetServing(bool serving) { serving_.store(serving, std::memory_order_relaxed); }
  void SetEnding();
  void CloseWebSockets();
  void StopAccepting();
  [[nodiscard]] std::uint16_t port() const { return listener_->port(); }
  [[nodiscard]] const WebCounters& counters() const { return counters_; }

  [[nodiscard]] const RouteTable& routes() const override { return routes_; }
  [[nodiscard]] bool is_serving() const override {
    return serving_.load(std::memory_order_relaxed);
  }
  [[nodiscard]] bool is_ending() const override { return ending_.load(std::memory_order_relaxed); }
  [[nodiscard]] std::optional<std::string> Trouble() const override { return services_.trouble(); }
  [[nodiscard]] std::string HealthNotice() const override {
    return services_.notice ? services_.notice() : std::string();
  }
  [[nodiscard]] std::optional<std::string> WhyNotLeading() const override;
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request) const override {
    return services_.refuse ? services_.refuse(request) : std::nullopt;
  }
  [[nodiscard]] std::string MetricsText() const override { return services_.metrics.Serialize(); }
  [[nodiscard]] const TrustedProxies& proxies() const override { return options_.trusted_proxies; }
  [[nodiscard]] bool MayReadMetrics(const HttpRequest& request) const override {
    return options_.internal_addresses.Admits(request) ||
           (services_.is_operator && services_.is_operator(request));
  }
  [[nodiscard]] const AllowedOrigins& origins() const override { return options_.allowed_origins; }
  [[nodiscard]] WebLoop& first_loop() override { return *trading_.front(); }
  [[nodiscard]] WebLoop& NextStreamLoop() override {
    return *streams_[next_stream_.fetch_add(1, std::memory_order_relaxed) % streams_.size()];
  }

 private:
  using Loops = std::vector<std::unique_ptr<WebLoop>>;

  [[nodiscard]] Loops MakeLoops(IoThread& first, const std::vector<IoThread*>& more);
  void PostToEachLoop(void (WebLoop::*work)());
  void OnAccepted(AcceptedSocket accepted);
  void Serve(AcceptedSocket accepted, WebLoop& loop);

  const WebServerOptions options_;
  const WebServices services_;
  const RouteTable routes_;
  WebCounters counters_;
  std::atomic<bool> serving_{false};
  std::atomic<bool> ending_{false};
  const Loops trading_;
  const Loops streams_;
  std::size_t next_trading_ = 0;  // round-robin index for the next connection
  std::atomic<std::size_t> next_stream_{0};
  ReservedConnections reserved_;        // all on the first trading loop
  std::unique_ptr<Listener> listener_;  // set by Listen
};

}  // namespace lockstep
