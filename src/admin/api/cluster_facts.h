// The JSON of GET /admin/v1/timeline: a cluster's timeline, and its dealings with other clusters.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

inline constexpr std::string_view kTimelinePath = "/admin/v1/timeline";
inline constexpr std::size_t kMaxReceiptsPerRequest = 25;
// The parameters of a POST that set a step's options.
inline constexpr auto kTimelineOptionNames =
    std::to_array<std::pair<std::string_view, std::uint8_t>>(
        {{"closeMarkets", kTimelineClosesMarkets},
         {"resumeWithdrawals", kTimelineResumesWithdrawals},
         {"sent", kTimelineSent},
         {"credited", kTimelineCredited},
         {"confirmsStart", kTimelineCoordinator},
         {"confirmsKeys", kTimelineRevocations}});

struct ClusterFacts {
  std::string name{};
  std::uint32_t rules = 0;
  std::int64_t position = 0;
  std::int64_t key_age_ns = 0;  // since the leader's keys last agreed with the Auth service
  TimelineState state{};        // only the fields of a TimelineReport
  std::vector<TimelineFact> rows{};
  std::uint64_t next = 0;  // the parameter `after` of the next page; 0: there is none
};

// Null if the cluster has no asset of this name.
[[nodiscard]] const TimelineFact* FindAssetFact(const ClusterFacts& cluster, std::string_view name);

[[nodiscard]] std::string ToJson(const ClusterFacts& page);

// Appends a page's rows. The first page, which has the pairs, also sets the other members.
// kCorruption: invalid JSON. kUnavailable: another timeline has begun since the first page.
[[nodiscard]] Status AddTimelinePage(std::string_view json, ClusterFacts& facts);

}  // namespace lockstep
