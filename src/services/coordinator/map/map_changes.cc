#include "services/coordinator/map/map_changes.h"

#include <algorithm>
#include <string>
#include <utility>

namespace lockstep {
namespace {

Status CustodyIsFixed(const PartitionMap& map) {
  return {StatusCode::kAlreadyExists,
          "cluster " + map.custody_cluster +
              " must remain the custody cluster: its log holds the deposit ids"};
}

Status Adopt(PartitionMap& map, PartitionMap changed) {
  if (std::string problem = ValidationError(changed); !problem.empty()) {
    return {StatusCode::kInvalidArgument, std::move(problem)};
  }
  map = std::move(changed);
  return Status::Ok();
}

// Returns null unless the map lists this migration in this phase.
ListedMigration* Find(PartitionMap& map, const ListedMigration& migration, MigrationPhase phase) {
  const auto known = std::ranges::find(map.migrations, migration.symbol, &ListedMigration::symbol);
  return known != map.migrations.end() && known->number == migration.number && known->phase == phase
             ? &*known
             : nullptr;
}

}  // namespace

Status SetCluster(PartitionMap& map, const PartitionCluster& cluster) {
  PartitionMap changed = map;
  const auto known = std::ranges::find(changed.clusters, cluster.name, &PartitionCluster::name);
  if (known == changed.clusters.end()) {
    changed.clusters.push_back(cluster);
  } else {
    *known = cluster;
  }
  return Adopt(map, std::move(changed));
}

Status RemoveCluster(PartitionMap& map, std::string_view name) {
  if (map.FindCluster(name) == nullptr) {
    return {StatusCode::kNotFound, "there is no cluster " + std::string(name)};
  }
  if (name == map.custody_cluster) {
    return CustodyIsFixed(map);
  }
  const auto owned = std::ranges::find(map.symbols, name, &PlacedSymbol::cluster);
  if (owned != map.symbols.end()) {
    return {StatusCode::kAlreadyExists,
            "cluster " + std::string(name) + " still owns " + owned->symbol};
  }
  PartitionMap changed = map;
  std::erase_if(changed.clusters, [name](const PartitionCluster& one) { return one.name == name; });
  return Adopt(map, std::move(changed));
}

Status SetCustodyCluster(PartitionMap& map, std::string_view name) {
  if (!map.custody_cluster.empty() && map.custody_cluster != name) {
    return CustodyIsFixed(map);
  }
  PartitionMap changed = map;
  changed.custody_cluster = name;
  return Adopt(map, std::move(changed));
}

Status PlaceSymbol(PartitionMap& map, const PlacedSymbol& symbol) {
  if (const PlacedSymbol* const known = map.FindSymbol(symbol.symbol)) {
    return *known == symbol ? Status::Ok()
                            : Status(StatusCode::kAlreadyExists,
                                     "cluster " + known->cluster + " owns " + symbol.symbol +
                                         " with symbolId " + std::to_string(known->id));
  }
  PartitionMap changed = map;
  changed.symbols.push_back(symbol);
  return Adopt(map, std::move(changed));
}

Status RemoveSymbol(PartitionMap& map, std::string_view symbol) {
  if (const ListedMigration* const migration = map.FindMigration(symbol);
      migration != nullptr && migration->phase != MigrationPhase::kSettled) {
    return {StatusCode::kAlreadyExists,
            std::string(symbol) + " is migrating to cluster " + migration->to};
  }
  const auto removed = std::erase_if(
      map.symbols, [symbol](const PlacedSymbol& one) { return one.symbol == symbol; });
  return removed == 0
             ? Status(StatusCode::kNotFound, "no cluster owns a symbol " + std::string(symbol))
             : Status::Ok();
}

Status BeginMigration(PartitionMap& map, std::string_view symbol, std::string_view to) {
  const PlacedSymbol* const placed = map.FindSymbol(symbol);
  if (placed == nullptr) {
    return {StatusCode::kNotFound, "no cluster owns a symbol " + std::string(symbol)};
  }
  if (placed->market == kPerpetualMarket) {
    return {StatusCode::kInvalidArgument,
            std::string(symbol) + " cannot migrate: it shares its margin with the other contracts"};
  }
  const ListedMigration* const last = map.FindMigration(symbol);
  if (last != nullptr && last->phase != MigrationPhase::kSettled) {
    return last->to == to ? Status::Ok()
                          : Status(StatusCode::kAlreadyExists,
                                   std::string(symbol) + " is migrating to cluster " + last->to);
  }
  if (map.FindCluster(to) == nullptr || placed->cluster == to) {
    return {StatusCode::kInvalidArgument,
            map.FindCluster(to) == nullptr
                ? "there is no cluster " + std::string(to)
                : std::string(symbol) + " is in cluster " + std::string(to)};
  }
  ListedMigration next{.symbol = placed->symbol,
                       .number = last == nullptr ? 1 : last->number + 1,
                       .from = placed->cluster,
                       .to = std::string(to),
                       .phase = MigrationPhase::kMigrating,
                       .is_aborted = false,
                       .reason = {}};
  std::erase_if(map.migrations,
                [&](const ListedMigration& migration) { return migration.symbol == symbol; });
  map.migrations.push_back(std::move(next));
  return Status::Ok();
}

Status AbortMigration(PartitionMap& map, std::string_view symbol, std::string_view reason) {
  const auto migration = std::ranges::find(map.migrations, symbol, &ListedMigration::symbol);
  if (migration == map.migrations.end() || migration->phase == MigrationPhase::kSettled) {
    return {StatusCode::kNotFound, std::string(symbol) + " is not migrating"};
  }
  if (migration->phase != MigrationPhase::kMigrating) {
    return {StatusCode::kAlreadyExists,
            "too late: cluster " + migration->to + " trades " + std::string(symbol)};
  }
  if (!migration->is_aborted) {
    migration->is_aborted = true;
    migration->reason = reason;
  }
  return Status::Ok();
}

Status AssignToTarget(PartitionMap& map, const ListedMigration& migration) {
  ListedMigration* const known = Find(map, migration, MigrationPhase::kMigrating);
  const auto placed = std::ranges::find(map.symbols, migration.symbol, &PlacedSymbol::symbol);
  if (known != nullptr && placed != map.symbols.end()) {
    placed->cluster = migration.to;
    known->phase = MigrationPhase::kAssigned;
    // An abort may have been requested too late.
    known->is_aborted = false;
    known->reason.clear();
  }
  return Status::Ok();
}

Status SettleMigration(PartitionMap& map, const ListedMigration& migration) {
  if (ListedMigration* const known = Find(map, migration, migration.phase)) {
    known->phase = MigrationPhase::kSettled;
  }
  return Status::Ok();
}

Status RenumberMigration(PartitionMap& map, const ListedMigration& migration,
                         std::uint64_t number) {
  if (ListedMigration* const known = Find(map, migration, MigrationPhase::kMigrating)) {
    known->number = number;
  }
  return Status::Ok();
}

Status SetOwner(PartitionMap& map, std::string_view symbol, const std::string& cluster,
                std::uint64_t number) {
  PartitionMap changed = map;
  const auto placed = std::ranges::find(changed.symbols, symbol, &PlacedSymbol::symbol);
  if (placed == changed.symbols.end()) {
    return {StatusCode::kNotFound, "no cluster owns a symbol " + std::string(symbol)};
  }
  // No log would refuse the steps of this migration, and another Coordinator may be sending them.
  if (const ListedMigration* const next = map.FindMigration(symbol);
      next != nullptr && next->number > number && next->phase == MigrationPhase::kMigrating &&
      next->from == cluster) {
    return Status::Ok();
  }
  if (number != 0 && changed.FindMigration(symbol) == nullptr) {
    changed.migrations.push_back(
        {.symbol = placed->symbol, .from = placed->cluster, .to = cluster, .reason = {}});
  }
  placed->cluster = cluster;
  if (const auto last = std::ranges::find(changed.migrations, symbol, &ListedMigration::symbol);
      last != changed.migrations.end()) {
    last->number = std::max(last->number, number);
    last->phase = MigrationPhase::kSettled;
    last->is_aborted = last->to != cluster;
    last->reason = last->is_aborted ? "ended by a reconciliation" : "";
  }
  return Adopt(map, std::move(changed));
}

bool MayDescendFrom(const PartitionMap& theirs, const PartitionMap& ours,
                    std::string_view cluster) {
  constexpr std::uint64_t kMaxEpoch = std::uint64_t{1} << 52;  // JavaScript can still count on
  if (theirs.epoch < ours.epoch || theirs.epoch > kMaxEpoch ||
      theirs.FindCluster(cluster) == nullptr ||
      (!ours.custody_cluster.empty() && theirs.FindCluster(ours.custody_cluster) == nullptr)) {
    return false;
  }
  // A cluster leaves the map only after its symbols have migrated.
  return std::ranges::all_of(ours.symbols, [&](const PlacedSymbol& symbol) {
    return theirs.FindCluster(symbol.cluster) != nullptr ||
           theirs.FindMigration(symbol.symbol) != nullptr;
  });
}

void MergeFork(PartitionMap& map, const PartitionMap& other) {
  for (const PartitionCluster& cluster : other.clusters) {
    if (map.FindCluster(cluster.name) == nullptr) {
      static_cast<void>(SetCluster(map, cluster));
    }
  }
  for (const PlacedSymbol& symbol : other.symbols) {
    static_cast<void>(PlaceSymbol(map, symbol));
    const ListedMigration* const own = map.FindMigration(symbol.symbol);
    const ListedMigration* const later = other.FindMigration(symbol.symbol);
    if (later != nullptr && (own == nullptr || own->number < later->number)) {
      PartitionMap changed = map;
      const auto is_same = [&](const auto& one) { return one.symbol == symbol.symbol; };
      std::ranges::replace_if(changed.symbols, is_same, symbol);
      std::erase_if(changed.migrations, is_same);
      changed.migrations.push_back(*later);
      static_cast<void>(Adopt(map, std::move(changed)));
    }
  }
  if (map.custody_cluster.empty()) {
    static_cast<void>(SetCustodyCluster(map, other.custody_cluster));
  }
}

}  // namespace lockstep
