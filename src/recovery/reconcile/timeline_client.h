// Calls the clusters' admin routes for timelines.
//
// Lifetime: `call` must outlive the client.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/cluster_facts.h"
#include "base/status.h"
#include "client/rest/rest_request.h"
#include "protocol/timeline/timeline.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

class TimelineClient {
 public:
  explicit TimelineClient(const ClusterCall& call) : call_(call) {}

  // Reads all pages.
  [[nodiscard]] Result<ClusterFacts> Read(const std::string& cluster) const;
  // Returns a RECEIPT for each id. `list` is "withdrawals" or "deposits".
  [[nodiscard]] Result<std::vector<TimelineFact>> Receipts(const std::string& cluster,
                                                           std::string_view list,
                                                           std::span<const std::string> ids) const;
  // Sends a step for the cluster's current timeline. kInvalidArgument: its rules are too old.
  [[nodiscard]] AdminStatus Send(const ClusterFacts& cluster, const TimelineRequest& step,
                                 std::int64_t* result = nullptr) const;
  [[nodiscard]] AdminResult<std::string> Call(const std::string& cluster, AdminEndpointId row,
                                              const RestParameters& parameters) const;
  // For a request whose response is not needed.
  [[nodiscard]] AdminStatus Execute(const std::string& cluster, AdminEndpointId row,
                                    const RestParameters& parameters) const;

 private:
  const ClusterCall& call_;
};

}  // namespace lockstep
