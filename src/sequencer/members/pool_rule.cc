#include "sequencer/members/pool_rule.h"

#include <algorithm>

namespace lockstep {

std::optional<std::vector<PoolSize>> MinPools(const std::vector<PoolSize>& own,
                                              std::span<const NodeStatus> peers,
                                              std::size_t members) {
  if (peers.size() + 1 != members) {
    return std::nullopt;
  }
  std::vector<PoolSize> smallest = own;
  for (const NodeStatus& peer : peers) {
    for (PoolSize& pool : smallest) {
      const auto reported = std::ranges::find(peer.pools, pool.name, &PoolSize::name);
      if (reported == peer.pools.end() || reported->size <= 0) {
        return std::nullopt;
      }
      pool.size = std::min(pool.size, reported->size);
    }
  }
  return smallest;
}

}  // namespace lockstep
