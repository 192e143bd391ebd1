#include "apps/cluster/cluster_action.h"

#include <fmt/format.h>

#include <chrono>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/rest/rest_request.h"
#include "node/cluster/cluster_survey.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

int PrintNodeResponse(const ClusterArguments& arguments, const std::string& address,
                      const Result<AdminResponse>& response) {
  if (!response) {
    return FailCommand("cluster", response.error().message(),
                       FindOperatorKey(arguments.keys) ? kExitFailed : kExitBadInput);
  }
  if (!response->ok()) {
    return FailCommand("cluster", address + ": " + response->ErrorText());
  }
  if (arguments.json) {
    fmt::print("{}\n", response->body);
  } else {
    fmt::print("{}: {}", address, AdminText(AdminView::kAction, response->body));
  }
  return 0;
}

}  // namespace

int SendNodeAction(const ClusterArguments& arguments, const std::string& address, AdminRoute route,
                   const RestParameters& parameters) {
  AdminClient client({address}, FindOperatorKey(arguments.keys));
  return PrintNodeResponse(arguments, address, client.Send(route, parameters));
}

int SendLeaderAction(const ClusterArguments& arguments, std::vector<std::string> members,
                     AdminRoute route) {
  AdminClient client(std::move(members), FindOperatorKey(arguments.keys));
  const auto response = client.Send(route);
  return PrintNodeResponse(arguments, client.address(), response);
}

int SendWatchedAction(const ClusterArguments& arguments, std::vector<SurveyedNode>& all,
                      const WatchedAction& action) {
  // A leader that still leads after so many responses of 503 has a reason that lasts.
  constexpr int kMaxRefusals = 3;
  constexpr std::chrono::milliseconds kPause{300};
  using Time = std::chrono::steady_clock;
  const auto deadline = Time::now() + std::chrono::seconds(AdminClientOptions::kDefaultWaitS);
  const auto key = FindOperatorKey(arguments.keys);
  if (!key) {
    return FailCommand("cluster", key.error().message(), kExitBadInput);
  }
  std::optional<NodeStatus> asked;
  bool has_agreed = false;
  for (int refusals = 0;;) {
    const SurveyedNode* const leader = LeaderOf(all);
    if (leader != nullptr && leader->status) {
      const bool is_same_term = asked && asked->term == leader->status->term;
      if (!is_same_term || !has_agreed) {
        asked = leader->status;
        const std::string& address = leader->addresses.rest;
        const auto response =
            AdminClient({address}, key).SendToNode(action.route, action.parameters);
        has_agreed = response && response->ok();
        refusals = (is_same_term ? refusals : 0) + (response && !has_agreed ? 1 : 0);
        if (!response || (!response->IsDefinite() && refusals < kMaxRefusals)) {
          PrintError("cluster", "checking after: " + StatusOfResponse(response).message());
        } else if (const int code = PrintNodeResponse(arguments, address, response);
                   code != 0 || action.is_done(all, *asked, has_agreed)) {
          return code;
        }
      }
    }
    if (Time::now() > deadline) {
      return FailCommand("cluster", asked ? "the members do not show the action's effect yet: "
                                            "check `lockstep cluster status`"
                                          : "no node accepts commands now");
    }
    std::this_thread::sleep_for(kPause);
    // Query each node directly, because any of them may be down.
    for (SurveyedNode& seen : all) {
      seen = QueryNode(seen.addresses);
    }
    if (asked && action.is_done(all, *asked, has_agreed)) {
      if (!has_agreed && !arguments.json) {
        fmt::print("the members show the action's effect\n");
      }
      return 0;
    }
  }
}

int SendStepDown(const ClusterArguments& arguments, std::vector<SurveyedNode> all) {
  const auto has_term_ended = [](const auto& members, const NodeStatus& asked, bool has_agreed) {
    const SurveyedNode* const leader = LeaderOf(members);
    return has_agreed ||
           (leader != nullptr && leader->status && leader->status->term != asked.term);
  };
  return SendWatchedAction(arguments, all, {.route = routes::kStepDown, .is_done = has_term_ended});
}

}  // namespace lockstep
