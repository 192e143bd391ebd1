// Sends one cluster node a command signed with the operator's key, and prints the response.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "admin/api/admin_route.h"
#include "client/rest/rest_request.h"
#include "node/cluster/cluster_survey.h"
#include "sequencer/members/node_status.h"

namespace lockstep {

// Returns the exit code: 1 if the node rejected the command or did not respond, 2 if there is no
// key. Reports both errors on stderr. The action must be idempotent.
[[nodiscard]] int SendNodeAction(const ClusterArguments& arguments, const std::string& address,
                                 AdminRoute route, const RestParameters& parameters);
// Like SendNodeAction, for an action that any leader may execute. Tries `members` in turn.
[[nodiscard]] int SendLeaderAction(const ClusterArguments& arguments,
                                   std::vector<std::string> members, AdminRoute route);

// An action that only the leader executes, and that can be lost in a leader change.
struct WatchedAction {
  AdminRoute route;
  RestParameters parameters = {};
  // Whether the members show the action's effect. `asked` is the status of the leader to which the
  // action was last sent, and `has_agreed` says whether that leader responded with 200.
  std::function<bool(const std::vector<SurveyedNode>& all, const NodeStatus& asked,
                     bool has_agreed)>
      is_done;
};
// Waits for a leader, and sends it the action. Sends the action again only after the members have
// shown that it is not done. Keeps `all` up to date.
[[nodiscard]] int SendWatchedAction(const ClusterArguments& arguments,
                                    std::vector<SurveyedNode>& all, const WatchedAction& action);
// Ends the present leader's term, and never that of its successor.
[[nodiscard]] int SendStepDown(const ClusterArguments& arguments, std::vector<SurveyedNode> all);

}  // namespace lockstep
