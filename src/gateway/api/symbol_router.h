// Redirects requests about a symbol that is traded on another cluster, public requests too.
//
// The answer is 307 with the owner's address, cluster and nodes and the map's epoch, so that a
// client with an old map learns about the new one. If none of the owner's nodes answers, it is 503.
// On a node without a Coordinator this costs a comparison with null.
//
// Threads: the trading loop.
#pragma once

#include "base/clock.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameters.h"
#include "gateway/api/redirect_cache.h"
#include "gateway/cluster_counters.h"
#include "routing/partition_view.h"

namespace lockstep {

class SymbolRouter {
 public:
  // `partition` null: all symbols belong to this node.
  SymbolRouter(const PartitionView* partition, const Clock& clock, ClusterCounters& counters)
      : partition_(partition), clock_(clock), counters_(counters) {}

  [[nodiscard]] const PartitionView* partition() const { return partition_; }

  // False: the symbol that the request names belongs to another cluster, and `call` has been
  // answered. Requires the identity of a signed request.
  [[nodiscard]] bool Admits(const ApiCall& call, const Parameters& parameters) {
    return partition_ == nullptr || AdmitsNamed(call, parameters);
  }

  // The same for a request that has waited because its symbol was moving. Requires a partition.
  [[nodiscard]] bool Admits(const ApiCall& call, SymbolId symbol);
  // Whether the symbol is frozen here: it will soon be open here or on another cluster.
  [[nodiscard]] bool IsMigrating(SymbolId symbol) const {
    return partition_ != nullptr && partition_->Find(symbol.value()).is_moving;
  }

 private:
  [[nodiscard]] bool AdmitsNamed(const ApiCall& call, const Parameters& parameters);
  // For the parameter `symbols`: all must belong to this cluster, or all to one other cluster.
  [[nodiscard]] bool AdmitsList(const ApiCall& call, std::string_view list);
  [[nodiscard]] bool AdmitsSymbol(const ApiCall& call, std::string_view symbol);
  void Redirect(const ApiCall& call, std::string_view symbol, const PartitionView::Found& found);

  const PartitionView* partition_;
  const Clock& clock_;
  ClusterCounters& counters_;
  RedirectCache redirected_;  // for signed requests; public ones are often identical
};

}  // namespace lockstep
