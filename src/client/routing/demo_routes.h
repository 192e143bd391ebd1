// The routes of demo funds, on which nodes and edges agree. docs/operate/auth.md describes them.
#pragma once

#include <string>
#include <string_view>

#include "client/routing/partition_map.h"

namespace lockstep {

inline constexpr const char* kDemoFundsPath = "/dev/funds";
inline constexpr std::string_view kDemoFundsGranted = R"({"granted":true})";
inline constexpr std::string_view kDemoFundsDenied = R"({"granted":false})";

// An edge asks here whether the sender's account is empty on one cluster.
inline constexpr const char* kDemoCheckPath = "/dev/funds/check";
inline constexpr std::string_view kDemoAccountEmpty = R"({"empty":true})";
inline constexpr std::string_view kDemoAccountFunded = R"({"empty":false})";

// Returns the only cluster that credits demo funds. The map must have a cluster.
[[nodiscard]] inline std::string DemoFundsCluster(const PartitionMap& map) {
  return map.custody_cluster.empty() ? map.clusters.front().name : map.custody_cluster;
}

}  // namespace lockstep
