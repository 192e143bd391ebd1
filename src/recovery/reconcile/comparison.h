// Compares what the clusters report (ClusterFacts). Funds that have left one cluster must have
// arrived at another, and a symbol must have one owner. A cluster that has lost its side of such a
// movement gets a repair that books it.
#pragma once

#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "admin/api/cluster_facts.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

struct ClusterRepair {
  std::string cluster;
  TimelineRequest step;
};

// Where a spot symbol belongs.
struct SymbolOwner {
  std::uint32_t symbol_id = 0;
  std::string symbol;
  std::string cluster;
  std::uint64_t migration = 0;  // the highest number that any cluster knows
};

struct ClusterComparison {
  std::vector<std::string> differences;
  std::vector<std::string> gaps;    // the differences whose amounts no cluster remembers
  std::set<std::string> differing;  // the clusters on both sides of a difference
  std::set<std::string> went_back;  // the clusters that have lost entries
  std::vector<SymbolOwner> owners;
  // The next repairs, which require held clusters. Apply them and compare again until none is left.
  std::vector<ClusterRepair> repairs;
};

// kMoving: the clusters were read at different times. For two clusters of which neither awaits
// reconciliation, only the transfers that both have finished are then compared.
enum class Motion : std::uint8_t { kStill, kMoving };

// Ignores dealings with clusters that are not given. Cost: n log n in the number of facts.
[[nodiscard]] ClusterComparison CompareClusters(std::span<const ClusterFacts> clusters,
                                                Motion motion);

// Whether `earlier` proves that the cluster of `later` has lost a transfer. The first page of each
// cluster's facts suffices. `later` must have been requested after `earlier` had arrived.
[[nodiscard]] bool HasLostTransfers(const ClusterFacts& later, const ClusterFacts& earlier);

// Returns text such as "1.5 USDT".
[[nodiscard]] std::string DescribeFunds(std::span<const ClusterFacts> clusters, std::uint32_t asset,
                                        std::int64_t amount);

}  // namespace lockstep
