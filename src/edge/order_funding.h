// Places an order that needs more funds than the account has on the symbol's cluster, by first
// transferring the shortfall from the account's other wallets.
//
// The symbol's cluster responds to such an order with the shortfall, and allows a retry. The same
// signed request then goes to the other clusters in turn, asking them to send funds. A Coordinator
// completes the transfer, while this class keeps retrying the order. If the account's total balance
// is insufficient, the last attempt gets the usual rejection.
//
// Threads: the loop thread.
// Lifetime: same as ClusterCalls.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "base/clock.h"
#include "net/io_thread.h"
#include "relay/cluster_calls.h"

namespace lockstep {

class OrderFunding {
 public:
  OrderFunding(IoThread& loop, ClusterCalls& calls, const Clock& clock, ClusterCalls::State state)
      : loop_(loop), calls_(calls), clock_(clock), state_(std::move(state)) {}

  // `owner`: the cluster that trades the order's symbol. Calls `done` once, on the loop.
  void Place(const std::string& owner, const std::shared_ptr<const RelayedRequest>& order,
             ClusterCalls::Done done);

 private:
  struct Order;
  void Attempt(const std::shared_ptr<Order>& order);
  void OnShortfall(const std::shared_ptr<Order>& order, std::int64_t missing);
  void Fetch(const std::shared_ptr<Order>& order, std::int64_t units);
  void Finish(const std::shared_ptr<Order>& order);

  IoThread& loop_;
  ClusterCalls& calls_;
  const Clock& clock_;
  const ClusterCalls::State state_;
};

}  // namespace lockstep
