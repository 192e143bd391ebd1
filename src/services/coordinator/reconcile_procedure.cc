#include "services/coordinator/reconcile_procedure.h"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "admin/api/cluster_facts.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "protocol/text/account_list.h"
#include "protocol/text/json_reader.h"
#include "protocol/timeline/continuity_guards.h"
#include "recovery/reconcile/comparison.h"
#include "services/coordinator/account_pages.h"

namespace lockstep {
namespace {

using FactsByCluster = std::map<std::string, ClusterFacts>;

Result<FactsByCluster> ReadFirstPages(const ClusterCall& call, const PartitionMap& map) {
  FactsByCluster all;
  for (const PartitionCluster& cluster : map.clusters) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto body,
                              call(cluster.name, HttpMethod::kGet, kTimelinePath, {}));
    LOCKSTEP_RETURN_IF_ERROR(AddTimelinePage(body, all[cluster.name]));
  }
  return all;
}

// Waits until the Coordinator has seen each timeline, and has repeated the actions that were lost.
Status AwaitQueuedActions(const ClusterCall& call, const PartitionMap& map) {
  constexpr int kMaxPolls = 150;
  for (int polls = 0; polls < kMaxPolls; ++polls) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto facts, ReadFirstPages(call, map));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto body,
                              call("", HttpMethod::kGet, "/coordinator/v1/actions", {}));
    const rapidjson::Document document = ParseJson(body);
    const JsonReader reader(document);
    bool is_done = true;
    reader.TakeEach("actions", [&](const JsonReader&) { is_done = false; });
    reader.TakeEach("timelines", [&](JsonReader seen) {
      const auto known = facts.find(seen.Text("cluster"));
      is_done = is_done && (known == facts.end() ||
                            std::cmp_equal(known->second.state.id, seen.Number("timeline")));
    });
    if (is_done) {
      return Status::Ok();
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
  }
  return {StatusCode::kUnavailable, "actions are still pending: see `lockstep admin actions`"};
}

// Covers the freezes that were sent to the clusters directly, which the queue does not know.
Status CompareFreezes(const ClusterCall& call, const FactsByCluster& clusters, bool apply,
                      std::vector<std::string>& differences) {
  std::map<std::uint64_t, std::set<std::string>> frozen_on;
  for (const auto& cluster : clusters) {
    const auto add = [&](const ListedAccount& account) {
      frozen_on[account.id].insert(cluster.first);
      return Status::Ok();
    };
    LOCKSTEP_RETURN_IF_ERROR(VisitAccounts(call, cluster.first, true, add));
  }
  for (const auto& [cluster, facts] : clusters) {
    if ((facts.state.money_waits == 0 && !facts.state.HasMarketsClosedByLoss()) ||
        !HasGuard(ContinuityGuard::kRepeatFreezes)) {
      continue;
    }
    for (const auto& [account, others] : frozen_on) {
      if (others.contains(cluster)) {
        continue;
      }
      differences.push_back("account " + std::to_string(account) + " is disabled on cluster " +
                            *others.begin() + ", but not on cluster " + cluster);
      if (!apply) {
        continue;
      }
      RestParameters freeze;
      freeze.Add("accountId", account).Add("status", "DISABLED");
      // A cluster refuses only an account that it does not have and cannot add.
      if (const auto done = call(cluster, HttpMethod::kPut, "/admin/v1/account/status", freeze);
          !done && done.error().code() != StatusCode::kInvalidArgument) {
        return done.error();
      }
    }
  }
  return Status::Ok();
}

Status CompareOwners(const ClusterCall& call, const PartitionMap& map,
                     const std::vector<SymbolOwner>& owners, bool apply,
                     std::vector<std::string>& differences) {
  for (const SymbolOwner& owner : owners) {
    const auto placed = std::ranges::find(map.symbols, owner.symbol_id, &PlacedSymbol::id);
    if (placed == map.symbols.end() || placed->symbol != owner.symbol) {
      continue;
    }
    const ListedMigration* const migration = map.FindMigration(placed->symbol);
    const bool is_migrating = migration != nullptr && migration->phase != MigrationPhase::kSettled;
    if (placed->cluster != owner.cluster && !is_migrating) {
      differences.push_back("the map has " + placed->symbol + " on cluster " + placed->cluster +
                            ", but it belongs to cluster " + owner.cluster);
    }
    if (apply && (placed->cluster != owner.cluster || is_migrating ||
                  owner.migration > (migration == nullptr ? 0 : migration->number))) {
      RestParameters parameters;
      parameters.Add("symbol", placed->symbol).Add("cluster", owner.cluster);
      parameters.Add("migration", owner.migration);
      if (const auto done = call("", HttpMethod::kPut, "/coordinator/v1/owner", parameters);
          !done) {
        return done.error();
      }
    }
  }
  return Status::Ok();
}

// Only an operator knows whether the map has lost a market, or was meant to omit it.
Result<std::vector<std::string>> FindUnlistedMarkets(const ClusterCall& call,
                                                     const PartitionMap& map) {
  std::vector<std::string> unlisted;
  for (const PartitionCluster& cluster : map.clusters) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto body,
                              call(cluster.name, HttpMethod::kGet, "/admin/v1/symbols", {}));
    const rapidjson::Document markets = ParseJson(body);
    JsonReader(markets).ForEachOf(&markets, "symbols", [&](JsonReader& market) {
      const std::string symbol = market.Text("symbol");
      if (map.FindSymbol(symbol) == nullptr && market.Text("status") != "CLOSED") {
        unlisted.push_back(symbol + " --id " + std::to_string(market.Number("symbolId")) +
                           " --cluster " + cluster.name);
      }
    });
  }
  return unlisted;
}

}  // namespace

Result<MoneyReport> ReconcileExchange(const ClusterCall& call, const PartitionMap* map,
                                      MoneyOptions options) {
  if (map == nullptr) {
    return ReconcileMoney(call, options);
  }
  options.custody_cluster = map->custody_cluster;
  options.clusters.clear();
  for (const PartitionCluster& cluster : map->clusters) {
    options.clusters.push_back(cluster.name);
  }
  std::vector<std::string> differences;
  const auto compare = [&](const std::vector<SymbolOwner>& owners) -> Status {
    if (options.apply) {
      LOCKSTEP_RETURN_IF_ERROR(AwaitQueuedActions(call, *map));
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto facts, ReadFirstPages(call, *map));
    LOCKSTEP_RETURN_IF_ERROR(CompareFreezes(call, facts, options.apply, differences));
    return CompareOwners(call, *map, owners, options.apply, differences);
  };
  options.before_reopening = compare;
  LOCKSTEP_ASSIGN_OR_RETURN(auto unlisted, FindUnlistedMarkets(call, *map));
  LOCKSTEP_ASSIGN_OR_RETURN(auto report, ReconcileMoney(call, options));
  if (!options.apply) {
    LOCKSTEP_RETURN_IF_ERROR(compare(report.owners));
  }
  report.differences.insert(report.differences.end(), differences.begin(), differences.end());
  report.unlisted = std::move(unlisted);
  return report;
}

}  // namespace lockstep
