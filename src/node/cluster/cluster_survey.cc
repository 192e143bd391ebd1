#include "node/cluster/cluster_survey.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "node/config/member_addresses.h"
#include "node/config/member_secret.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::int64_t kTimeoutMs = 3'000;

// A node that is starting, stopping or healing says so in its error response.
std::string DescribeError(const RestResponse& response) {
  const auto refusal = ReadJson<std::string>(response.body, "an error response",
                                             [](JsonReader& reader, std::string& text) {
                                               text = reader.Text("msg");
                                               return Status::Ok();
                                             });
  return fmt::format("responds {}: {}", response.status,
                     refusal.value_or("not a node of a cluster?"));
}

std::optional<Credentials>& StatusKey() {
  static std::optional<Credentials> key = EnvironmentKey();
  return key;
}

SurveyedNode AskForStatus(const MemberAddresses& addresses, const RestRequest& request) {
  const SystemClock clock;
  SurveyedNode seen{.addresses = addresses, .status = {}, .json = {}, .trouble = {}};
  RestClient client(addresses.HttpAddress());
  const std::int64_t sent_ns = clock.WallNs();
  auto response = client.Send(request, kTimeoutMs);
  const std::int64_t middle_ns = sent_ns + (clock.WallNs() - sent_ns) / 2;
  if (!response) {
    seen.trouble = response.error().message();
    return seen;
  }
  if (response->status != 200) {
    seen.trouble = DescribeError(*response);
    return seen;
  }
  auto status = ParseNodeStatus(response->body);
  if (!status) {
    seen.trouble = status.error().message();
    return seen;
  }
  if (status->is_public_part) {
    seen.trouble = kOnlyPublicStatus;
    seen.public_part = std::move(*status);
    return seen;
  }
  seen.json = std::move(response->body);
  seen.clock_offset_ns = status->wall_ns - middle_ns;
  seen.status = std::move(*status);
  return seen;
}

}  // namespace

std::vector<MemberAddresses> MemberAddressesOf(const ExchangeConfig& config) {
  std::vector<MemberAddresses> addresses;
  addresses.reserve(config.members.size());
  for (const ClusterMember& member : config.members) {
    addresses.push_back({.id = member.id,
                         .rest = member.rest,
                         .sbe = member.sbe,
                         .peer = member.peer_port == 0 ? "" : PeerAddressOf(member)});
  }
  return addresses;
}

std::vector<MemberAddresses> MembersOf(const ExchangeConfig& config, bool with_own) {
  std::vector<MemberAddresses> members = MemberAddressesOf(config);
  std::erase_if(members,
                [&](const MemberAddresses& one) { return !with_own && one.id == config.member; });
  const std::string token = StatusToken(config);
  for (MemberAddresses& member : members) {
    member.token = token;
  }
  return members;
}

bool IsReachedDirectly(const ExchangeConfig& config) {
  const auto own = std::ranges::find(config.members, config.member, &ClusterMember::id);
  if (own == config.members.end()) {
    return false;
  }
  const auto listen = ParseListenAddress(config.http_address);
  const auto rest = ParseAddress(own->rest);
  if (!listen || !rest || listen->port != rest->port) {
    return false;
  }
  const bool listens_everywhere = listen->host == "::" || listen->host == "0.0.0.0";
  return rest->host == (listens_everywhere ? own->host : listen->host);
}

void SetStatusKey(const Credentials& key) { StatusKey() = key; }

SurveyedNode QueryNode(const MemberAddresses& addresses) {
  constexpr char kPath[] = "/cluster/v1/status";
  constexpr std::uint32_t kRecvWindowMs = 60'000;
  RestRequest request = MakePublicRequest(kPath);
  request.api_key = addresses.token;
  const SurveyedNode seen = AskForStatus(addresses, request);
  const std::optional<Credentials>& credentials = StatusKey();
  return seen.public_part && credentials
             ? AskForStatus(addresses,
                            MakeSignedRequest(RestMethod::kGet, kPath, {}, *credentials,
                                              SystemClock().WallNs() / kNsPerUs, kRecvWindowMs))
             : seen;
}

const SurveyedNode* LeaderOf(const std::vector<SurveyedNode>& all) {
  const auto leader = std::ranges::find_if(
      all, [](const SurveyedNode& seen) { return seen.status && seen.status->takes_commands; });
  return leader == all.end() ? nullptr : &*leader;
}

}  // namespace lockstep
