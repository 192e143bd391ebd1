// A user who trades through an edge that is killed from time to time. Each order must be placed
// once and cancelled once, even while its symbol migrates to another cluster.
//
// Threads: one caller at a time. Errors fail the test.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "client/credentials.h"
#include "testing/launch/local_exchange.h"

namespace lockstep::testing_system {

class EdgeTrader {
 public:
  // Starts an edge that uses these Coordinators, and starts trading BTCUSDT.
  EdgeTrader(std::string coordinators, Credentials credentials);
  ~EdgeTrader();
  EdgeTrader(const EdgeTrader&) = delete;
  EdgeTrader& operator=(const EdgeTrader&) = delete;

  [[nodiscard]] const std::string& address() const { return address_; }
  // Kills and restarts the edge.
  void KillEdge();
  // Stops trading, and compares the acknowledged orders with the exchange's records.
  void Stop();

 private:
  void StartEdge();
  void Trade();

  const std::string coordinators_;
  const Credentials credentials_;
  std::string address_;
  std::unique_ptr<LocalExchange> edge_;
  std::atomic<bool> is_stopping_ = false;
  std::vector<std::uint64_t> done_;  // ids of orders that were placed and cancelled
  std::thread thread_;
};

}  // namespace lockstep::testing_system
