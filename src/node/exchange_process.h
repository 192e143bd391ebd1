// A whole exchange in one process, with all its threads and rings. With the journal it runs
// standalone; with Aeron instead it is a cluster node; with a copy of a cluster's log it is a
// standby. Everything else is the same.
//
//  gateway I/O thread ── commands ─► IngressRing ─► sequencer thread ─ journal ─► engine thread
//         ▲     └─────── queries ──► IngressRing ───────────────────────────────►──┘     │
//         └───────────────────────────── EventRing ◄─────────────────────────────────────┘
//                                            └─► router's thread, and history's two threads
//
// While both are idle, the binary gateway's thread does the work of a standalone exchange's
// sequencer and engine threads itself (FastPath).
// Other threads: the trading loops (HTTP), the stream loops (market data WebSockets), the FIX loops, the audit
// log's writer, and the main thread, which monitors storage.
// Threads: only the main thread, which calls Start, may call the methods; any thread may call
// Health.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "audit/audit_log.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/smooth_clock.h"
#include "base/status.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "engine/matching_engine.h"
#include "gateway/admin/admin_gateway.h"
#include "gateway/admin/cluster_handler.h"
#include "gateway/admin/revocation_handler.h"
#include "gateway/api/request_traces.h"
#include "gateway/binance/binance_gateway.h"
#include "gateway/cluster_membership.h"
#include "gateway/sbe/sbe_server.h"
#include "gateway/sbe/websocket_transport.h"
#include "gateway/shares/customer_share.h"
#include "gateway/streams/stream_sessions.h"
#include "history/history_recorder.h"
#include "market_data/events_router.h"
#include "market_data/streams/stream_publisher.h"
#include "net/handlers_by_loop.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "node/cluster/log_time_watch.h"
#include "node/cluster/peer_port.h"
#include "node/cluster/standalone_status.h"
#include "node/config/exchange_config.h"
#include "node/config/member_secret.h"
#include "node/dev/dev_setup.h"
#include "node/dev/visitor_routes.h"
#include "node/member/cluster_node.h"
#include "node/node_partition.h"
#include "node/services/exchange_pools.h"
#include "node/services/internal_access.h"
#include "node/services/node_fix.h"
#include "node/services/node_keys.h"
#include "node/services/node_udp_feed.h"
#include "node/services/web_page.h"
#include "sequencer/aeron/aeron_sequencer.h"
#include "sequencer/aeron/ingress_gate.h"
#include "sequencer/batcher.h"
#include "sequencer/engine_thread.h"
#include "sequencer/fast_path.h"
#include "sequencer/journal/journal_sequencer.h"
#include "sequencer/log_clock.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class FenceKeeper;
class StandbyNode;
class StandbySequencer;

class ExchangeProcess {
 public:
  // Starts and recovers all components in order, and stops them again on an error. Errors come from
  // the components: kInvalidArgument (settings), kIoError, kCorruption (the log), kAlreadyExists
  // (another process uses the directory).
  [[nodiscard]] static Result<std::unique_ptr<ExchangeProcess>> Start(const ExchangeConfig& config);
  // Stops everything; see Stop.
  ~ExchangeProcess();
  ExchangeProcess(const ExchangeProcess&) = delete;
  ExchangeProcess& operator=(const ExchangeProcess&) = delete;

  // The line to print once the exchange is serving. It starts with "ready".
  [[nodiscard]] std::string ReadyLine() const;

  // Runs periodic checks and passes the storage state to the gateways. Call a few times a second.
  void Watch();

  // Whether the owner must restart the process, because this leader has to step down.
  [[nodiscard]] bool WantsRestart() const {
    return cluster_ != nullptr && cluster_->wants_restart();
  }

  // Completes the requests in flight, makes them durable and stops the threads. Idempotent. Returns
  // false if a request in flight got no response.
  bool Stop();

 private:
  enum class Phase : std::uint8_t { kStarting, kServing, kStopping };

  explicit ExchangeProcess(const ExchangeConfig& config, std::unique_ptr<NodeKeys> keys,
                           std::unique_ptr<AuditLog> audit, const SbeServerConfig& sbe_config,
                           const JournalOptions& journal);
  [[nodiscard]] std::unique_ptr<Sequencer> MakeSequencer(const JournalOptions& journal);
  [[nodiscard]] SbeServerConfig WithFastPath(SbeServerConfig sbe_config);
  void PrefaultMemory();
  [[nodiscard]] bool IsInCluster() const { return !config_.members.empty(); }
  [[nodiscard]] static std::uint16_t NodeOf(const ExchangeConfig& config);
  [[nodiscard]] Status Recover();
  void SetUpMarketOnce();
  [[nodiscard]] Status MakeDevKeys(const AccountNumbers& absent);
  void HandOver();
  [[nodiscard]] Status OpenHistory();
  [[nodiscard]] Status Run(const WebServerOptions& web_options);
  [[nodiscard]] Status ApplyDevSetup();
  void AwaitMarket();
  void MakeBinanceGateway();
  void MakeStreamSessions();
  void StartFixGateway();
  [[nodiscard]] IoThread& first_trading_loop() { return *trading_loops_.front(); }
  void MakeAdminGateway();
  void MakeClusterNode();
  [[nodiscard]] Status StartFenceKeeper();
  // Maps the paths of the HTTP port to their handlers.
  [[nodiscard]] Result<std::vector<WebRoute>> WebRoutes();
  // The addresses of this process for clients of other clusters.
  [[nodiscard]] PartitionCluster OwnCluster() const;
  // A query of this size asks for all accounts. Every real query is longer.
  static constexpr std::size_t kAccountsQueryBytes = 16;
  void HandleQuery(std::span<const std::byte> query);
  [[nodiscard]] std::optional<std::string> Health() const;
  [[nodiscard]] std::optional<std::string> WhyNotLeading() const;

