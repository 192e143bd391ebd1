// The changes that operators may make to the partition map. Each function either changes the map,
// or returns an error and leaves the map unchanged. The map keeper assigns the next epoch.
//
// A symbol migration takes several changes, between which the symbol's orders and funds are copied
// (migration_driver.h).
#pragma once

#include <cstdint>
#include <string_view>

#include "base/status.h"
#include "client/routing/partition_map.h"

namespace lockstep {

// Adds a cluster, or replaces the addresses of an existing one. kInvalidArgument.
[[nodiscard]] Status SetCluster(PartitionMap& map, const PartitionCluster& cluster);
// kNotFound; kAlreadyExists: the cluster still owns symbols, or is the custody cluster;
// kInvalidArgument: it takes part in a migration.
[[nodiscard]] Status RemoveCluster(PartitionMap& map, std::string_view name);
// Names the custody cluster permanently: only its log knows which deposits have been credited.
// kInvalidArgument; kAlreadyExists: another cluster has been named.
[[nodiscard]] Status SetCustodyCluster(PartitionMap& map, std::string_view name);
// Assigns an unowned symbol to a cluster. Does nothing if that cluster already owns the symbol.
// kInvalidArgument; kAlreadyExists: another cluster owns it.
[[nodiscard]] Status PlaceSymbol(PartitionMap& map, const PlacedSymbol& symbol);
// Removes a symbol from the map. No cluster serves it afterwards, but its cluster keeps the data.
// kNotFound.
[[nodiscard]] Status RemoveSymbol(PartitionMap& map, std::string_view symbol);

// Starts a migration, unless the same one is already in progress. kNotFound; kInvalidArgument: the
// target is invalid; kAlreadyExists: the previous migration has not finished.
[[nodiscard]] Status BeginMigration(PartitionMap& map, std::string_view symbol,
                                    std::string_view to);
// Requests that a migration be aborted. kNotFound: none is in progress; kAlreadyExists: the target
// has already opened the symbol.
[[nodiscard]] Status AbortMigration(PartitionMap& map, std::string_view symbol,
                                    std::string_view reason);
// The steps of a migration in progress. Each does nothing unless the map lists this exact migration
// in the preceding phase, since another Coordinator may have been faster.
[[nodiscard]] Status AssignToTarget(PartitionMap& map, const ListedMigration& migration);
[[nodiscard]] Status SettleMigration(PartitionMap& map, const ListedMigration& migration);
[[nodiscard]] Status RenumberMigration(PartitionMap& map, const ListedMigration& migration,
                                       std::uint64_t number);
// Records what a reconciliation has found in the logs: `cluster` owns the symbol, and every
// migration up to `number` is over. kNotFound; kInvalidArgument.
[[nodiscard]] Status SetOwner(PartitionMap& map, std::string_view symbol,
                              const std::string& cluster, std::uint64_t number);

// Whether `theirs`, which a node of `cluster` has cached, can be a later map of the same exchange.
// A cluster that joins may still have the map of its former Coordinator.
[[nodiscard]] bool MayDescendFrom(const PartitionMap& theirs, const PartitionMap& ours,
                                  std::string_view cluster);
// Joins two maps that were changed independently: adds the clusters and symbols that only `other`
// has, and takes its later migrations. In any other conflict, `map` wins.
void MergeFork(PartitionMap& map, const PartitionMap& other);

}  // namespace lockstep
