// Tells the gateways of a node whether a symbol is served here, and if not, which node serves it.
//
// A node with a Coordinator serves exactly the symbols that the map gives to its cluster. Until it
// has received a map, it serves none. Its map may be old when a symbol has moved, so for such a symbol
// the node's own log counts more.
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
#include <utility>

#include "routing/partition_state.h"

namespace lockstep {

class PartitionView {
 public:
  enum class Place : std::uint8_t {
    kHere,
    kElsewhere,
    kNowhere,   // no cluster has the symbol
    kNotKnown,  // there is no map yet
  };
  struct Found {
    Place place = Place::kNotKnown;
    bool is_moving = false;  // kHere, but frozen: it will soon be open here or elsewhere
    // Set for kElsewhere, and valid as long as `state` is held: the owner, and its leader as far as
    // known, otherwise another of its nodes.
    const PartitionCluster* cluster = nullptr;
    const PartitionNode* node = nullptr;
    std::shared_ptr<const PartitionState> state = nullptr;  // null: there is no map yet
  };

  // `own`: the name of this node's cluster.
  explicit PartitionView(std::string own) : own_(std::move(own)) {}
  PartitionView(const PartitionView&) = delete;
  PartitionView& operator=(const PartitionView&) = delete;

  void Set(std::shared_ptr<const PartitionState> state);
  // Returns null if there is no map yet.
  [[nodiscard]] std::shared_ptr<const PartitionState> state() const;
  [[nodiscard]] const std::string& own() const { return own_; }

  // The node's own log says this of a symbol that a move has named. `report`: a MoveReport.
  void OnMoveReport(std::span<const std::byte> report);

  [[nodiscard]] Found Find(std::string_view symbol) const;
  [[nodiscard]] Found Find(std::uint32_t symbol_id) const;

 private:
  template <class Key>
  [[nodiscard]] Found FindBy(const Key& key) const;
  // What the log says of a symbol.
  struct InLog {
    std::string owner;  // a cluster; empty: the map decides
    bool is_frozen = false;
  };
  [[nodiscard]] InLog FindInLog(std::uint32_t symbol_id) const;

  const std::string own_;
  mutable std::mutex mutex_;  // held only while one pointer is copied or swapped
  std::shared_ptr<const PartitionState> state_;
  std::atomic<bool> has_migrations_{false};
  std::unordered_map<std::uint32_t, InLog> in_log_;  // by symbol id, under mutex_
  // Rotates through the nodes of a cluster whose leader is unknown.
  mutable std::atomic<std::size_t> turn_{0};
};

// JSON members that say where a symbol is traded, without braces:
// "cluster":"B","epoch":7,"nodes":[…]. Requires kElsewhere.
[[nodiscard]] std::string OwnerJsonMembers(const PartitionView::Found& found);

}  // namespace lockstep
