#include "apps/setup/operator_session.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <string>
#include <string_view>
#include <thread>

#include "apps/admin/admin_text.h"
#include "base/clock.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "net/http_request.h"
#include "net/tls/trust.h"
#include "node/cluster/cluster_survey.h"
#include "protocol/rules.h"
#include "sequencer/members/node_status.h"

namespace lockstep::setup {
namespace {

constexpr std::uint32_t kRequestLifeMs = 60'000;
constexpr std::int64_t kResendNs = 45 * kNsPerSecond;

}  // namespace

Result<OperatorSession> OperatorSession::Open(const std::string& directory, int wait_s) {
  const auto keys = ReadKeysFile(directory + "/keys.json");
  if (!keys) {
    return Error(StatusCode::kInvalidArgument, keys.error().message());
  }
  const auto members = ParseAddressList(ReadTextFile(directory + "/members.txt").value_or(""));
  if (!members) {
    return Error(StatusCode::kInvalidArgument,
                 directory + "/members.txt: " + members.error().message());
  }
  LOCKSTEP_RETURN_IF_ERROR(TrustOnly(directory + "/ca.pem"));
  OperatorSession session;
  session.keys_ = *keys;
  session.members_ = *members;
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
  for (std::size_t at = 0; at < members_.size(); ++at) {
    MemberAddresses addresses;
    addresses.rest = members_[at];
    const SurveyedNode seen = QueryNode(addresses);
    trouble += "\n  " + members_[at] + ": ";
    if (!seen.status) {
      trouble += seen.trouble;
    } else if (!seen.status->takes_commands) {
      trouble +=
          seen.status->waits_for.empty() ? RoleName(seen.status->role) : seen.status->waits_for;
    } else if (seen.status->rules < kRulesOfSolvency) {
      // A symbol that is created under earlier rules lacks the default limits.
      trouble += "leads, but has not activated the newest rules";
    } else {
      leader_ = at;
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
  const SystemClock clock;
  const RestRequest request =
      MakeSignedRequest(method, path, parameters, key, clock.WallNs() / kNsPerUs, kRequestLifeMs);
  const std::int64_t end_ns = clock.MonotonicNs() + kResendNs;
  while (clock.MonotonicNs() < end_ns) {
    const auto response = RestClient(leader()).Send(request);
    if (response && response->status == kHttpOk) {
      return response->body;
    }
    if (response && response->IsDefinite() && response->status != kHttpTemporaryRedirect) {
      return Error(response->body.contains("\"code\":-9003") ? StatusCode::kAlreadyExists
                                                             : StatusCode::kUnavailable,
                   AdminErrorText(static_cast<int>(response->status), response->body));
    }
    leader_ = (leader_ + 1) % members_.size();
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return Error(StatusCode::kUnavailable,
               "no leader responded to " + std::string(path) + ": repeat this command");
}

Status OperatorSession::Administer(RestMethod method, std::string_view path,
                                   const RestParameters& parameters) {
  const auto response = Send(keys_.admin, method, path, parameters);
  return response ? Status::Ok() : response.error();
}

}  // namespace lockstep::setup
