#include "sequencer/members/pool_rule.h"

#include <algorithm>

namespace lockstep {

std::optional<std::vector<PoolSize>> MinPools(const std::vector<PoolSize>& own,
                                              std::span<const NodeStatus> peers,
                                              std::size_t members) {
  if (peers.size() + 1 != members) {
    return std::nullopt;
  }
  std::vector<PoolSize> least = own;
  for (const NodeStatus& peer : peers) {
    for (PoolSize& pool : least) {
      const auto said = std::ranges::find(peer.pools, pool.name, &PoolSize::name);
      if (said == peer.pools.end() || said->size <= 0) {
        return std::nullopt;
      }
      pool.size = std::min(pool.size, said->size);
    }
  }
  return least;
}

}  // namespace lockstep
