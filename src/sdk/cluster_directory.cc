#include "sdk/cluster_directory.h"

#include <chrono>
#include <tuple>

#include "base/threads/condition.h"
#include "client/routing/partition_state.h"
#include "net/address.h"
#include "sdk/cluster_session.h"

namespace lockstep {
namespace {

// The names of a node: the host:port of each of its ports.
std::vector<std::string> NamesOf(const sdk::NodeAddress& node) {
  std::vector<std::string> names;
  for (const std::string& address : {node.sbe, node.rest}) {
    const std::size_t scheme = address.find("://");
    if (!address.empty()) {
      names.push_back(address.substr(scheme == std::string::npos ? 0 : scheme + 3));
    }
  }
  return names;
}

}  // namespace

// ---- clusters ----

ClusterDirectory::~ClusterDirectory() {
  follower_.reset();
  tasks_.Stop();
  // Stop all clusters first: one cluster's handler may look up a symbol in all the others.
  for (const auto& cluster : clusters_) {
    cluster->Stop();
  }
}

std::string ClusterDirectory::Start() {
  if (!options_.coordinator.empty()) {
    if (std::string error = FollowCoordinator(); !error.empty()) {
      return error;
    }
  }
  {
    const std::lock_guard lock(mutex_);
    if (clusters_.empty() && options_.nodes.empty()) {
      return "no Coordinator responds at " + options_.coordinator +
             ", and there are neither nodes nor a cached map";
    }
    if (clusters_.empty()) {
      AddCluster("", options_.nodes);
    }
  }
  return LoadAll();
}

std::string ClusterDirectory::FollowCoordinator() {
  PartitionFollower::Options options;
  options.coordinators = SplitAddresses(options_.coordinator);
  options.copy_path = options_.map_file;
  options.on_change = [this](const std::shared_ptr<const PartitionState>& state) {
    HandleMap(state->map());
  };
  auto follower = PartitionFollower::Start(std::move(options), host_.clock());
  if (!follower) {
    return follower.error().message();
  }
  follower_ = std::move(*follower);
  std::unique_lock lock(mutex_);
  // If there are nodes to fall back to, wait only a third of the deadline.
  changed_.WaitFor(lock, options_.nodes.empty() ? options_.deadline : options_.deadline / 3,
                   [this] { return !clusters_.empty(); });
  return {};
}

void ClusterDirectory::HandleMap(const PartitionMap& map) {
  {
    const std::lock_guard lock(mutex_);
    std::set<const ClusterView*> present;
    for (const PartitionCluster& cluster : map.clusters) {
      std::vector<sdk::NodeAddress> nodes;
      nodes.reserve(cluster.nodes.size());
      for (const PartitionNode& node : cluster.nodes) {
        nodes.push_back({.sbe = node.sbe, .rest = node.rest});
      }
      if (!nodes.empty()) {
        present.insert(AddCluster(cluster.name, nodes));
      }
    }
    if (!present.empty()) {
      present_ = std::move(present);
      wallet_cluster_ =
          map.custody_cluster.empty() ? map.clusters.front().name : map.custody_cluster;
    }
    for (const PlacedSymbol& symbol : map.symbols) {
      if (const auto owner = by_name_.find(symbol.cluster); owner != by_name_.end()) {
        SetOwner(symbol.symbol, owner->second, map.epoch);
      }
    }
  }
  changed_.NotifyAll();
  on_change_();
}

void ClusterDirectory::HandleMigration(const std::string& symbol, const SymbolRedirect& migration) {
  {
    const std::lock_guard lock(mutex_);
    if (!migration.nodes.empty()) {
      ClusterView* const owner = AddCluster(migration.cluster, migration.nodes);
      SetOwner(symbol, owner, migration.epoch);
      if (!present_.empty()) {
        present_.insert(owner);
      }
    }
  }
  on_change_();
}

ClusterView* ClusterDirectory::AddCluster(const std::string& name,
                                          const std::vector<sdk::NodeAddress>& nodes) {
  ClusterView*& cluster = by_name_[name];
  for (const sdk::NodeAddress& node : nodes) {
    for (const std::string& known_by : NamesOf(node)) {
      const auto found = by_node_.find(known_by);
      cluster = cluster == nullptr && found != by_node_.end() ? found->second : cluster;
    }
  }
  const bool is_joining = cluster == nullptr || (!present_.empty() && !present_.contains(cluster));
  if (cluster == nullptr) {
    clusters_.push_back(std::make_unique<ClusterView>(
        name, nodes, host_, options_,
        [this](const std::string& symbol, const SymbolRedirect& migration) {
          HandleMigration(symbol, migration);
        }));
    cluster = clusters_.back().get();
  } else {
    cluster->AddNodes(nodes);
  }
  if (is_joining) {
    countdown_.ExtendTo(cluster->session());
  }
  for (const sdk::NodeAddress& node : nodes) {
    for (std::string& known_by : NamesOf(node)) {
      by_node_[std::move(known_by)] = cluster;
    }
  }
  return cluster;
}

ClusterView* ClusterDirectory::FindCluster(const std::string& name) const {
  const std::lock_guard lock(mutex_);
  const auto found =
      by_name_.find(name.empty() && !by_name_.contains(name) ? wallet_cluster_ : name);
  return found == by_name_.end() ? nullptr : found->second;
}

void ClusterDirectory::SetOwner(const std::string& symbol, ClusterView* cluster,
                                std::uint64_t epoch) {
  Owner& owner = owners_[symbol];
  if (epoch >= owner.epoch) {
    owner = {.cluster = cluster, .epoch = epoch};
  }
}

ClusterView* ClusterDirectory::OwnerOf(const std::string& symbol) const {
  const std::lock_guard lock(mutex_);
  const auto owner = owners_.find(symbol);
  return owner == owners_.end() ? nullptr : owner->second.cluster;
}

std::vector<ClusterView*> ClusterDirectory::clusters() const {
  const std::lock_guard lock(mutex_);
  std::vector<ClusterView*> all;
  all.reserve(clusters_.size());
  for (const auto& cluster : clusters_) {
    if (present_.empty() || present_.contains(cluster.get())) {
      all.push_back(cluster.get());
    }
  }
  return all;
}

std::vector<ClusterView*> ClusterDirectory::all_clusters() const {
  const std::lock_guard lock(mutex_);
  std::vector<ClusterView*> all;
  all.reserve(clusters_.size());
  for (const auto& cluster : clusters_) {
    all.push_back(cluster.get());
  }
  return all;
}

std::string ClusterDirectory::LoadAll() {
  // Shared, because a cluster may respond after this call has returned.
  struct Progress {
    std::mutex mutex;
    Condition changed;
    std::size_t pending = 0;
    std::size_t loaded = 0;
    std::string error;
  };
  const auto progress = std::make_shared<Progress>();
  const std::vector<ClusterView*> all = clusters();
  progress->pending = all.size();
  for (ClusterView* cluster : all) {
    cluster->LoadReference([progress](const std::string& error) {
      const std::lock_guard lock(progress->mutex);
      --progress->pending;
      progress->loaded += error.empty() ? 1U : 0U;
      progress->error = error.empty() ? progress->error : error;
      progress->changed.NotifyAll();
    });
  }
  std::unique_lock lock(progress->mutex);
  // Every cluster's callback runs no later than shortly after the deadline.
  progress->changed.Wait(lock, [&] { return progress->pending == 0; });
  return progress->loaded > 0 ? std::string() : progress->error;
}

// ---- symbols ----

Listing ClusterDirectory::FindKnown(const std::string& symbol) const {
  for (ClusterView* cluster : Candidates(symbol)) {
    if (auto found = cluster->FindSymbol(symbol)) {
      return {cluster, std::move(found), sdk::Outcome::kDone, {}};
    }
  }
  return {nullptr, nullptr, sdk::Outcome::kInvalid, "there is no symbol '" + symbol + "'"};
}

std::vector<ClusterView*> ClusterDirectory::Candidates(const std::string& symbol) const {
  ClusterView* const owner = OwnerOf(symbol);
  return owner == nullptr ? clusters() : std::vector{owner};
}

Listing ClusterDirectory::Find(const std::string& symbol) {
  Listing listing = FindKnown(symbol);
  if (listing.symbol == nullptr) {
    listing = LookUp(symbol);
  }
  return MayBeElsewhere(listing) && !ClusterSession::IsInHandler() && FindElsewhere(symbol)
             ? LookUp(symbol)
             : listing;
}

Listing ClusterDirectory::LookUp(const std::string& symbol) {
  Listing listing;
  for (ClusterView* cluster : Candidates(symbol)) {
    const std::string error = cluster->LoadReference();
    listing = FindKnown(symbol);
    if (listing.symbol != nullptr) {
      return listing;
    }
    if (!error.empty()) {
      listing.outcome = sdk::Outcome::kNotExecuted;
      listing.reason = error;
    }
  }
  return listing;
}

bool ClusterDirectory::MayBeElsewhere(const Listing& listing) const {
  // The Coordinator's map is complete. Without it, only a cluster that has responded can say that
  // it lacks the symbol.
  return options_.coordinator.empty() && listing.symbol == nullptr &&
         listing.outcome == sdk::Outcome::kInvalid;
}

bool ClusterDirectory::FindElsewhere(const std::string& symbol) {
  const std::int64_t timeout_ms =
      options_.deadline.count() / static_cast<std::int64_t>(options_.nodes.size());
  for (const sdk::NodeAddress& node : options_.nodes) {
    if (node.rest.empty()) {
      continue;
    }
    const auto migration = QuerySymbolRedirect(node.rest, symbol, timeout_ms);
    if (migration && *migration) {
      HandleMigration(symbol, **migration);
    }
    if (migration) {
      return migration->has_value();
    }
  }
  return false;
}

void ClusterDirectory::Find(const std::string& symbol, std::function<void(const Listing&)> then) {
  const Listing known = FindKnown(symbol);
  if (known.symbol != nullptr) {
    return then(known);
  }
  LookUp(symbol, [this, symbol, then = std::move(then)](const Listing& listing) {
    if (!MayBeElsewhere(listing)) {
      return then(listing);
    }
    std::ignore = tasks_.TryPost([this, symbol, then, listing] {
      const bool is_found = FindElsewhere(symbol);
      ClusterSession& session = clusters().front()->session();
      session.Do([&] {
        session.Defer([this, symbol, then, listing, is_found] {
          if (is_found) {
            LookUp(symbol, then);
          } else {
            then(listing);
          }
        });
      });
    });
  });
}

void ClusterDirectory::LookUp(const std::string& symbol, std::function<void(const Listing&)> then) {
  LookUpNext(Candidates(symbol), symbol, std::move(then));
}

void ClusterDirectory::LookUpNext(std::vector<ClusterView*> candidates, const std::string& symbol,
                                  std::function<void(const Listing&)> then) {
  ClusterView* cluster = candidates.back();
  candidates.pop_back();
  cluster->LoadReference([this, candidates = std::move(candidates), symbol,
                          then = std::move(then)](const std::string& error) {
    Listing listing = FindKnown(symbol);
    if (listing.symbol == nullptr && !candidates.empty()) {
      return LookUpNext(candidates, symbol, then);
    }
    if (listing.symbol == nullptr && !error.empty()) {
      listing.outcome = sdk::Outcome::kNotExecuted;
      listing.reason = error;
    }
    then(listing);
  });
}

}  // namespace lockstep
