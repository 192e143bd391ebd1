// A whole exchange in one process, with all its threads and rings. Its NodeRole makes it a
// standalone exchange, a cluster member or a standby.
//
//  gateway I/O thread ── commands ─► IngressRing ─► sequencer thread ─ journal ─► engine thread
//         ▲     └─────── queries ──► IngressRing ───────────────────────────────►──┘     │
//         └───────────────────────────── EventRing ◄─────────────────────────────────────┘
//                                            └─► router's thread, and history's two threads
//
// While a standalone exchange's sequencer and engine threads are idle, the binary gateway's thread
// does their work itself (FastPath).
// Other threads: the trading loops (HTTP), the stream loops (market data WebSockets), the FIX
// loops, the audit log's writer, and the main thread, which monitors storage.
// Threads: any thread may call Health; the main thread calls Start and all other methods.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "admin/admin_gateway.h"
#include "admin/revocation_handler.h"
#include "auth/audit/audit_log.h"
#include "base/clock.h"
#include "base/leadership.h"
#include "base/os/posix_file.h"
#include "base/os/smooth_clock.h"
#include "base/status.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "engine/matching_engine.h"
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
#include "node/config/exchange_config.h"
#include "node/config/member_secret.h"
#include "node/dev/dev_setup.h"
#include "node/dev/visitor_routes.h"
#include "node/events/event_handler.h"
#include "node/node_partition.h"
#include "node/recovery/node_timeline.h"
#include "node/roles/node_role.h"
#include "node/services/exchange_pools.h"
#include "node/services/internal_access.h"
#include "node/services/node_fix.h"
#include "node/services/node_keys.h"
#include "node/services/node_records.h"
#include "node/services/node_udp_feed.h"
#include "node/services/web_page.h"
#include "sequencer/aeron/ingress_gate.h"
#include "sequencer/batcher.h"
#include "sequencer/engine_thread.h"
#include "sequencer/fast_path.h"
#include "sequencer/log_clock.h"
#include "sequencer/members/node_status.h"
#include "sequencer/sequencer_thread.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class ExchangeProcess {
 public:
  // Starts and recovers all components in order, and stops them again on an error: kInvalidArgument
  // (settings), kUnavailable (the role refuses the data), kIoError, kCorruption (the log), or
  // kAlreadyExists (another process uses the directory).
  [[nodiscard]] static Result<std::unique_ptr<ExchangeProcess>> Start(
      std::unique_ptr<NodeRole> role);
  ~ExchangeProcess();
  ExchangeProcess(const ExchangeProcess&) = delete;
  ExchangeProcess& operator=(const ExchangeProcess&) = delete;

  // The line to print once the exchange is serving. It starts with "ready".
  [[nodiscard]] std::string ReadyLine() const;

  // Runs periodic checks and passes the storage state to the gateways. Call a few times a second.
  void Watch();

  [[nodiscard]] const NodeRole& role() const { return *role_; }

  // Completes the requests in flight, makes them durable and stops the threads. Idempotent. Returns
  // false if a request in flight got no response.
  bool Stop();

 private:
  // A query of this size asks for all accounts. Every real query is longer.
  static constexpr std::size_t kAccountsQueryBytes = 16;

  ExchangeProcess(FileDescriptor directory_lock, std::unique_ptr<NodeRole> role,
                  std::unique_ptr<NodeKeys> keys, std::unique_ptr<AuditLog> audit,
                  const SbeServerConfig& sbe_config);
  [[nodiscard]] SbeServerConfig WithFastPath(SbeServerConfig sbe_config);
  [[nodiscard]] Status MakeDevKeys(const AccountNumbers& absent);
  // The addresses of this process for clients of other clusters.
  [[nodiscard]] PartitionCluster OwnCluster() const;
  void HandleQuery(std::span<const std::byte> query);
  void PrefaultMemory();
  void OpenAccounts();
  void WatchStorage();
  [[nodiscard]] std::optional<std::string> Health() const;
  [[nodiscard]] IoThread& first_trading_loop() { return *trading_loops_.front(); }

  // ---- exchange_start.cc ----
  [[nodiscard]] static Result<std::unique_ptr<ExchangeProcess>> OpenStores(
      std::unique_ptr<NodeRole> role, const SbeServerConfig& sbe_config);
  [[nodiscard]] Status OpenHistory();
  [[nodiscard]] Status StartReaders(const WebServerOptions& web_options);
  void AddProcessMetrics();
  void AttachRole();
  [[nodiscard]] Status Recover();
  [[nodiscard]] Status CatchUp();
  void AwaitMarket();
  [[nodiscard]] Status OpenPorts();

  // ---- exchange_gateways.cc ----
  [[nodiscard]] Status StartGateways(const WebServerOptions& web_options);
  void MakeBinanceGateway();
  void MakeAdminGateway();
  void StartFixGateway();
  void MakeStreamSessions();
  void AddGatewayMetrics();
  [[nodiscard]] Status AddWebRoutes(std::vector<WebRoute>& routes);
  [[nodiscard]] Status StartWebServer(const WebServerOptions& web_options,
                                      std::vector<WebRoute> routes);
  [[nodiscard]] std::optional<std::string> WhyNotLeading() const;
  void AnnounceDeparture();
  [[nodiscard]] bool DrainGateways();

  const FileDescriptor directory_lock_;  // first, so that it outlasts every store
  const ExchangeConfig config_;
  const RoleOptions options_;
  const SmoothClock clock_;
  std::atomic<NodePhase> phase_{NodePhase::kStarting};
  bool storage_refused_ = false;
  std::uint64_t engine_memory_steps_ = 0;  // pre-faulted so far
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
  const ExchangePools::Submit submit_ = [this](std::span<const std::byte> command) {
    return commands_.TryWrite(command);
  };
  IngressRing queries_;
  MatchingEngine engine_;
  StateMachineDriver driver_;
  ExchangePools pools_;
  NodeTimeline timeline_{config_, leadership_, driver_, clock_.WallNs(), submit_};
  LogClock log_clock_{clock_, driver_};
  LogTimeWatch log_time_watch_{log_clock_, clock_, config_.data_directory};
  // Declared before the log, which checks with history before it removes old entries.
  std::unique_ptr<HistoryRecorder> history_;
  IngressGate ingress_gate_;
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
  std::unique_ptr<EventHandler> event_stream_;
  NodeRecords records_;
  std::unique_ptr<VisitorRoutes> visitor_routes_;
  const std::unique_ptr<NodeRole> role_;  // uses the members above
  const std::unique_ptr<PageHandler> page_;
  SbeWebSocketTransport sbe_websocket_;
  std::vector<std::unique_ptr<StreamSessions>> stream_sessions_;  // one for each stream loop
  std::unique_ptr<WebSocketHandlersByLoop> stream_handler_;
  InternalAccess access_{config_.internal_addresses, keys_->store(), log_clock_,
                         AcceptedStatusTokens(config_)};
  std::unique_ptr<WebServer> web_;
  PeerPort peer_port_;
};

}  // namespace lockstep
