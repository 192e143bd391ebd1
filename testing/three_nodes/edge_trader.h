// A user behind an edge, which is killed now and then: each order is placed once and cancelled once,
// also while its market moves to another cluster.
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
  // Starts an edge of these Coordinators and begins to trade BTCUSDT.
  EdgeTrader(std::string coordinators, Credentials credentials);
  ~EdgeTrader();
  EdgeTrader(const EdgeTrader&) = delete;
  EdgeTrader& operator=(const EdgeTrader&) = delete;

  [[nodiscard]] const std::string& address() const { return address_; }
  // Kills the edge and starts it again.
  void KillEdge();
  // Ends trading, and compares what was acknowledged with the orders that the exchange has.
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
