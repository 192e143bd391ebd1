// Reads from the admin API, and waits out its rate limits.
//
// Errors: those of OperatorClient and RequireOk.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "admin/api/operator_client.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"

namespace lockstep {

// Where the admin API for all clusters is, as seen from one address.
struct AdminVenue {
  bool is_coordinator = false;
  std::vector<std::string> clusters = {""};  // without a Coordinator, one empty name
  PartitionMap map = {};

  // "/admin/v1/funds" becomes "/coordinator/v1/funds" at a Coordinator.
  [[nodiscard]] std::string Path(std::string_view admin_path) const;
};

[[nodiscard]] Result<AdminVenue> FindAdminVenue(OperatorClient& client);
// Reads one page of a long result. Also waits out a brief outage.
[[nodiscard]] Result<RestResponse> ReadAdminPage(OperatorClient& client, std::string_view path,
                                                 const RestParameters& parameters);
// Returns whether the response was a 429.
bool WaitIfRateLimited(const Result<RestResponse>& response);
// Turns any response but 200 into an error with the server's message.
[[nodiscard]] Result<RestResponse> RequireOk(Result<RestResponse> response);

}  // namespace lockstep
