// Three nodes with a perpetual contract in which a crowd of accounts holds positions. The crowd has
// no keys: the fixture writes its commands into the log of a single exchange and seeds the cluster
// from that log. The `maker` account quotes the market, and the test posts the three feeds' prices.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "client/cluster_client.h"
#include "lockstep/client.h"
#include "testing/support/settable_clock.h"
#include "testing/support/shifted_host.h"
#include "testing/three_nodes/operations_fixture.h"

namespace lockstep::testing_system {

inline constexpr const char* kContractName = "BTCUSDT.P";

struct CrowdMember {
  std::int64_t leverage = 20;
  bool is_isolated = false;
  std::int64_t lots = 0;  // in 0.001 BTC; negative: short. Each account has 500 USDT
};

class ContractTest : public OperationsTest {
 protected:
  void SetUp() override {}
  // Starts the cluster with a live index at `price` USDT.
  void Start(const std::vector<CrowdMember>& crowd, std::int64_t price);

  // Call this before Skip, because the SDK uses the real time.
  [[nodiscard]] std::unique_ptr<sdk::Client> Connect(const Credentials& key,
                                                     sdk::ClientOptions options = {}) const;
  // Posts the feeds' prices and the maker's quotes around them, and waits until they are
  // acknowledged at the machines' current time.
  void MoveMarket(std::int64_t price, bool has_book);
  // Simulates a suspend of all machines for `seconds`, without waiting.
  void Skip(std::int64_t seconds);
  // Posts `price` once per exchange second until the condition holds.
  bool AwaitAt(std::int64_t price, bool has_book, const std::function<bool()>& condition);
  // First restarts the node that was killed before.
  void KillLeader();
  void RestartKilled();
  // The log time of the last response.
  [[nodiscard]] std::int64_t log_ns() const { return log_ns_; }

 private:
  void WriteLog(const std::string& data, const std::vector<CrowdMember>& crowd, std::int64_t price);

  void SendPrices(std::int64_t price, bool has_book);

  std::unique_ptr<testing_support::SettableClock> clock_;
  testing_support::ShiftedHost host_;
  std::int64_t log_ns_ = 0;
  bool is_quoted_ = false;  // the exchange has accepted a maker order
  std::unique_ptr<ClusterClient> maker_;
  std::vector<std::unique_ptr<ClusterClient>> feeds_;
  std::uint64_t last_request_ = 1'000;
};

}  // namespace lockstep::testing_system
