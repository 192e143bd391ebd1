// The binary gateway: SBE messages over TCP, framed by the FIX Simple Open Framing Header.
// docs/protocol.md describes what a client sees.
//
// Shape: each loop is a thread that reads and writes its clients' sockets and reads the event ring.
// The first loop accepts connections and gives them to all loops in turn. A slow, silent or broken
// client costs at most what GatewayLimits grants it, and never delays the other clients.
// Replies come only from the event ring, so none leaves before its command is committed.
//
// Use:
//
//   Start()   before the engine replays its log. The ring must be read, and the replayed private
//             events are stored for resends.
//   Listen()  when the exchange can serve
//   Drain()   on SIGTERM
//   Stop()    ends the thread, like the destructor
//
// In a cluster every node accepts every session. A node answers a command or query that it may not
// serve with a Redirect. When it stops leading, it also answers a command in flight with a Redirect
// if that command provably never happened, and with OUTCOME_UNKNOWN if that is not known in time.
//
// Threads: any for Connect, SetRefusal, AnnounceLeader, Deliver and the counters. One controlling
// thread calls all other methods.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "gateway/cluster_counters.h"
#include "gateway/cluster_membership.h"
#include "gateway/gateway_counters.h"
#include "gateway/gateway_limits.h"
#include "gateway/order_latencies.h"
#include "market_data/feed.h"
#include "net/tls/server_certificate.h"
#include "routing/partition_view.h"

namespace lockstep {

struct SbeServerConfig {
  std::string address = "127.0.0.1";  // IPv4 or IPv6, numeric
  std::uint16_t port = 0;             // 0: the system chooses, see port()
  // The engine's events name the node whose gateway got their command. It must be this id.
  NodeId node = NodeId(1);
  GatewayLimits limits;
  CertificateFiles tls = {};  // empty: without TLS
};

// Why the server refuses commands. The values are those of the schema's SessionError, so that this
// header needs no generated code.
enum class GatewayRefusal : std::uint16_t {
  kNone = 0,
  kBackPressured = 14,
  kStorageFailed = 15,
  kNotLeader = 16,
  kShuttingDown = 17,
};

class SbeServer final {
 public:
  // Everything that is passed must outlive the server.
  //
  //   readers      one for each loop; only the server reads from them
  //   market_data  null: Subscribe is refused
  //   audit        null: no audit lines for the commands of operators. Otherwise the owner stops it
  //                before it destroys the server, because the log calls the server until then.
  //   cluster      null: the node is alone
  //   partition    null: this cluster has all symbols
  SbeServer(const SbeServerConfig& config, const Clock& clock, const KeyStore& keys,
            IngressRing& commands, IngressRing& queries,
            const std::vector<EventRing::Reader*>& readers, MarketDataFeed* market_data,
            AuditLog* audit = nullptr, ClusterMembership* cluster = nullptr,
            PartitionView* partition = nullptr);
  ~SbeServer();
  SbeServer(const SbeServer&) = delete;
  SbeServer& operator=(const SbeServer&) = delete;

  // Starts the loops.
  void Start();

  // Opens the port. Requires Start. Errors: those of Listener::Open.
  [[nodiscard]] Status Listen();

  // Makes a connection within the process, as if a client at `peer_address` (numeric) had connected
  // to the port. Returns the client's end, a non-blocking socket. While the port is not open, the
  // server closes its end at once. kIoError: the process has no file descriptor left;
  // kInvalidArgument: the address.
  [[nodiscard]] Result<FileDescriptor> Connect(const std::string& peer_address);

  // The open port, after Listen.
  [[nodiscard]] std::uint16_t port() const;

  // From now on commands are answered with this error and text. kNone: they are accepted again.
  // Queries and market data continue. With kStorageFailed, commands in flight are answered with
  // "outcome unknown" unless their answer comes within CommandsInFlight::kHoldNs.
  void SetRefusal(GatewayRefusal refusal, const std::string& text);

  // Sends a NewLeaderEvent to every session that is logged on. A leader calls this before it steps
  // down, with kNoLeader if the next leader is unknown. Changes that Leadership reports are sent
  // without a call. Requires a cluster.
  void AnnounceLeader(std::int32_t member);

  // Refuses new connections and new commands (SHUTTING_DOWN). Waits until all commands in flight
  // are answered, the orders of sessions with cancel on disconnect are cancelled and all
  // connections are closed. The sequencer and the engine must still run. False: this took longer
  // than `timeout_ns`, and the remaining connections were cut.
  bool Drain(std::int64_t timeout_ns);

  // Closes all connections and ends the thread. Idempotent.
  void Stop();

  [[nodiscard]] const GatewayCounters& counters() const;
  [[nodiscard]] const ClusterCounters& cluster_counters() const;
  [[nodiscard]] std::vector<const OrderLatencies*> latencies() const;  // of each loop

 private:
  class Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace lockstep
