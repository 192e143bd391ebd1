#include "apps/cluster/cluster_action.h"

#include <fmt/format.h>

#include <cstdint>
#include <utility>

#include "apps/admin/admin_text.h"
#include "apps/common/operator_keys.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"

namespace lockstep {
namespace {

constexpr std::int64_t kActionTimeoutMs = 10'000;
constexpr std::uint32_t kRecvWindowMs = 5'000;

}  // namespace

int SendNodeAction(const ClusterArguments& arguments, const std::string& address,
                   std::string_view path, RestParameters parameters) {
  const auto credentials = FindOperatorKey(arguments.keys);
  if (!credentials) {
    PrintClusterError(credentials.error().message());
    return kExitBadInput;
  }
  RestClient client(address);
  const auto response =
      client.Send(MakeSignedRequest(RestMethod::kPost, path, std::move(parameters), *credentials,
                                    SystemClock().WallNs() / kNsPerUs, kRecvWindowMs),
                  kActionTimeoutMs);
  if (!response) {
    PrintClusterError(address + ": " + response.error().message());
    return kExitFailed;
  }
  if (response->status != 200) {
    PrintClusterError(address + ": " +
                      AdminErrorText(static_cast<int>(response->status), response->body));
    return kExitFailed;
  }
  if (arguments.json) {
    fmt::print("{}\n", response->body);
  } else {
    fmt::print("{}: {}", address, AdminText(AdminView::kAction, response->body));
  }
  return 0;
}

}  // namespace lockstep