  const ExchangeConfig config_;
  const SmoothClock clock_;
  std::atomic<Phase> phase_{Phase::kStarting};
  bool storage_refused_ = false;
  std::uint64_t market_epoch_ = Leadership::kNoIngressEpoch;  // see SetUpMarketOnce
  std::uint64_t engine_memory_steps_ = 0;                     // pre-faulted so far
  bool stopped_ = false;
  // Identifies this run of the process.
  const std::uint64_t boot_id_ = static_cast<std::uint64_t>(clock_.WallNs());
  Leadership leadership_;
  std::unique_ptr<ClusterMembership> membership_;  // null when standalone
  NodePartition partition_;
  // Declared in the order in which events and commands pass through them, and destroyed in reverse.
  EventRing events_;
  const std::vector<EventRing::Reader*> sbe_readers_;  // one for each loop of the binary gateway
  EventRing::Reader& router_reader_;
  EventRing::Reader& history_reader_;
  const std::vector<EventRing::Reader*> trading_readers_;  // one for each trading loop
  IngressRing commands_;
  IngressRing queries_;
  MatchingEngine engine_;
  StateMachineDriver driver_;
  ExchangePools pools_;
  LogClock log_clock_{clock_, driver_};
  LogTimeWatch log_time_watch_{log_clock_, clock_, config_.data_directory};
  // Declared before the log, which checks with history before it removes old entries.
  std::unique_ptr<HistoryRecorder> history_;
  IngressGate ingress_gate_;
  std::unique_ptr<FenceKeeper> fence_;   // null when standalone
  JournalSequencer* journal_ = nullptr;  // exactly one of these three is set
  AeronSequencer* aeron_ = nullptr;
  StandbySequencer* standby_log_ = nullptr;
  std::unique_ptr<Sequencer> sequencer_;
  Batcher batcher_;
  std::unique_ptr<NodeKeys> keys_;
  CustomerShares shares_{config_.customers, keys_->store(), log_clock_, commands_, queries_};
  DevSetup dev_setup_{config_, keys_->dev_accounts(), queries_,
                      [this](const AccountNumbers& absent) { return MakeDevKeys(absent); }};
  std::unique_ptr<AuditLog> audit_;
  StreamPublisher streams_;
  NodeUdpFeed udp_feed_{config_, boot_id_, clock_};
  EventsRouter router_;
  SbeServer sbe_;
  NodeFix fix_{config_, events_};
  SequencerThread sequencer_thread_;
  EngineThread engine_thread_;
  FastPath fast_path_{sequencer_thread_, engine_thread_, events_, clock_};
  Metrics metrics_;
  // The first loop also serves the admin API.
  const std::vector<std::unique_ptr<IoThread>> trading_loops_;
  const std::vector<std::unique_ptr<IoThread>> stream_loops_;
  const std::shared_ptr<ListenKeys> listen_keys_ = std::make_shared<ListenKeys>();
  std::unique_ptr<HttpHandler> listen_key_sync_;
  std::unique_ptr<BinanceGateway> binance_;
  RequestTraces traces_{log_clock_};
  std::unique_ptr<HttpHandler> traced_rest_;
  std::unique_ptr<AdminGateway> admin_;
  std::unique_ptr<RevocationHandler> revocations_;
  std::unique_ptr<VisitorRoutes> visitor_routes_;
  std::unique_ptr<ClusterNode> cluster_;  // null unless this is a member
  std::unique_ptr<StandbyNode> standby_;  // null unless this is a standby
  std::unique_ptr<ClusterHandler> cluster_handler_;
  StandaloneStatus standalone_status_;
  const std::unique_ptr<PageHandler> page_;
  SbeWebSocketTransport sbe_websocket_;
  std::vector<std::unique_ptr<StreamSessions>> stream_sessions_;  // one for each stream loop
  std::unique_ptr<WebSocketHandlersByLoop> stream_handler_;
  InternalAccess access_{config_.internal_addresses, keys_->store(), log_clock_,
                         StatusToken(config_)};
  std::unique_ptr<WebServer> web_;
  PeerPort peer_port_;
};

}  // namespace lockstep
