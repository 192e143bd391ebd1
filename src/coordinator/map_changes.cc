#include "coordinator/map_changes.h"

#include <algorithm>
#include <string>
#include <utility>

namespace lockstep {
namespace {

Status Adopt(PartitionMap& map, PartitionMap changed) {
  if (std::string wrong = WhatIsWrong(changed); !wrong.empty()) {
    return {StatusCode::kInvalidArgument, std::move(wrong)};
  }
  map = std::move(changed);
  return Status::Ok();
}

// Null: the map does not list this move in this phase.
ListedMove* Find(PartitionMap& map, const ListedMove& move, MigrationPhase phase) {
  const auto known = std::ranges::find(map.moves, move.symbol, &ListedMove::symbol);
  return known != map.moves.end() && known->number == move.number && known->phase == phase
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
  const auto owned = std::ranges::find(map.symbols, name, &PlacedSymbol::cluster);
  if (owned != map.symbols.end()) {
    return {StatusCode::kAlreadyExists,
            "cluster " + std::string(name) + " still owns " + owned->symbol};
  }
  std::erase_if(map.clusters, [name](const PartitionCluster& one) { return one.name == name; });
  return Status::Ok();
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
  if (const ListedMove* const move = map.FindMove(symbol);
      move != nullptr && move->phase != MigrationPhase::kSettled) {
    return {StatusCode::kAlreadyExists, std::string(symbol) + " is moving to cluster " + move->to};
  }
  const auto removed = std::erase_if(
      map.symbols, [symbol](const PlacedSymbol& one) { return one.symbol == symbol; });
  return removed == 0
             ? Status(StatusCode::kNotFound, "no cluster owns a symbol " + std::string(symbol))
             : Status::Ok();
}

Status BeginMove(PartitionMap& map, std::string_view symbol, std::string_view to) {
  const PlacedSymbol* const placed = map.FindSymbol(symbol);
  if (placed == nullptr) {
    return {StatusCode::kNotFound, "no cluster owns a symbol " + std::string(symbol)};
  }
  if (placed->market == kPerpetualMarket) {
    return {StatusCode::kInvalidArgument,
            std::string(symbol) + " cannot move: it shares its margin with the other contracts"};
  }
  const ListedMove* const last = map.FindMove(symbol);
  if (last != nullptr && last->phase != MigrationPhase::kSettled) {
    return last->to == to ? Status::Ok()
                          : Status(StatusCode::kAlreadyExists,
                                   std::string(symbol) + " is moving to cluster " + last->to);
  }
  if (map.FindCluster(to) == nullptr || placed->cluster == to) {
    return {StatusCode::kInvalidArgument,
            map.FindCluster(to) == nullptr
                ? "there is no cluster " + std::string(to)
                : std::string(symbol) + " is in cluster " + std::string(to)};
  }
  ListedMove next{.symbol = placed->symbol,
                  .number = last == nullptr ? 1 : last->number + 1,
                  .from = placed->cluster,
                  .to = std::string(to),
                  .phase = MigrationPhase::kMoving,
                  .is_called_off = false,
                  .reason = {}};
  std::erase_if(map.moves, [&](const ListedMove& move) { return move.symbol == symbol; });
  map.moves.push_back(std::move(next));
  return Status::Ok();
}

Status CallOffMove(PartitionMap& map, std::string_view symbol, std::string_view reason) {
  const auto move = std::ranges::find(map.moves, symbol, &ListedMove::symbol);
  if (move == map.moves.end() || move->phase == MigrationPhase::kSettled) {
    return {StatusCode::kNotFound, std::string(symbol) + " is not moving"};
  }
  if (move->phase != MigrationPhase::kMoving) {
    return {StatusCode::kAlreadyExists,
            "too late: cluster " + move->to + " trades " + std::string(symbol)};
  }
  if (!move->is_called_off) {
    move->is_called_off = true;
    move->reason = reason;
  }
  return Status::Ok();
}

Status NameTarget(PartitionMap& map, const ListedMove& move) {
  ListedMove* const known = Find(map, move, MigrationPhase::kMoving);
  const auto placed = std::ranges::find(map.symbols, move.symbol, &PlacedSymbol::symbol);
  if (known != nullptr && placed != map.symbols.end()) {
    placed->cluster = move.to;
    known->phase = MigrationPhase::kNamed;
    // It may have been called off too late.
    known->is_called_off = false;
    known->reason.clear();
  }
  return Status::Ok();
}

Status SettleMove(PartitionMap& map, const ListedMove& move) {
  if (ListedMove* const known = Find(map, move, move.phase)) {
    known->phase = MigrationPhase::kSettled;
  }
  return Status::Ok();
}

Status RenumberMove(PartitionMap& map, const ListedMove& move, std::uint64_t number) {
  if (ListedMove* const known = Find(map, move, MigrationPhase::kMoving)) {
    known->number = number;
  }
  return Status::Ok();
}

}  // namespace lockstep
