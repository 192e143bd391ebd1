// The binary gateway: SBE messages over TCP, framed by the FIX Simple Open Framing Header.
// docs/trade/protocol.md describes what a client sees.
//
// Shape: each loop is a thread that serves its clients' sockets and reads the event ring. The first
// loop accepts connections and distributes them round-robin. A slow, silent or broken client costs
// at most what GatewayLimits allows, and never delays other clients. Responses come only from the
// event ring, so none leaves before its command is committed.
//
// Usage:
//
//   Start()   before the engine replays its log: the ring needs a reader, and the replayed private
//             events are stored for resends
//   Listen()  when the exchange is ready to serve
//   Drain()   on SIGTERM
//   Stop()    stops the threads, as the destructor does
//
// In a cluster, every node accepts every session. A node that cannot serve a command or query
// responds with a Redirect. When a node loses leadership, an in-flight command gets a Redirect if
// it provably never happened, and OUTCOME_UNKNOWN if the outcome is not known in time.
//
// Threads: any thread may call Connect, SetRefusal, AnnounceLeader and the counter accessors. One
// controlling thread calls all other methods.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "client/routing/partition_view.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/order_latencies.h"
#include "market_data/feed.h"
#include "market_data/packet_store.h"
#include "net/tls/server_certificate.h"

namespace lockstep {

class CustomerShares;

struct SbeServerConfig {
  std::string address = "127.0.0.1";  // IPv4 or IPv6, numeric
  std::uint16_t port = 0;             // 0: an ephemeral port, see port()
  // Engine events identify the node whose gateway received the command. This is that id.
  NodeId node = NodeId(1);
  GatewayLimits limits;
  CertificateFiles tls = {};  // empty: no TLS
  // One core for each loop, which then polls instead of sleeping; empty: no loop is pinned.
  std::vector<int> cores = {};
  // Commits and applies a loop's commands on that loop's thread, if it can: see
  // sequencer/fast_path.h. Unset: the loops always wake the sequencer.
  std::function<bool(const std::function<void()>& poll)> fast_path = nullptr;
  // The packets that clients may request; must outlive the server. Null: there is no UDP feed.
  const PacketStore* feed_packets = nullptr;
  CustomerShares* shares = nullptr;  // must outlive the server; null: customers have no limits
};

// Why the server rejects commands. The values match the schema's SessionError, so that this header
// needs no generated code.
enum class GatewayRefusal : std::uint16_t {
  kNone = 0,
  kBackPressured = 14,
  kStorageFailed = 15,
  kNotLeader = 16,
  kShuttingDown = 17,
};

class SbeServer final {
 public:
  // All arguments must outlive the server.
  //
  //   readers      one per loop; only the server reads from them
  //   market_data  null: Subscribe is rejected
  //   audit        null: admin commands are not audited. Otherwise the owner must stop the log
  //                before destroying the server, because the log calls back into the server.
  //   cluster      null: the node is standalone
  //   partition    null: this cluster owns all symbols
  SbeServer(const SbeServerConfig& config, const Clock& clock, const KeyStore& keys,
            IngressRing& commands, IngressRing& queries,
            const std::vector<EventRing::Reader*>& readers, MarketDataFeed* market_data,
            AuditLog* audit = nullptr, ClusterMembership* cluster = nullptr,
            PartitionView* partition = nullptr);
  ~SbeServer();
  SbeServer(const SbeServer&) = delete;
  SbeServer& operator=(const SbeServer&) = delete;

  void Start();

  // Opens the port. Requires Start. Returns any error from Listener::Open.
  [[nodiscard]] Status Listen();

  // Creates an in-process connection, as if a client at `peer_address` (numeric) had connected to
  // the port. Returns the client's end, a non-blocking socket. If the port is not open, the server
  // closes its end immediately. kIoError: the process is out of file descriptors. kInvalidArgument:
  // the address is invalid.
  [[nodiscard]] Result<FileDescriptor> Connect(const std::string& peer_address);

  // The open port, after Listen.
  [[nodiscard]] std::uint16_t port() const;

  // Rejects new commands with this error and text; kNone accepts them again. Queries and market
  // data continue. With kStorageFailed, an in-flight command gets "outcome unknown" unless its
  // response arrives within CommandsInFlight::kHoldNs.
  void SetRefusal(GatewayRefusal refusal, const std::string& text);

  // Sends a NewLeaderEvent to every logged-on session. A leader calls this before it steps down,
  // with kNoLeader if its successor is unknown. Changes that Leadership reports are sent
  // automatically. Requires a cluster.
  void AnnounceLeader(std::int32_t member);

  // Rejects new connections and new commands (SHUTTING_DOWN). Waits until every in-flight command
  // has its response, cancel on disconnect has run, and all connections are closed. The sequencer
  // and the engine must still be running. Returns false if `timeout_ns` expired and the remaining
  // connections were dropped.
  bool Drain(std::int64_t timeout_ns);

  // Closes all connections and stops the threads. Idempotent.
  void Stop();

  [[nodiscard]] const GatewayCounters& counters() const;
  [[nodiscard]] const ClusterCounters& cluster_counters() const;
  [[nodiscard]] std::vector<const OrderLatencies*> latencies() const;  // one per loop

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
