// Places orders through several addresses in turn, and after each acknowledgement queries the order
// through all of them. Every definite response must know the order: no read may be stale.
//
// The orders are IOC and far from the market, so they disturb no other trader of the account.
// Threads: one caller; trading runs on its own thread. Errors fail the test.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "client/credentials.h"
#include "client/rest/spot_api.h"

namespace lockstep::testing_system {

class RestTrader {
 public:
  RestTrader(std::vector<std::string> addresses, Credentials credentials);
  RestTrader(const RestTrader&) = delete;
  RestTrader& operator=(const RestTrader&) = delete;

  // Stops trading, then checks that `allOrders` has each acknowledged order with its id, no
  // rejected order, and no duplicates.
  void StopAndCompare();

 private:
  void Trade(const std::stop_token& stop);
  void ExpectKnown(SpotApi& api, std::uint64_t order_id);

  const std::vector<std::string> addresses_;
  const Credentials credentials_;
  std::map<std::string, std::uint64_t> acknowledged_;  // client order id → order id
  std::set<std::string> rejected_;
  std::chrono::steady_clock::time_point last_unknown_;  // time of the last unknown outcome
  int reads_ = 0;
  std::jthread thread_;
};

}  // namespace lockstep::testing_system
