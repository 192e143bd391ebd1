#include "gateway/binance/binance_gateway.h"

#include <chrono>
#include <future>
#include <utility>

#include "gateway/binance/gateway_loop.h"
#include "net/handlers_by_loop.h"

namespace lockstep {
namespace {

// The binary gateway also numbers its sessions from the clock, but with this bit clear. So the two
// gateways' session ids never collide.
constexpr std::uint64_t kSessionBit = std::uint64_t{1} << 63U;
constexpr std::uint64_t kFixedSessions = 16;  // per loop

}  // namespace

class BinanceGateway::Impl {
 public:
  Impl(BinanceGatewayConfig config, const Dependencies& around)
      : shared_{.addresses =
                    std::make_shared<AddressLimits>(config.rate_limits.refusals_before_ban)} {
    const std::uint64_t first_session =
        kSessionBit | static_cast<std::uint64_t>(around.clock.WallNs());
    std::vector<Loop> loops = {{.reader = around.reader, .trading = around.trading}};
    for (const Loop& loop : around.more_loops) {
      loops.push_back(loop);
    }
    // The loops split the configured response cache between them.
    config.orders.response_bytes /= loops.size();
    std::vector<HttpHandler*> rest;
    std::vector<WebSocketHandler*> websocket_api;
    std::vector<WebSocketHandler*> listeners;
    for (const Loop& loop : loops) {
      const std::uint64_t number = loops_.size();
      loops_.push_back(std::make_unique<GatewayLoop>(
          config, around, loop,
          GatewayLoop::SessionIds{
              .first_fixed = first_session + number * kFixedSessions,
              .first_stream = first_session + loops.size() * kFixedSessions + number,
              .stream_step = loops.size()},
          shared_));
      rest.push_back(&loops_.back()->rest());
      websocket_api.push_back(&loops_.back()->websocket_api());
      listeners.push_back(&loops_.back()->listeners());
    }
    rest_ = std::make_unique<HttpHandlersByLoop>(std::move(rest));
    websocket_api_ = std::make_unique<WebSocketHandlersByLoop>(std::move(websocket_api));
    listeners_ = std::make_unique<WebSocketHandlersByLoop>(std::move(listeners));
  }

  bool Drain(std::int64_t timeout_ns) {
    std::vector<std::future<void>> drained;
    drained.reserve(loops_.size());
    for (const auto& loop : loops_) {
      drained.push_back(loop->BeginDrain());
    }
    const auto until = std::chrono::steady_clock::now() + std::chrono::nanoseconds(timeout_ns);
    bool all = true;
    for (const std::future<void>& one : drained) {
      all = one.wait_until(until) == std::future_status::ready && all;
    }
    return all;
  }

 private:
  friend class BinanceGateway;

  GatewayShared shared_;
  std::vector<std::unique_ptr<GatewayLoop>> loops_;
  std::unique_ptr<HttpHandlersByLoop> rest_;
  std::unique_ptr<WebSocketHandlersByLoop> websocket_api_;
  std::unique_ptr<WebSocketHandlersByLoop> listeners_;
};

BinanceGateway::BinanceGateway(const BinanceGatewayConfig& config, const Dependencies& surroundings)
    : impl_(std::make_unique<Impl>(config, surroundings)) {}

BinanceGateway::~BinanceGateway() = default;

SharedLoop BinanceGateway::shared() { return impl_->loops_.front()->shared(); }
std::optional<HttpReply> BinanceGateway::Refuse(const HttpRequest& request) {
  return impl_->loops_[request.loop()]->guard().Refuse(request);
}
HttpHandler& BinanceGateway::rest() { return *impl_->rest_; }
WebSocketHandler& BinanceGateway::websocket_api() { return *impl_->websocket_api_; }
WebSocketHandler& BinanceGateway::listeners() { return *impl_->listeners_; }
void BinanceGateway::SetRefusal(TradingRefusal refusal) {
  for (const auto& loop : impl_->loops_) {
    loop->SetRefusal(refusal);
  }
}
bool BinanceGateway::Drain(std::int64_t timeout_ns) { return impl_->Drain(timeout_ns); }
const GatewayCounters& BinanceGateway::counters() const { return impl_->shared_.counters; }
const ClusterCounters& BinanceGateway::cluster_counters() const {
  return impl_->shared_.cluster_counters;
}
std::vector<const OrderLatencies*> BinanceGateway::latencies() const {
  std::vector<const OrderLatencies*> all;
  for (const auto& loop : impl_->loops_) {
    all.push_back(&loop->latencies());
  }
  return all;
}

}  // namespace lockstep
