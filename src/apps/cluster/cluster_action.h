// Sends one cluster node a command signed with the operator's key, and prints the response.
#pragma once

#include <string>
#include <vector>

#include "admin/api/admin_route.h"
#include "client/rest/rest_request.h"
#include "node/cluster/cluster_survey.h"

namespace lockstep {

// Returns the exit code: 1 if the node rejected the command or did not respond, 2 if there is no
// key. Reports both errors on stderr.
[[nodiscard]] int SendNodeAction(const ClusterArguments& arguments, const std::string& address,
                                 AdminRoute route, const RestParameters& parameters);
// The same for an action that any leader may execute, also twice. Tries `members` in turn.
[[nodiscard]] int SendLeaderAction(const ClusterArguments& arguments,
                                   std::vector<std::string> members, AdminRoute route);

}  // namespace lockstep
