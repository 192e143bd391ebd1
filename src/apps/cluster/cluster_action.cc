#include "apps/cluster/cluster_action.h"

#include <fmt/format.h>

#include <cstdint>
#include <utility>

#include "apps/admin/admin_text.h"
#include "apps/common/exit_codes.h"
#include "apps/common/operator_keys.h"
#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"

namespace lockstep {
namespace {

constexpr std::int64_t kActTimeoutMs = 10'000;
constexpr std::uint32_t kRecvWindowMs = 5'000;

}  // namespace

int ActOnNode(const ClusterArguments& arguments, const std::string& address, std::string_view path,
              RestParameters parameters) {
  const auto credentials = FindOperatorKey(arguments.keys);
  if (!credentials) {
    ComplainOfCluster(credentials.error().message());
    return kExitBadInput;
  }
  RestClient client(address);
  const auto answer =
      client.Send(MakeSignedRequest(RestMethod::kPost, path, std::move(parameters), *credentials,
                                    SystemClock().WallNs() / kNsPerUs, kRecvWindowMs),
                  kActTimeoutMs);
  if (!answer) {
    ComplainOfCluster(address + ": " + answer.error().message());
    return kExitFailed;
  }
  if (answer->status != 200) {
    ComplainOfCluster(address + ": " +
                      AdminErrorText(static_cast<int>(answer->status), answer->body));
    return kExitFailed;
  }
  if (arguments.json) {
    fmt::print("{}\n", answer->body);
  } else {
    fmt::print("{}: {}", address, AdminText(AdminView::kAct, answer->body));
  }
  return 0;
}

}  // namespace lockstep
