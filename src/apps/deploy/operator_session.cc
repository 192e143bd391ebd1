#include "apps/deploy/operator_session.h"

#include <chrono>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#include <thread>

#include "admin/api/operator_client.h"
#include "apps/admin/admin_text.h"
#include "base/clock.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "net/http_request.h"
#include "net/tls/trust.h"
#include "node/cluster/cluster_survey.h"
#include "protocol/rules.h"
#include "sequencer/members/node_status.h"

namespace lockstep::setup {

Result<OperatorSession> OperatorSession::Open(const std::string& directory, int wait_s,
                                              std::vector<std::string> members) {
  const auto keys = ReadKeysFile(directory + "/keys.json");
  if (!keys) {
    return Error(StatusCode::kInvalidArgument, keys.error().message());
  }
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
  session.keys_ = *keys;
  session.members_ = std::move(members);
  const SystemClock clock;
  const std::int64_t end_ns = clock.MonotonicNs() + wait_s * kNsPerSecond;
  for (bool is_first = true;; is_first = false) {
    const std::string trouble = session.FindLeader();
    if (trouble.empty()) {
      return session;
    }
    if (clock.MonotonicNs() >= end_ns) {
      return Error(StatusCode::kUnavailable, "the cluster is not ready:" + trouble);
    }
    if (is_first) {
      std::fprintf(stderr, "waiting up to %d s for the cluster:%s\n", wait_s, trouble.c_str());
    }
    std::this_thread::sleep_for(std::chrono::seconds(1));
  }
}

std::string OperatorSession::FindLeader() {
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
      const Status known = Administer(RestMethod::kGet, "/admin/v1/operator", {});
      if (known.ok()) {
        return {};
      }
      trouble += known.message() + " Can this node reach the Auth service?";
    }
  }
  return trouble;
}

Result<std::string> OperatorSession::Send(const Credentials& key, RestMethod method,
                                          std::string_view path, const RestParameters& parameters) {
  const bool uses_edge = !edges_.empty() && key.api_key != keys_.admin.api_key;
  OperatorClient client(uses_edge ? edges_.front() : leader_, key);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, client.SendToLeader(uses_edge ? edges_ : members_,
                                                                     method, path, parameters));
  leader_ = uses_edge ? leader_ : client.address();
  if (response.status != kHttpOk) {
    return Error(response.body.contains("\"code\":-9003") ? StatusCode::kAlreadyExists
                                                          : StatusCode::kUnavailable,
                 AdminErrorText(static_cast<int>(response.status), response.body));
  }
  return response.body;
}

Status OperatorSession::Administer(RestMethod method, std::string_view path,
                                   const RestParameters& parameters) {
  const auto response = Send(keys_.admin, method, path, parameters);
  return response ? Status::Ok() : response.error();
}

}  // namespace lockstep::setup
