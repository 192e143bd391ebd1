// The Binance-compatible spot and futures APIs: REST and the WebSocket API over the rings,
// independent of any transport. docs/trade/api.md describes them for clients.
//
// Shape: there are one or more trading loops, each with its own connections and its own reader of
// the event ring. A response is sent when its command's events arrive, and only committed commands
// have events. The transport calls rest() and websocket_api() on the connection's loop (routes
// /api/, /sapi/, /fapi/, /dapi/, /ws-api and /ws-fapi).
//
// Lifetime: create it before the loops start. Destroy it after they have stopped and after every
// WebSocketSession that it has opened.
//
// Threads: SetRefusal, Drain and counters() from any thread.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "auth/key_store.h"
#include "auth/listen_keys.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "client/routing/partition_view.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/shared_loop.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/commands_in_flight.h"
#include "gateway/gateway_counters.h"
#include "gateway/order_latencies.h"
#include "gateway/rate_limit/rate_limits.h"
#include "history/api/history.h"
#include "market_data/stream_feed.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

struct BinanceGatewayConfig {
  NodeId node = NodeId(1);
  RateLimitSettings rate_limits;
  OrderSubmitterLimits orders;
  LeaderRouterLimits leader_routing;
  bool rejects_unfilled_fok = false;  // see GatewayState
  std::string data_directory = {};    // where a proof of liabilities is published
};

class BinanceGateway {
 public:
  struct Loop {
    EventRing::Reader& reader;  // only this loop reads it
    IoThread& trading;
  };
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    IngressRing& commands;
    IngressRing& queries;
    EventRing::Reader& reader;  // only this gateway reads it; see shared()
    StreamFeed& feed;
    History& history;
    IoThread& trading;
    ClusterMembership* cluster = nullptr;  // null on a standalone node, which always leads
    // Returns the log position that the engine has applied, on any thread; see GatewayState.
    std::function<std::int64_t()> engine_position = nullptr;
    // Null if this node has all symbols. Otherwise it must outlive the gateway.
    PartitionView* partition = nullptr;
    // The loops besides the first, which uses `reader` and `trading`.
    std::vector<Loop> more_loops = {};
    std::shared_ptr<ListenKeys> listen_keys = std::make_shared<ListenKeys>();
    CustomerShares* shares = nullptr;  // null: customers have no limits
    // Whether an operator has signed the request. If so, its address's rate limits do not apply.
    std::function<bool(const HttpRequest&)> is_operator = nullptr;
    // TimelineKeeper::IsWitnessed. Null: no deposit address waits for a connector.
    std::function<bool(std::int64_t position, std::int64_t wall_ns)> is_witnessed = nullptr;
  };

  BinanceGateway(const BinanceGatewayConfig& config, const Dependencies& surroundings);
  ~BinanceGateway();
  BinanceGateway(const BinanceGateway&) = delete;
  BinanceGateway& operator=(const BinanceGateway&) = delete;

  // The parts of the first loop that the admin gateway borrows.
  [[nodiscard]] SharedLoop shared();

  // Call on the request's loop before routing any request on this port. Returns the error response
  // if the address is over its rate limit or banned.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request);
  [[nodiscard]] HttpHandler& rest();
  [[nodiscard]] WebSocketHandler& websocket_api();
  // The futures user data streams.
  [[nodiscard]] WebSocketHandler& listeners();

  // Rejects new commands with 503, until it is called with kNone. Queries and market data continue.
  // With kStorageFailed, commands in flight are reported as unknown unless their result arrives
  // within CommandsInFlight::kHoldNs.
  void SetRefusal(TradingRefusal refusal);

  // Stops accepting commands and waits for the responses to those in flight. The loops, the
  // sequencer and the engine must still be running. Returns false on timeout.
  bool Drain(std::int64_t timeout_ns);

  [[nodiscard]] const GatewayCounters& counters() const;
  // Counts all HTTP traffic, including admin requests.
  [[nodiscard]] const ClusterCounters& cluster_counters() const;
  // One for each loop.
  [[nodiscard]] std::vector<const OrderLatencies*> latencies() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
