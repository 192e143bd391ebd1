// One loop of the gateway: everything that serves its connections, from the endpoints to the ways
// to the engine. The loops of a gateway share what GatewayShared has, and nothing else.
//
// Lifetime: as BinanceGateway.
// Threads: the loop's, unless a method says otherwise.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <span>

#include "gateway/api/authorization.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/symbol_router.h"
#include "gateway/binance/api_core.h"
#include "gateway/binance/binance_gateway.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/common/market_endpoints.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/binance/common/user_streams.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/futures/listen_key_streams.h"
#include "gateway/binance/owner_loops.h"
#include "gateway/binance/rest_handler.h"
#include "gateway/binance/spot/account_endpoints.h"
#include "gateway/binance/spot/list_endpoints.h"
#include "gateway/binance/spot/trade_endpoints.h"
#include "gateway/binance/spot/transfer_endpoints.h"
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
  OwnerLoops homes = {};
};

class GatewayLoop final : public EventObserver {
 public:
  // The ids of its sessions: some that exist from the start, and those of user data streams, which
  // come and go.
  struct SessionIds {
    std::uint64_t first_lasting;
    std::uint64_t first_stream;
    std::uint64_t stream_step;
  };

  // Uses `loop` in place of the first loop in `around`.
  GatewayLoop(const BinanceGatewayConfig& config, const BinanceGateway::Surroundings& around,
              const BinanceGateway::Loop& loop, const SessionIds& sessions, GatewayShared& shared);
  GatewayLoop(const GatewayLoop&) = delete;
  GatewayLoop& operator=(const GatewayLoop&) = delete;

  void OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) override;

  // Threads: any.
  void SetRefusal(TradingRefusal refusal);
  // Accepts no new commands. The future is ready when those in flight are answered.
  // Threads: any.
  [[nodiscard]] std::future<void> BeginDrain();

  [[nodiscard]] BinanceGateway::Shared ForOthers();
  [[nodiscard]] const OrderLatencies& latencies() const { return egress_.latencies(); }
  [[nodiscard]] AddressGuard& guard() { return guard_; }
  [[nodiscard]] HttpHandler& rest() { return rest_; }
  [[nodiscard]] WebSocketHandler& websocket_api() { return websocket_; }
  [[nodiscard]] WebSocketHandler& listeners() { return listeners_; }

 private:
  void OnLeadership();
  void OnTick();

  GatewayState state_;
  PartitionView* const partition_;  // null: there are no other clusters
  EventRing::Reader& reader_;
  IoThread& trading_;
  const SessionIds sessions_;
  IngressAdapter ingress_;
  EgressPublisher egress_;
  HistoryAccess history_;
  CommandsInFlight in_flight_;
  LeaderRouter gate_;
  SymbolRouter symbol_router_;
  OrderSubmitter desk_;
  EngineQueries queries_;
  UserStreams streams_;
  Authorization authorization_;
  AddressGuard guard_;
  TradeEndpoints trade_;
  BatchEndpoints batch_;
  AccountEndpoints account_;
  FuturesEndpoints futures_;
  ListEndpoints lists_;
  TransferEndpoints transfer_;
  MarketEndpoints market_;
  ApiCore core_;
  RestHandler rest_;
  WebSocketApi websocket_;
  ListenKeyStreams listeners_;
  std::shared_ptr<std::promise<void>> drained_;  // set while draining
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
};

}  // namespace lockstep
