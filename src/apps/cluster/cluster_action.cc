#include "apps/cluster/cluster_action.h"

#include <fmt/format.h>

#include "admin/api/operator_client.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "base/exit_codes.h"

namespace lockstep {

int SendNodeAction(const ClusterArguments& arguments, const std::string& address,
                   std::string_view path, const RestParameters& parameters) {
  const auto key = FindOperatorKey(arguments.keys);
  const auto response = OperatorClient(address, key).SendToNode(path, parameters);
  if (!response) {
    return FailCommand("cluster", response.error().message(), key ? kExitFailed : kExitBadInput);
  }
  if (response->status != 200) {
    return FailCommand(
        "cluster",
        address + ": " + AdminErrorText(static_cast<int>(response->status), response->body));
  }
  if (arguments.json) {
    fmt::print("{}\n", response->body);
  } else {
    fmt::print("{}: {}", address, AdminText(AdminView::kAction, response->body));
  }
  return 0;
}

}  // namespace lockstep
