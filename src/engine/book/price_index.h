// Maps a far price to its level, and finds the neighbouring level: an adaptive radix tree (Leis,
// Kemper, Neumann 2013) over the eight bytes of the price.
//
// Shape: inner nodes with up to 4, 16, 48 or 256 children, in pools that all books share. A node
// contains the whole common prefix of its keys (path compression), so a book whose prices differ
// only in the last two bytes is two nodes deep.
// A node grows when it is full. It shrinks only well below that size, so that adding and removing
// one level does not resize the node each time.
// A level knows its parent node, so removal needs no search, and insertion needs one. The tree is
// searched again only when a node changes its kind.
//
// Keys: prices in ticks, 0 < price < 2^63. Values: slots of levels, below 2^29. The pools are
// always large enough for max_levels levels.
// Threads: the engine's.
#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/book/records.h"
#include "engine/memory/arena.h"
#include "engine/memory/node_ref.h"
#include "engine/memory/slot_pool.h"

namespace lockstep {

// The header of every inner node. All keys below the node share the bits above the branching byte,
// which is (key >> shift) & 255.
struct NodeHeader {
  std::uint64_t prefix;  // (key >> shift) >> 8 of each key below
  std::uint8_t shift;    // 0, 8, … 56
  std::uint8_t reserved;
  std::uint16_t count;  // number of children
};

struct Node4 {
  NodeHeader header;
  std::uint8_t bytes[4];  // ascending
  NodeRef children[4];
};
struct Node16 {
  NodeHeader header;
  std::uint8_t bytes[16];  // ascending
  NodeRef children[16];
};
struct Node48 {
  NodeHeader header;
  std::uint64_t present[4];  // one bit for each byte that has a child
  std::uint64_t free_positions;
  std::uint8_t position[256];  // position of the byte's child, if it has one
  NodeRef children[48];
};
struct Node256 {
  NodeHeader header;
  std::uint64_t present[4];
  NodeRef children[256];
};

class NodePools {
 public:
  static std::size_t ArenaBytes(std::size_t max_levels);
  NodePools(Arena& arena, std::size_t max_levels);
  void Reset();

  SlotPool<Node4> node4;
  SlotPool<Node16> node16;
  SlotPool<Node48> node48;
  SlotPool<Node256> node256;
};

// One tree: one side of one book. 4 bytes.
struct PriceIndexRoot {
  NodeRef root;
};

class PriceIndex {
 public:
  PriceIndex(NodePools& pools, SlotPool<FarLevel>& levels) : pools_(&pools), levels_(&levels) {}

  // Where a price is in the tree, or where it would go. For an absent price, this names one
  // neighbouring level, whichever is found first; an empty tree has none.
  struct Place {
    std::uint32_t level;   // the level with exactly this price; 0: none, and then:
    std::uint32_t lower;   // the next lower level; 0: use `higher`
    std::uint32_t higher;  // the next higher level
    // the node to which the child would be added; none: the tree's shape must change
    NodeRef node;
  };
  [[nodiscard]] Place Locate(const PriceIndexRoot& tree, std::int64_t price) const;

  // Requires that `place` is the result of Locate for the level's price, that the tree has no such
  // price, and that the tree has not changed since.
  void Insert(PriceIndexRoot& tree, const Place& place, std::uint32_t level);
  // Requires that the level is in the tree.
  void Erase(PriceIndexRoot& tree, std::uint32_t level);

 private:
  [[nodiscard]] std::uint64_t KeyOf(std::uint32_t level) const {
    return static_cast<std::uint64_t>((*levels_)[level].price_ticks);
  }
  [[nodiscard]] const NodeHeader& HeaderOf(NodeRef node) const;
  [[nodiscard]] NodeRef* FindChild(NodeRef node, std::uint8_t byte) const;
  [[nodiscard]] Place PlaceBeside(NodeRef node, std::uint8_t byte) const;
  [[nodiscard]] std::uint32_t Highest(NodeRef node) const;
  [[nodiscard]] std::uint32_t Lowest(NodeRef node) const;
  // Both return false, and change nothing, if the node would have to grow or shrink.
  bool AddInPlace(NodeRef node, std::uint32_t level);
  bool RemoveInPlace(NodeRef node, std::uint32_t level);
  [[gnu::noinline]] void InsertFromRoot(PriceIndexRoot& tree, std::uint32_t level);
  [[gnu::noinline]] void EraseFromRoot(PriceIndexRoot& tree, std::uint32_t level);
  void Grow(NodeRef* node);
  // `above` is the node that contains *node; none: *node is the root.
  void RemoveAndShrink(NodeRef* node, NodeRef above, std::uint8_t byte);
  NodeRef Branch(std::uint64_t key, std::uint32_t level, NodeRef other, std::uint64_t other_key);
  // If the child is a level, records its parent node in it.
  void Adopt(NodeRef node, NodeRef child);
  void AdoptAll(NodeRef node, const NodeRef* children, int count);

  NodePools* pools_;
  SlotPool<FarLevel>* levels_;
};

}  // namespace lockstep
