#include "history/liabilities/sum_tree.h"

#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "base/assert.h"
#include "base/strings.h"

namespace lockstep {
namespace {

enum class HashDomain : std::uint8_t { kLeaf = 0, kParent = 1, kRoot = 2 };

class HashInput {
 public:
  explicit HashInput(HashDomain domain) : bytes_{static_cast<std::byte>(domain)} {}

  HashInput& Bytes(std::span<const std::byte> bytes) {
    LOCKSTEP_ASSERT(bytes.size() <= bytes_.size() - size_);
    std::ranges::copy(bytes, bytes_.data() + size_);
    size_ += bytes.size();
    return *this;
  }
  HashInput& Number(auto number) {
    const std::uint64_t big_endian = std::byteswap(static_cast<std::uint64_t>(number));
    return Bytes(std::as_bytes(std::span(&big_endian, 1)));
  }
  HashInput& Node(const SumNode& node) { return Bytes(node.hash).Number(node.sum); }

  [[nodiscard]] SumHash Hash() const {
    // With EVP_sha256(), OpenSSL would look the algorithm up for each hash.
    static const EVP_MD* const algorithm = EVP_MD_fetch(nullptr, "SHA256", nullptr);
    SumHash hash{};
    const int done = EVP_Digest(bytes_.data(), size_, reinterpret_cast<unsigned char*>(hash.data()),
                                nullptr, algorithm, nullptr);
    LOCKSTEP_ASSERT(done == 1);
    return hash;
  }

 private:
  std::array<std::byte, 128> bytes_;
  std::size_t size_ = 1;
};

}  // namespace

std::vector<SumNode> HashLeaves(std::span<const SumLeaf> leaves) {
  std::vector<SumNode> nodes;
  nodes.reserve(leaves.size());
  for (const SumLeaf& leaf : leaves) {
    HashInput input(HashDomain::kLeaf);
    input.Bytes(leaf.salt).Number(leaf.account).Number(leaf.amount);
    nodes.push_back({.hash = input.Hash(), .sum = leaf.amount});
  }
  return nodes;
}

SumNode ParentOf(const SumNode& left, const SumNode& right) {
  // Unsigned, because the sums in a damaged file may overflow before the root exposes them.
  const auto sum = static_cast<std::uint64_t>(left.sum) + static_cast<std::uint64_t>(right.sum);
  return {.hash = HashInput(HashDomain::kParent).Node(left).Node(right).Hash(),
          .sum = static_cast<std::int64_t>(sum)};
}

std::vector<SumNode> ParentsOf(std::span<const SumNode> level) {
  std::vector<SumNode> parents;
  parents.reserve((level.size() + 1) / 2);
  for (std::size_t i = 0; i < level.size(); i += 2) {
    parents.push_back(ParentOf(level[i], i + 1 < level.size() ? level[i + 1] : SumNode{}));
  }
  return parents;
}

SumHash RootOf(const SumNode& top, std::string_view asset, int scale, std::int64_t time_ms) {
  return HashInput(HashDomain::kRoot)
      .Node(top)
      .Number(time_ms)
      .Number(scale)
      .Bytes(AsBytes(asset))
      .Hash();
}

}  // namespace lockstep
