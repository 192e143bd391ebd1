// The clusters that a client knows, and the owner of each symbol. The sources are the Coordinator's
// partition map, redirects from nodes, or the cluster itself if there is only one.
//
// Threads: any.
#pragma once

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

#include "base/threads/condition.h"
#include "base/threads/work_queue.h"
#include "client/client_host.h"
#include "client/routing/partition_follower.h"
#include "client/routing/partition_map.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "protocol/reference_data.h"
#include "sdk/account_countdown.h"
#include "sdk/cluster_view.h"
#include "sdk/migration_notice.h"

namespace lockstep {

// A symbol and the cluster that trades it, or the reason why it is unknown.
struct Listing {
  ClusterView* cluster = nullptr;
  std::shared_ptr<const SymbolInfo> symbol;       // null: unknown
  sdk::Outcome outcome = sdk::Outcome::kInvalid;  // the request's outcome if `symbol` is null
  std::string reason;
};

class ClusterDirectory {
 public:
  // `host` and `options` must outlive this object. `on_change` is called without any lock when
  // symbols may have migrated.
  ClusterDirectory(const ClientHost& host, const sdk::ClientOptions& options,
                   std::function<void()> on_change)
      : host_(host), options_(options), on_change_(std::move(on_change)) {}
  ~ClusterDirectory();
  ClusterDirectory(const ClusterDirectory&) = delete;
  ClusterDirectory& operator=(const ClusterDirectory&) = delete;

  // Returns when all clusters have sent their symbols, or after the deadline if at least one has.
  // If none has, returns an error message.
  [[nodiscard]] std::string Start();

  // If the symbol is unknown, queries the clusters again; without a Coordinator it also asks a node
  // which other cluster owns the symbol. The second overload does not block: `then` runs either
  // before it returns, or like a handler of ClusterSession.
  [[nodiscard]] Listing Find(const std::string& symbol);
  void Find(const std::string& symbol, std::function<void(const Listing&)> then);

  void HandleMigration(const std::string& symbol, const SymbolRedirect& migration);
  [[nodiscard]] std::vector<ClusterView*> clusters() const;
  // Includes removed clusters, because they may still have subscriptions.
  [[nodiscard]] std::vector<ClusterView*> all_clusters() const;
  // Null: no owner was reported, as when there is only one cluster.
  [[nodiscard]] ClusterView* OwnerOf(const std::string& symbol) const;
  // For the name, see WalletTransfer::cluster. Null: unknown.
  [[nodiscard]] ClusterView* FindCluster(const std::string& name) const;
  [[nodiscard]] AccountCountdown& countdown() { return countdown_; }

 private:
  struct Owner {
    ClusterView* cluster = nullptr;
    std::uint64_t epoch = 0;
  };

  [[nodiscard]] std::string FollowCoordinator();
  void HandleMap(const PartitionMap& map);
  // Returns the cluster with this name or with one of these nodes, and creates it if it is new.
  // Requires the lock.
  ClusterView* AddCluster(const std::string& name, const std::vector<sdk::NodeAddress>& nodes);
  void SetOwner(const std::string& symbol, ClusterView* cluster, std::uint64_t epoch);
  [[nodiscard]] std::string LoadAll();
  [[nodiscard]] Listing FindKnown(const std::string& symbol) const;
  // Queries the clusters that may own the symbol.
  [[nodiscard]] Listing LookUp(const std::string& symbol);
  void LookUp(const std::string& symbol, std::function<void(const Listing&)> then);
  [[nodiscard]] bool MayBeElsewhere(const Listing& listing) const;
  // Queries the nodes over REST. Returns false if no other cluster is known to own the symbol.
  [[nodiscard]] bool FindElsewhere(const std::string& symbol);
  // The clusters that may own an unknown symbol.
  [[nodiscard]] std::vector<ClusterView*> Candidates(const std::string& symbol) const;
  void LookUpNext(std::vector<ClusterView*> candidates, const std::string& symbol,
                  std::function<void(const Listing&)> then);

  const ClientHost& host_;
  const sdk::ClientOptions& options_;
  const std::function<void()> on_change_;
  AccountCountdown countdown_{host_.clock()};
  mutable std::mutex mutex_;
  Condition changed_;
  std::vector<std::unique_ptr<ClusterView>> clusters_;  // clusters are never removed
  // The clusters in the latest map; empty: no map has arrived.
  std::set<const ClusterView*> present_;
  std::map<std::string, ClusterView*, std::less<>> by_name_;
  std::map<std::string, ClusterView*> by_node_;  // by each of the node's addresses
  std::string wallet_cluster_;  // the custody cluster, or else the first; empty: no map has arrived
  std::map<std::string, Owner, std::less<>> owners_;
  // These two are last because their threads use the other members.
  WorkQueue tasks_{"symbol-search", ThreadKind::kNormal, WorkQueue::kUnbounded,
                   WorkQueue::Start::kOnFirstTask};
  std::unique_ptr<PartitionFollower> follower_;
};

}  // namespace lockstep
