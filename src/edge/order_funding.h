// Places an order that needs more money than its account has on the symbol's cluster: fetches what
// is missing from the account's other wallets first.
//
// The symbol's cluster answers such an order with the missing amount, and the order may come again.
// The same signed request then asks the other clusters, one after the other, to send money. A
// Coordinator carries it over; meanwhile this class sends the order again and again. If the account
// has too little money everywhere, the last attempt gets the usual refusal.
//
// Threads: the loop's.
// Lifetime: as ClusterCalls.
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
  void OnMissing(const std::shared_ptr<Order>& order, std::int64_t missing);
  void Fetch(const std::shared_ptr<Order>& order, std::int64_t units);
  void Finish(const std::shared_ptr<Order>& order);

  IoThread& loop_;
  ClusterCalls& calls_;
  const Clock& clock_;
  const ClusterCalls::State state_;
};

}  // namespace lockstep
