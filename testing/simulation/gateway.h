// The binary gateway of a simulated node: production sessions over simulated connections. It
// replaces the sockets and the thread of SbeServer.
//
// Use: the node calls DoWork when there is work, and OnTick every kGatewayTick.
// Threads: one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "gateway/sbe/session.h"
#include "gateway/sbe/session_services.h"
#include "testing/simulation/network.h"

namespace lockstep::simulation {

struct GatewayParts {
  const Clock& clock;
  const KeyStore& keys;
  IngressRing& commands;
  IngressRing& queries;
  EventRing::Reader& reader;
  ClusterMembership& cluster;
  MarketDataFeed& market_data;
  PartitionView* partition;  // null: all symbols belong to this node
  NodeId node;
};

class SimulatedGateway final : public Server, private MarketDataSink {
 public:
  SimulatedGateway(const GatewayParts& parts, std::function<void()> wake);
  ~SimulatedGateway() override;
  SimulatedGateway(const SimulatedGateway&) = delete;
  SimulatedGateway& operator=(const SimulatedGateway&) = delete;

  void DoWork();
  void OnTick();
  [[nodiscard]] bool HasWork() const {
    return !arrivals_.empty() || !reader_.Empty() || leadership_changed_;
  }

  void OnConnected(std::shared_ptr<Wire> wire) override;
  void OnBytes(const std::shared_ptr<Wire>& wire, Bytes bytes) override;
  void OnClosed(const std::shared_ptr<Wire>& wire) override;

 private:
  class Connection;

  void Post(std::function<void()> work);
  void Deliver(std::span<const SubscriberId> subscribers,
               std::shared_ptr<const std::vector<std::byte>> framed_messages) override;
  void OnLeadership();
  void End(Connection& connection);
  void RemoveEnded();

  const GatewayLimits limits_ = {.private_event_bytes = std::size_t{1} << 20U};
  const Clock& clock_;
  EventRing::Reader& reader_;
  const std::function<void()> wake_;
  GatewayCounters counters_;
  ClusterCounters cluster_counters_;
  SessionServices services_;
  bool leadership_changed_ = false;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
  std::uint64_t next_session_;
  std::deque<std::function<void()>> arrivals_;
  // Ordered by id, so that a run is deterministic.
  std::map<std::uint64_t, std::unique_ptr<Connection>> connections_;
  std::map<const Wire*, std::uint64_t> sessions_;
};

}  // namespace lockstep::simulation
