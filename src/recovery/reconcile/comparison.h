// Compares the facts of clusters. Funds that have left one cluster must have arrived at another,
// and a symbol must have one owner. A cluster that lacks its half of a crossing books that half.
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
  std::set<std::string> went_back;  // the clusters that lack something
  std::vector<SymbolOwner> owners;
  // The next steps, for held clusters. Compare again after them, until there are none.
  std::vector<ClusterRepair> repairs;
};

// kMoving: the clusters were read at different times. Between two clusters of which neither waits,
// only what both have finished is then compared.
enum class Motion : std::uint8_t { kStill, kMoving };

// Ignores dealings with clusters that are not given. Cost: n log n in the number of facts.
[[nodiscard]] ClusterComparison CompareClusters(std::span<const ClusterFacts> clusters,
                                                Motion motion);

// Whether `later` lacks a transfer that `earlier` knows it to have had. Needs only first pages.
// Requires that `later` was requested after `earlier` had arrived.
[[nodiscard]] bool HasLostTransfers(const ClusterFacts& later, const ClusterFacts& earlier);

// Returns text such as "1.5 USDT".
[[nodiscard]] std::string DescribeFunds(std::span<const ClusterFacts> clusters, std::uint32_t asset,
                                        std::int64_t amount);

}  // namespace lockstep
