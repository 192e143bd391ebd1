// The clusters that a client knows, and which of them has which symbol. This comes from the
// Coordinator's map, from what nodes report about other clusters, or from the cluster itself if
// there is only one.
//
// Threads: any.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "client_sdk/cluster_view.h"
#include "client_sdk/migration_notice.h"
#include "client_sdk/task_queue.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "protocol/reference_data.h"
#include "routing/partition_follower.h"
#include "routing/partition_map.h"

namespace lockstep {

// A symbol and the cluster that trades it, or the reason why it is unknown.
struct Listing {
  ClusterView* cluster = nullptr;
  std::shared_ptr<const SymbolInfo> symbol;       // null: unknown
  sdk::Outcome outcome = sdk::Outcome::kInvalid;  // then: the outcome of the request
  std::string reason;
};

class ClusterDirectory {
 public:
  // `options` must outlive this object. `on_change`: called without any lock when symbols may have
  // moved.
  ClusterDirectory(const sdk::ClientOptions& options, std::function<void()> on_change)
      : options_(options), on_change_(std::move(on_change)) {}
  ~ClusterDirectory();
  ClusterDirectory(const ClusterDirectory&) = delete;
  ClusterDirectory& operator=(const ClusterDirectory&) = delete;

  // Returns when all clusters have sent their symbols, or after the deadline if at least one has.
  // Otherwise it returns the reason why none did.
  [[nodiscard]] std::string Start();

  // If the name is unknown, asks the clusters again, and without a Coordinator also asks a node
  // which other cluster has it. The second form returns at once; `then` may be called before it
  // returns, or in the same way as handlers of ClusterSession.
  [[nodiscard]] Listing Find(const std::string& symbol);
  void Find(const std::string& symbol, std::function<void(const Listing&)> then);

  void TakeMove(const std::string& symbol, const SymbolRedirect& move);
  // All clusters that exist now.
  [[nodiscard]] std::vector<ClusterView*> clusters() const;
  // Also those that no longer exist, because they may still have subscriptions.
  [[nodiscard]] std::vector<ClusterView*> all_clusters() const;
  // Null: no owner was reported, as when there is only one cluster.
  [[nodiscard]] ClusterView* OwnerOf(const std::string& symbol) const;

 private:
  struct Owner {
    ClusterView* cluster = nullptr;
    std::uint64_t epoch = 0;
  };

  [[nodiscard]] std::string FollowCoordinator();
  void TakeMap(const PartitionMap& map);
  // The cluster with this name or with one of these nodes; creates it if it is new. Call it with
  // the lock held.
  ClusterView* Enter(const std::string& name, const std::vector<sdk::NodeAddress>& nodes);
  void SetOwner(const std::string& symbol, ClusterView* cluster, std::uint64_t epoch);
  [[nodiscard]] std::string LoadAll();
  [[nodiscard]] Listing FindKnown(const std::string& symbol) const;
  // Asks the clusters that may have the symbol.
  [[nodiscard]] Listing Ask(const std::string& symbol);
  void Ask(const std::string& symbol, std::function<void(const Listing&)> then);
  [[nodiscard]] bool MayBeElsewhere(const Listing& listing) const;
  // Asks the nodes over REST. False: no other cluster is known to have the symbol.
  [[nodiscard]] bool FindElsewhere(const std::string& symbol);
  // The clusters that may have an unknown symbol.
  [[nodiscard]] std::vector<ClusterView*> Candidates(const std::string& symbol) const;
  void AskNext(std::vector<ClusterView*> candidates, const std::string& symbol,
               std::function<void(const Listing&)> then);

  const sdk::ClientOptions& options_;
  const std::function<void()> on_change_;
  SystemClock clock_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<std::unique_ptr<ClusterView>> clusters_;  // clusters are never removed
  // The clusters in the newest map; empty: there has been no map.
  std::set<const ClusterView*> present_;
  std::map<std::string, ClusterView*, std::less<>> by_name_;
  std::map<std::string, ClusterView*> by_node_;  // by each of the node's addresses
  std::map<std::string, Owner, std::less<>> owners_;
  TaskQueue tasks_;  // These two are last because their threads use the other members.
  std::unique_ptr<PartitionFollower> follower_;
};

}  // namespace lockstep
