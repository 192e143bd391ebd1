// Tells a node's gateways whether a symbol is served here and, if not, which node serves it.
//
// A node with a Coordinator serves exactly the symbols that the map assigns to its cluster, and
// none until it has a map. The map may be stale after a migration, so for a migrated symbol the
// node's own log takes precedence.
// Lifetime: outlives the gateways.
// Threads: any.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>

#include "client/routing/partition_state.h"

namespace lockstep {

class ShortfallBoard;

class PartitionView {
 public:
  enum class Place : std::uint8_t {
    kHere,
    kElsewhere,
    kNowhere,  // no cluster owns the symbol
    kNoMap,    // there is no map yet
  };
  struct Found {
    Place place = Place::kNoMap;
    bool is_migrating = false;  // kHere, but frozen: the symbol will soon open here or elsewhere
    // Set for kElsewhere, and valid while `state` is held: the owning cluster, and its leader if
    // known, otherwise another of its nodes.
    const PartitionCluster* cluster = nullptr;
    const PartitionNode* node = nullptr;
    std::shared_ptr<const PartitionState> state = nullptr;  // null: there is no map yet
  };

  // `own`: the name of this node's cluster.
  explicit PartitionView(std::string own);
  ~PartitionView();
  PartitionView(const PartitionView&) = delete;
  PartitionView& operator=(const PartitionView&) = delete;

  void Set(std::shared_ptr<const PartitionState> state);
  // Returns null if there is no map yet.
  [[nodiscard]] std::shared_ptr<const PartitionState> state() const;
  [[nodiscard]] const std::string& own() const { return own_; }
  // What this node's orders need from the other clusters.
  [[nodiscard]] ShortfallBoard& shortfalls() const { return *shortfalls_; }

  // Records a migrating symbol's state from the node's own log. `report` is a MoveReport.
  void OnMoveReport(std::span<const std::byte> report);

  [[nodiscard]] Found Find(std::string_view symbol) const;
  [[nodiscard]] Found Find(std::uint32_t symbol_id) const;

 private:
  template <class Key>
  [[nodiscard]] Found FindBy(const Key& key) const;
  // A symbol's state according to the log.
  struct InLog {
    std::string owner;  // a cluster; empty: the map decides
    bool is_frozen = false;
  };
  [[nodiscard]] InLog FindInLog(std::uint32_t symbol_id) const;

  const std::string own_;
  const std::unique_ptr<ShortfallBoard> shortfalls_;
  mutable std::mutex mutex_;  // held only for short copies and look-ups
  std::shared_ptr<const PartitionState> state_;
  std::atomic<bool> has_migrations_{false};
  std::unordered_map<std::uint32_t, InLog> in_log_;  // by symbol id, under mutex_
  // Rotates through the nodes of a cluster whose leader is unknown.
  mutable std::atomic<std::size_t> rotation_{0};
};

// Returns the JSON members that identify the symbol's cluster, without braces:
// "cluster":"B","epoch":7,"nodes":[…]. Requires kElsewhere.
[[nodiscard]] std::string OwnerJsonMembers(const PartitionView::Found& found);

}  // namespace lockstep
