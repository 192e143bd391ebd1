#include "apps/cluster/cluster_action.h"

#include <fmt/format.h>

#include <utility>

#include "admin/api/admin_client.h"
#include "admin/api/admin_response.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "base/exit_codes.h"
#include "base/status.h"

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
  return PrintNodeResponse(arguments, address, client.SendToNode(route, parameters));
}

int SendLeaderAction(const ClusterArguments& arguments, std::vector<std::string> members,
                     AdminRoute route) {
  AdminClient client(std::move(members), FindOperatorKey(arguments.keys));
  const auto response = client.Send(route);
  return PrintNodeResponse(arguments, client.address(), response);
}

}  // namespace lockstep
