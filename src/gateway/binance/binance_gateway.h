// The gateway in Binance's spot dialect: REST and the WebSocket API over the rings, independent of
// any transport. docs/api.md describes it for clients.
//
// Shape: there are one or more trading loops, each with its own connections and its own reader of
// the event ring. A reply leaves when the events of its command come, and only committed commands
// have events. The transport calls rest() and websocket_api() on the loop of the connection (routes
// /api/, /sapi/, /fapi/, /dapi/, /ws-api and /ws-fapi).
//
// Lifetime: made before the loops start. Destroyed after they have stopped and after every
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
#include <vector>

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "gateway/api/leader_router.h"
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
#include "routing/partition_view.h"

namespace lockstep {

class EgressPublisher;
class IngressAdapter;
class ReferenceData;

struct BinanceGatewayConfig {
  NodeId node = NodeId(1);
  RateLimitSettings rate_limits;
  OrderSubmitterLimits orders;
  LeaderRouterLimits gate;
};

// Why no commands are accepted.
enum class TradingRefusal : std::uint8_t { kNone, kStorageFailed, kShuttingDown };

// The error that commands get. Nothing: they are accepted.
[[nodiscard]] constexpr std::optional<ErrorKind> ErrorOf(TradingRefusal refusal) {
  switch (refusal) {
    case TradingRefusal::kNone:
      break;
    case TradingRefusal::kStorageFailed:
      return ErrorKind::kBusy;
    case TradingRefusal::kShuttingDown:
      return ErrorKind::kShuttingDown;
  }
  return std::nullopt;
}

class BinanceGateway {
 public:
  struct Loop {
    EventRing::Reader& reader;  // only this loop reads it
    IoThread& trading;
  };
  struct Surroundings {
    const Clock& clock;
    const KeyStore& keys;
    IngressRing& commands;
    IngressRing& queries;
    EventRing::Reader& reader;  // only this gateway reads it; see shared()
    StreamFeed& feed;
    History& history;
    IoThread& trading;
    ClusterMembership* cluster = nullptr;  // null: the node is alone, and always leads
    // The position that the engine has applied, from any thread; see GatewayState.
    std::function<std::int64_t()> engine_position = nullptr;
    // Null: all symbols belong to this node. Otherwise it outlives the gateway.
    PartitionView* partition = nullptr;
    // Besides the first, which has `reader` and `trading`.
    std::vector<Loop> more_loops = {};
  };

  BinanceGateway(const BinanceGatewayConfig& config, const Surroundings& surroundings);
  ~BinanceGateway();
  BinanceGateway(const BinanceGateway&) = delete;
  BinanceGateway& operator=(const BinanceGateway&) = delete;

  // What another gateway on the first loop uses too, since an event ring has few readers: the ways
  // to and from the rings, the definitions that the ring has told, and session ids from
  // `first_session` on.
  struct Shared {
    IngressAdapter& ingress;
    EgressPublisher& egress;
    const ReferenceData& reference;
    CommandsInFlight& in_flight;
    LeaderRouter& gate;
    std::uint64_t first_session;
  };
  [[nodiscard]] Shared shared();

  // To be asked before any request on this gateway's port is handled. Returns the answer to a
  // request whose address has sent too many, or is banned. On the loop of the request.
  [[nodiscard]] std::optional<HttpReply> Refuse(const HttpRequest& request);
  [[nodiscard]] HttpHandler& rest();
  [[nodiscard]] WebSocketHandler& websocket_api();
  // The user data streams of perpetual contracts.
  [[nodiscard]] WebSocketHandler& listeners();

  // From now on commands are answered with 503; kNone: they are accepted again. Queries and market
  // data continue. With kStorageFailed, commands in flight are answered as unknown unless their
  // result comes within CommandsInFlight::kHoldNs.
  void SetRefusal(TradingRefusal refusal);

  // Accepts no new commands and waits until those in flight are answered. The loop, the sequencer
  // and the engine must still run. False: `timeout_ns` passed first.
  bool Drain(std::int64_t timeout_ns);

  [[nodiscard]] const GatewayCounters& counters() const;
  // Counts everything that comes over HTTP, including operators' requests.
  [[nodiscard]] const ClusterCounters& cluster_counters() const;
  // One for each loop.
  [[nodiscard]] std::vector<const OrderLatencies*> latencies() const;

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
