// The implementation of SbeServer: the listener, and the loops that share its connections.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "gateway/cluster_counters.h"
#include "gateway/gateway_counters.h"
#include "gateway/sbe/sbe_loop.h"
#include "gateway/sbe/sbe_server.h"
#include "net/accepted_socket.h"
#include "net/listener.h"
#include "net/port_counters.h"

namespace lockstep {

class SbeServer::Impl {
 public:
  Impl(const SbeServerConfig& config, const Clock& clock, const KeyStore& keys,
       IngressRing& commands, IngressRing& queries, const std::vector<EventRing::Reader*>& readers,
       MarketDataFeed* market_data, AuditLog* audit, ClusterMembership* cluster,
       PartitionView* partition);

  [[nodiscard]] Status Listen();
  [[nodiscard]] Result<FileDescriptor> Connect(const std::string& peer_address);
  [[nodiscard]] std::uint16_t port() const { return port_; }
  [[nodiscard]] bool Drain(std::int64_t timeout_ns);
  void Stop();
  [[nodiscard]] const GatewayCounters& counters() const { return counters_; }
  [[nodiscard]] const ClusterCounters& cluster_counters() const { return cluster_counters_; }
  [[nodiscard]] const std::vector<std::unique_ptr<SbeLoop>>& loops() const { return loops_; }

 private:
  // The loop that accepts connections and distributes them round-robin.
  [[nodiscard]] IoThread& port_thread() { return loops_.front()->thread(); }
  void StopListening();
  void OnAccepted(AcceptedSocket accepted);
  void RejectConnection(AcceptedSocket accepted);

  const SbeServerConfig config_;
  GatewayCounters counters_;
  ClusterCounters cluster_counters_;
  PortCounters port_counters_;
  const SbeLoopServices services_;
  std::vector<std::unique_ptr<SbeLoop>> loops_;
  std::uint16_t port_ = 0;
  bool is_listening_ = false;           // port thread only
  std::size_t next_loop_ = 0;           // port thread only
  std::unique_ptr<Listener> listener_;  // null before Listen and after Stop
};

}  // namespace lockstep
