#include "apps/deploy/operator_session.h"

#include <algorithm>
#include <string>

#include "admin/api/admin_client.h"
#include "admin/api/admin_endpoint.h"
#include "apps/deploy/live_exchange.h"
#include "apps/deploy/service_keys.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "net/tls/trust.h"
#include "node/cluster/cluster_survey.h"
#include "protocol/rules.h"
#include "sequencer/members/node_status.h"

namespace lockstep::setup {

Result<OperatorSession> OperatorSession::Open(const std::string& directory, int wait_s,
                                              std::vector<std::string> members) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadSetupKeys(directory));
  if (members.empty()) {
    const auto listed = ParseAddressList(ReadTextFile(directory + "/members.txt").value_or(""));
    if (!listed) {
      return Error(StatusCode::kInvalidArgument,
                   directory + "/members.txt: " + listed.error().message());
    }
    members = *listed;
  }
  LOCKSTEP_RETURN_IF_ERROR(TrustOnly(directory + "/ca.pem"));
  OperatorSession session;
  session.keys_ = keys;
  session.members_ = std::move(members);
  LOCKSTEP_RETURN_IF_ERROR(AwaitState(wait_s, [&] { return session.FindLeader(); }, 0));
  return session;
}

Status OperatorSession::FindLeader() {
  SetStatusKey(keys_.admin);
  std::string trouble;
  for (const std::string& member : members_) {
    MemberAddresses addresses;
    addresses.rest = member;
    const SurveyedNode seen = QueryNode(addresses);
    trouble += "\n  " + member + ": ";
    if (!seen.status) {
      trouble += seen.trouble;
    } else if (!seen.status->takes_commands) {
      trouble +=
          seen.status->waits_for.empty() ? RoleName(seen.status->role) : seen.status->waits_for;
    } else if (seen.status->rules < kRulesOfSolvency) {
      // A symbol that is created under earlier rules lacks the default limits.
      trouble += "leads, but has not activated the newest rules";
    } else {
      leader_ = member;
      const AdminStatus known = StatusOfResponse(
          AdminClient({member}, keys_.admin, {.wait_s = 0}).Send(AdminEndpointId::kOperator));
      if (known.ok()) {
        return {};
      }
      trouble += known.message() + " Can this node reach the Auth service?";
    }
  }
  return {StatusCode::kUnavailable, "the cluster is not ready:" + trouble};
}

AdminResult<AdminResponse> OperatorSession::Send(const Credentials& key, AdminRoute route,
                                                 const RestParameters& parameters) {
  const bool uses_edge = !edges_.empty() && key.api_key != keys_.admin.api_key;
  std::vector<std::string> addresses = uses_edge ? edges_ : members_;
  std::ranges::rotate(addresses, std::ranges::find(addresses, leader_));
  AdminClient client(std::move(addresses), key);
  auto response = RequireOk(client.Send(route, parameters));
  leader_ = uses_edge ? leader_ : client.address();
  if (!response && response.error().api_code() == admin_code::kAlreadyExists) {
    return Error(StatusCode::kAlreadyExists, response.error().message());
  }
  return response;
}

AdminStatus OperatorSession::Administer(AdminRoute route, const RestParameters& parameters) {
  const auto response = Send(keys_.admin, route, parameters);
  return response ? AdminStatus() : response.error();
}

}  // namespace lockstep::setup
