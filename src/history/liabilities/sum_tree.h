// The hashes of a Merkle sum tree. docs/operate/liabilities.md specifies them for customers.
//
// Units: amounts and sums are in the asset's smallest unit. They are never negative, and the caller
// ensures that their total fits int64.
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

namespace lockstep {

using SumHash = std::array<std::byte, 32>;

struct SumLeaf {
  std::array<std::byte, 16> salt{};
  std::uint64_t account = 0;
  std::int64_t amount = 0;
};
static_assert(sizeof(SumLeaf) == 32);

// The default value is the sibling of a node that has none.
struct SumNode {
  SumHash hash{};
  std::int64_t sum = 0;

  friend bool operator==(const SumNode&, const SumNode&) = default;
};
static_assert(sizeof(SumNode) == 40);

[[nodiscard]] std::vector<SumNode> HashLeaves(std::span<const SumLeaf> leaves);
// The hash covers each child's sum. If it covered only their total, an operator could show two
// customers different splits of a total that is too small.
[[nodiscard]] SumNode ParentOf(const SumNode& left, const SumNode& right);
[[nodiscard]] std::vector<SumNode> ParentsOf(std::span<const SumNode> level);
// The published root, which binds the tree to an asset, its unit and a time.
[[nodiscard]] SumHash RootOf(const SumNode& top, std::string_view asset, int scale,
                             std::int64_t time_ms);

}  // namespace lockstep
