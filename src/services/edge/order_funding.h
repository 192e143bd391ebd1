// Places an order that needs more funds than the account has on the symbol's cluster, by first
// transferring the shortfall from the account's other wallets.
//
// The symbol's cluster responds to such an order with the shortfall, executes nothing, and allows a
// retry. The order's credentials then go to the other clusters in turn, asking them to send funds.
// A Coordinator completes the transfer, while this class keeps retrying the order. If the account's
// total balance is insufficient, the last attempt gets the usual rejection. If the symbol migrates
// meanwhile, the funds follow it.
//
// Threads: the loop thread.
// Lifetime: destroy it after the loop has stopped.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include "base/clock.h"
#include "base/counter.h"
#include "client/routing/partition_state.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/endpoint.h"
#include "net/io_thread.h"

namespace lockstep {

// Whether the endpoint places spot orders: singly, in a list or a batch, or in place of another.
[[nodiscard]] bool PlacesSpotOrders(const Endpoint& endpoint);

// The missing units of each asset, by name. Only a batch can lack more than one asset.
using Shortfalls = std::map<std::string, std::int64_t>;

// A client's request and its transport. Callbacks run on the loop, at most once.
class FundedRequest {
 public:
  virtual ~FundedRequest() = default;
  // The symbol's cluster: the one that responded to the last attempt.
  [[nodiscard]] virtual const std::string& owner() const = 0;
  // Sends the request to the symbol's cluster, which may report shortfalls. If it reports none, the
  // client has its response.
  virtual void Attempt(std::function<void(const Shortfalls&)> done) = 0;
  // Asks the cluster `source` for funds, and reports the units that it sent.
  virtual void Fetch(const std::string& source, const FundsFetch& fetch,
                     std::function<void(std::int64_t units)> done) = 0;
  // Sends the request for the last time. The client gets the response, whatever it is.
  virtual void Finish() = 0;
};

// Counts, for each cluster and client, the orders that were placed after a shortfall. An edge's
// loops share one object, because a client's connections may be on different loops.
//
// Threads: any.
class FundedCounts {
 public:
  // A count lasts only while some order that waits for funds holds it.
  [[nodiscard]] std::shared_ptr<Counter> Of(const std::string& owner, const std::string& client);

 private:
  std::mutex mutex_;
  std::map<std::pair<std::string, std::string>, std::weak_ptr<Counter>> counts_;
};

class OrderFunding {
 public:
  using State = std::function<std::shared_ptr<const PartitionState>()>;
  struct Placement {
    std::string client;     // the client's address
    bool is_batch = false;  // a part of the missing funds may be enough for some of the orders
  };

  OrderFunding(IoThread& loop, const Clock& clock, State state,
               std::shared_ptr<FundedCounts> counts = std::make_shared<FundedCounts>())
      : loop_(loop), clock_(clock), state_(std::move(state)), funded_counts_(std::move(counts)) {}

  void Place(Placement placement, std::shared_ptr<FundedRequest> request);

 private:
  struct Order;
  void Aim(Order& order) const;
  void Attempt(const std::shared_ptr<Order>& order);
  void OnShortfalls(const std::shared_ptr<Order>& order, const Shortfalls& shortfalls);
  void Fetch(const std::shared_ptr<Order>& order, const std::string& asset, std::int64_t units);

  IoThread& loop_;
  const Clock& clock_;
  const State state_;
  const std::shared_ptr<FundedCounts> funded_counts_;
};

}  // namespace lockstep
