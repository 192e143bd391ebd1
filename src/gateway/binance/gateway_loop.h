// One trading loop of the gateway: everything that serves its connections, from the handlers to the
// rings. The loops share only GatewayShared.
//
// Lifetime: the same as BinanceGateway.
// Threads: the loop's thread, unless a method says otherwise.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "gateway/api/authorization.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/symbol_router.h"
#include "gateway/binance/api_core.h"
#include "gateway/binance/binance_gateway.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/endpoint_handlers.h"
#include "gateway/binance/listen_keys/listen_key_streams.h"
#include "gateway/binance/owner_loops.h"
#include "gateway/binance/rest_handler.h"
#include "gateway/binance/websocket_api.h"
#include "gateway/cluster_counters.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"
#include "gateway/rate_limit/address_guard.h"
#include "gateway/rate_limit/address_limits.h"

namespace lockstep {

struct GatewayShared {
  std::shared_ptr<AddressLimits> addresses;
  GatewayCounters counters = {};
  ClusterCounters cluster_counters = {};
  OwnerLoops owner_loops = {};
};

class GatewayLoop final : public EventObserver {
 public:
  // The loop's session ids. Fixed sessions exist from the start; user data streams come and go.
  struct SessionIds {
    std::uint64_t first_fixed;
    std::uint64_t first_stream;
    std::uint64_t stream_step;
  };

  // Runs on `loop`, and ignores the loops in `around`.
  GatewayLoop(const BinanceGatewayConfig& config, const BinanceGateway::Dependencies& around,
              const BinanceGateway::Loop& loop, const SessionIds& sessions, GatewayShared& shared);
  GatewayLoop(const GatewayLoop&) = delete;
  GatewayLoop& operator=(const GatewayLoop&) = delete;

  void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) override;

  // Threads: any.
  void SetRefusal(TradingRefusal refusal);
  // Stops accepting commands. The future is ready when all commands in flight have a response.
  // Threads: any.
  [[nodiscard]] std::future<void> BeginDrain();

  [[nodiscard]] SharedLoop shared();
  [[nodiscard]] const OrderLatencies& latencies() const { return egress_.latencies(); }
  [[nodiscard]] AddressGuard& guard() { return guard_; }
  [[nodiscard]] HttpHandler& rest() { return rest_; }
  [[nodiscard]] WebSocketHandler& websocket_api() { return websocket_; }
  [[nodiscard]] WebSocketHandler& listeners() { return listeners_; }

 private:
  void PumpEvents();
  void StayAwake();
  [[nodiscard]] bool MayDoze() const;
  void Doze();
  void ApplyIfChanged(std::uint16_t template_id, std::span<const std::byte> definition);
  void OnLeadership();
  void OnTick();

  GatewayState state_;
  // The fields of the latest definitions, by template and symbol.
  std::map<std::pair<std::uint16_t, std::uint32_t>, std::vector<std::byte>> definitions_;
  PartitionView* const partition_;  // null: there are no other clusters
  EventRing::Reader& reader_;
  IoThread& trading_;
  const SessionIds sessions_;
  IngressAdapter ingress_;
  EgressPublisher egress_;
  HistoryAccess history_;
  CommandsInFlight in_flight_;
  LeaderRouter leader_router_;
  SymbolRouter symbol_router_;
  OrderSubmitter submitter_;
  EngineQueries queries_;
  UserStreams streams_;
  const std::shared_ptr<ListenKeys> listen_keys_;
  Authorization authorization_;
  AddressGuard guard_;
  EndpointHandlers handlers_;
  ApiCore core_;
  RestHandler rest_;
  WebSocketApi websocket_;
  ListenKeyStreams listeners_;
  std::int64_t awake_until_ns_ = 0;  // monotonic
  bool is_first_ = false;            // of the node's trading loops
  std::atomic<bool> is_review_posted_{false};
  bool has_doze_timer_ = false;
  bool read_while_dozing_ = false;
  std::shared_ptr<std::promise<void>> drained_;  // set while draining
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
};

}  // namespace lockstep
