// Places orders through each of several addresses in turn, and after each acknowledgement asks for
// the order through all of them. A definite answer must know it: no read is stale.
//
// The orders are IOC and far from the market, so they disturb no other trader of the account.
// Threads: one caller, and its own thread. Errors fail the test.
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

  // Ends trading. Then expects that `allOrders` has each acknowledged order with its id, no refused
  // one, and none twice.
  void StopAndCompare();

 private:
  void Trade(const std::stop_token& stop);
  void ExpectKnown(SpotApi& api, std::uint64_t order_id);

  const std::vector<std::string> addresses_;
  const Credentials credentials_;
  std::map<std::string, std::uint64_t> acknowledged_;  // client order id → order id
  std::set<std::string> refused_;
  std::chrono::steady_clock::time_point last_unknown_;  // when an outcome last stayed unknown
  int reads_ = 0;
  std::jthread thread_;
};

}  // namespace lockstep::testing_system
