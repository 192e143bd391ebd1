// The changes that operators may make to the partition map. Each function either changes the map or
// returns the reason why not and leaves it unchanged. The map keeper assigns the next epoch.
//
// A move of a symbol to another cluster takes several of them, between which its orders and funds go
// along (migration_driver.h).
#pragma once

#include <cstdint>
#include <string_view>

#include "base/status.h"
#include "routing/partition_map.h"

namespace lockstep {

// Adds a cluster, or replaces the addresses of an existing one. kInvalidArgument.
[[nodiscard]] Status SetCluster(PartitionMap& map, const PartitionCluster& cluster);
// kNotFound; kAlreadyExists: the cluster still owns symbols.
[[nodiscard]] Status RemoveCluster(PartitionMap& map, std::string_view name);
// Gives a symbol without an owner to a cluster. Does nothing if that cluster already owns it.
// kInvalidArgument; kAlreadyExists: another cluster owns it.
[[nodiscard]] Status PlaceSymbol(PartitionMap& map, const PlacedSymbol& symbol);
// Removes a symbol from the map. No cluster serves it afterwards, but its cluster keeps the data.
// kNotFound.
[[nodiscard]] Status RemoveSymbol(PartitionMap& map, std::string_view symbol);

// Begins a move of the symbol. Does nothing if it is under way already. kNotFound; kInvalidArgument:
// the target; kAlreadyExists: the last move is not over.
[[nodiscard]] Status BeginMove(PartitionMap& map, std::string_view symbol, std::string_view to);
// Asks that a move be called off. kNotFound: none is under way; kAlreadyExists: the target has opened
// the symbol.
[[nodiscard]] Status CallOffMove(PartitionMap& map, std::string_view symbol,
                                 std::string_view reason);
// The steps of a move that is under way. They change nothing if the map does not list this very move
// in the phase before: another Coordinator was faster.
[[nodiscard]] Status NameTarget(PartitionMap& map, const ListedMove& move);
[[nodiscard]] Status SettleMove(PartitionMap& map, const ListedMove& move);
[[nodiscard]] Status RenumberMove(PartitionMap& map, const ListedMove& move, std::uint64_t number);

}  // namespace lockstep
