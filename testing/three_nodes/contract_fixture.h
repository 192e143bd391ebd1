// Three nodes with a perpetual contract in which a crowd has holdings. The crowd has no keys: its
// commands are written into the log of one exchange, from which the cluster is seeded. The account
// `maker` makes the market, and the test posts the prices of the three feeds.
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
  std::int64_t lots = 0;  // of 0.001 BTC; below 0: short. It has 500 USDT
};

class ContractTest : public OperationsTest {
 protected:
  void SetUp() override {}
  // Starts the cluster, with an index that lives at this price in USDT.
  void Start(const std::vector<CrowdMember>& crowd, std::int64_t price);

  // Call it before Skip: the SDK has the real time.
  [[nodiscard]] std::unique_ptr<sdk::Client> Connect(const Credentials& key,
                                                     sdk::ClientOptions options = {}) const;
  // Waits until the feeds' prices and the maker's orders around them are acknowledged, at the present time of
  // the machines.
  void MoveMarket(std::int64_t price, bool has_book);
  // All machines sleep for this long, in no time.
  void Skip(std::int64_t seconds);
  // Moves the market in each second of the exchange until the condition holds.
  bool AwaitAt(std::int64_t price, bool has_book, const std::function<bool()>& condition);
  // Starts the node that was killed before.
  void KillLeader();
  void RestartKilled();
  // The time of the last answer.
  [[nodiscard]] std::int64_t log_ns() const { return log_ns_; }

 private:
  void WriteLog(const std::string& data, const std::vector<CrowdMember>& crowd, std::int64_t price);

  void SendPrices(std::int64_t price, bool has_book);

  std::unique_ptr<testing_support::SettableClock> clock_;
  testing_support::ShiftedHost host_;
  std::int64_t log_ns_ = 0;
  bool is_quoted_ = false;  // an order of the maker was accepted
  std::unique_ptr<ClusterClient> maker_;
  std::vector<std::unique_ptr<ClusterClient>> feeds_;
  std::uint64_t last_request_ = 1'000;
};

}  // namespace lockstep::testing_system
