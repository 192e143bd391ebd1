// The FIX order port of a simulated node: production logons and durable sessions over simulated
// connections. It replaces the sockets and threads of gateway/fix/server.
//
// Use: the node calls DoWork when there is work, and OnTick every kGatewayTick.
// Threads: one.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/fix/session/fix_services.h"
#include "history/api/session_messages.h"
#include "testing/simulation/fix_book.h"
#include "testing/simulation/network.h"
#include "testing/simulation/timeline.h"

namespace lockstep::simulation {

// The order port of the node whose binary port has this address.
inline std::string FixAddress(const std::string& node_address) { return "fix://" + node_address; }

class SimulatedFixGateway final : public Server, private SessionHistory {
 public:
  SimulatedFixGateway(const fix::NodeParts& parts, EventRing::Reader& reader, FixBook& book,
                      Timeline& timeline, std::function<void()> wake);
  ~SimulatedFixGateway() override;
  SimulatedFixGateway(const SimulatedFixGateway&) = delete;
  SimulatedFixGateway& operator=(const SimulatedFixGateway&) = delete;

  void DoWork();
  void OnTick();
  [[nodiscard]] bool HasWork() const { return !posted_.empty() || !reader_.Empty(); }
  [[nodiscard]] std::size_t LagBytes() const { return reader_.LagBytes(); }

  void OnConnected(std::shared_ptr<Wire> wire) override;
  void OnBytes(const std::shared_ptr<Wire>& wire, Bytes bytes) override;
  void OnClosed(const std::shared_ptr<Wire>& wire) override;

 private:
  class Connection;

  void ReadSessionWindow(std::int64_t log_position, const SessionWindowQuery& query,
                         WindowHandler done) override;
  void WasClientIdUsed(std::int64_t log_position, AccountId account, SymbolId symbol,
                       std::string_view client_order_id,
                       std::function<void(Result<bool>)> done) override;

  // Follows the same steps as fix::OrderPortGate.
  void ReviewTenure();
  // Returns null if the connection has been removed.
  [[nodiscard]] Connection* Find(const std::shared_ptr<Wire>& wire) const;

  EventRing::Reader& reader_;
  FixBook& book_;
  Timeline& timeline_;
  fix::Counters counters_;
  ClusterCounters cluster_counters_;
  std::deque<std::function<void()>> posted_;
  fix::Services services_;
  std::uint64_t epoch_ = Leadership::kNoIngressEpoch;  // the port listens only during an epoch
  std::uint64_t next_session_;
  std::vector<std::unique_ptr<Connection>> connections_;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
};

}  // namespace lockstep::simulation
