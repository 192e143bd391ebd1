// Redirects requests, including public ones, for a symbol that trades on another cluster.
//
// The response is 307 with the owner's address, cluster and nodes and the map's epoch, so that a
// client with a stale map can update it. If all the owner's nodes are down, the response is 503. On
// a node without a Coordinator, routing costs one null check.
//
// Threads: the trading loop.
#pragma once

#include "base/clock.h"
#include "client/routing/partition_view.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameters.h"
#include "gateway/api/redirect_cache.h"
#include "gateway/cluster_counters.h"

namespace lockstep {

class SymbolRouter {
 public:
  // `partition` is null if this node has all symbols.
  SymbolRouter(const PartitionView* partition, const Clock& clock, ClusterCounters& counters)
      : partition_(partition), clock_(clock), counters_(counters) {}

  [[nodiscard]] const PartitionView* partition() const { return partition_; }

  // Returns false, after responding to `call`, if the request's symbol belongs to another cluster.
  // A signed request must already be authorized.
  [[nodiscard]] bool Admits(const ApiCall& call, const Parameters& parameters) {
    return partition_ == nullptr || AdmitsNamed(call, parameters);
  }

  // The same for a request that was held during its symbol's migration. Requires a partition.
  [[nodiscard]] bool Admits(const ApiCall& call, SymbolId symbol);
  // Returns whether the symbol is frozen here, and will soon reopen here or on another cluster.
  [[nodiscard]] bool IsMigrating(SymbolId symbol) const {
    return partition_ != nullptr && partition_->Find(symbol.value()).is_migrating;
  }

 private:
  [[nodiscard]] bool AdmitsNamed(const ApiCall& call, const Parameters& parameters);
  // All names in `symbols` must belong to one cluster.
  [[nodiscard]] bool AdmitsList(const ApiCall& call, std::string_view list);
  [[nodiscard]] bool AdmitsSymbol(const ApiCall& call, std::string_view symbol);
  [[nodiscard]] bool AdmitsWallet(const ApiCall& call, const Parameters& parameters);
  // An empty `symbol` stands for a wallet request.
  void Redirect(const ApiCall& call, std::string_view symbol, const PartitionView::Found& found);

  const PartitionView* partition_;
  const Clock& clock_;
  ClusterCounters& counters_;
  RedirectCache redirected_;  // signed requests only: public requests are often identical
};

}  // namespace lockstep
