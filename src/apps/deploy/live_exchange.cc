#include "apps/deploy/live_exchange.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <expected>
#include <optional>
#include <ranges>
#include <string_view>
#include <thread>

#include "admin/api/admin_client.h"
#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_command.h"
#include "apps/deploy/service_keys.h"
#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "net/tls/trust.h"
#include "node/cluster/cluster_survey.h"
#include "node/config/exchange_config.h"
#include "node/config/member_secret.h"
#include "protocol/rules.h"
#include "protocol/text/json_reader.h"
#include "sequencer/members/join_gate.h"
#include "sequencer/members/node_status.h"

namespace lockstep::setup {
namespace {

Status NotYet(std::string why) { return {StatusCode::kUnavailable, std::move(why)}; }

std::optional<NodeStatus> StatusOfHost(const PlannedHost& host, const std::string& token = {}) {
  MemberAddresses addresses;
  addresses.token = token;
  addresses.rest = host.Url("https", kRestPort);
  return QueryNode(addresses).status;
}

// Empty unless the server responds with 200.
std::string PublicBody(const std::string& url, std::string_view path) {
  constexpr std::int64_t kTimeoutMs = 3'000;
  const auto response = RestClient(url).Send(MakePublicRequest(path), kTimeoutMs);
  return response && response->status == kHttpOk ? response->body : "";
}

// The Coordinators, or else the nodes of the home cluster.
std::vector<std::string> AdminAddresses(const Layout& layout) {
  const bool has_map = layout.HasCoordinators();
  std::vector<std::string> urls;
  for (const PlannedHost& host : has_map ? layout.HostsWith(&PlannedHost::runs_coordinator)
                                         : layout.MembersOf(layout.home())) {
    urls.push_back(host.Url("https", has_map ? kCoordinatorPort : kRestPort));
  }
  return urls;
}

// The first of those that is ready.
Result<std::string> FindAdminAddress(const Layout& layout) {
  const bool has_map = layout.HasCoordinators();
  for (const std::string& url : AdminAddresses(layout)) {
    if (!PublicBody(url, has_map ? "/healthz" : "/leaderz").empty()) {
      return url;
    }
  }
  return std::unexpected(NotYet(has_map ? "no Coordinator is ready" : "no member leads"));
}

// Returns the leader's address.
Result<std::string> FindClusterLeader(const std::vector<PlannedHost>& nodes) {
  for (const PlannedHost& host : nodes) {
    const auto status = StatusOfHost(host);
    if (status && status->takes_commands) {
      return status->rules >= kRulesOfRecords
                 ? Result<std::string>(host.Url("https", kRestPort))
                 : std::unexpected(
                       NotYet("cluster " + host.cluster + " has not activated rules 9"));
    }
  }
  return std::unexpected(NotYet("cluster " + nodes.front().cluster +
                                " has no leader that knows the operator's key. If its site is "
                                "lost, or a promotion is unfinished, see docs/recover/standby.md"));
}

// The hosts of both layouts, because an interrupted change may have replaced some.
std::vector<PlannedHost> NodesInEither(const Layout& applied, const Layout& layout,
                                       const std::string& cluster) {
  std::vector<PlannedHost> nodes = layout.NodesOf(cluster);
  std::ranges::stable_partition(
      nodes, [&](const PlannedHost& host) { return applied.FindHost(host.name) != nullptr; });
  for (const PlannedHost& host : applied.NodesOf(cluster)) {
    if (layout.FindHost(host.name) == nullptr) {
      nodes.push_back(host);
    }
  }
  return nodes;
}

}  // namespace

Result<LiveExchange> LiveExchange::Open(const std::string& directory, int wait_s) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, ReadSetupKeys(directory));
  LOCKSTEP_RETURN_IF_ERROR(TrustOnly(directory + "/ca.pem"));
  SetStatusKey(keys.admin);
  return LiveExchange(keys.admin, wait_s);
}

Status AwaitState(int wait_s, const std::function<Status()>& check, int quiet_s) {
  const SystemClock clock;
  const std::int64_t began_ns = clock.MonotonicNs();
  for (bool has_said = false;;) {
    Status status = check();
    const std::int64_t waited_ns = clock.MonotonicNs() - began_ns;
    if (status.code() != StatusCode::kUnavailable || waited_ns >= wait_s * kNsPerSecond) {
      return status;
    }
    if (waited_ns >= quiet_s * kNsPerSecond && !std::exchange(has_said, true)) {
      fmt::print(stderr, "waiting up to {} s: {}\n", wait_s, status.message());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
  }
}

std::set<std::string> LiveExchange::Serving(const std::vector<PlannedHost>& nodes) {
  std::vector<std::pair<const PlannedHost*, NodeStatus>> seen;
  std::optional<std::int64_t> committed;
  for (const PlannedHost& host : nodes) {
    if (auto status = StatusOfHost(host); status && status->phase == NodePhase::kServing) {
      committed = status->takes_commands ? status->committed : committed;
      seen.emplace_back(&host, std::move(*status));
    }
  }
  std::set<std::string> serving;
  if (!committed) {
    return serving;
  }
  // A follower has had time to apply what the leader had committed, unless it is behind or cut off.
  std::this_thread::sleep_for(std::chrono::milliseconds(300));
  for (const auto& [host, before] : seen) {
    const auto now = StatusOfHost(*host);
    if (now && now->applied >= *committed && !now->is_held && now->log_doubt.empty() &&
        (now->leader >= 0 || host->IsStandby())) {
      serving.insert(host->name);
    }
  }
  return serving;
}

bool LiveExchange::OtherLeads(const std::vector<PlannedHost>& members, const std::string& name) {
  return std::ranges::any_of(members, [&](const PlannedHost& host) {
    const auto status = host.name == name ? std::nullopt : StatusOfHost(host);
    return status && status->takes_commands;
  });
}

Status LiveExchange::CheckCopies(const std::vector<PlannedHost>& nodes,
                                 const std::string& secret_file) {
  // A node that waits to join accepts no operator's key yet.
  ExchangeConfig as_member;
  as_member.auth.secret = secret_file;
  const std::string token = StatusToken(as_member);
  const auto first = StatusOfHost(nodes.front(), token);
  if (!first) {
    return NotYet(nodes.front().name + " does not show its status");
  }
  if (!RunsAlone(*first)) {
    return Status::Ok();  // an interrupted change has restarted it already
  }
  for (const PlannedHost& host : nodes | std::views::drop(1)) {
    const auto status = host.IsStandby() ? std::nullopt : StatusOfHost(host, token);
    const bool has_copy = status && status->log && status->log_base == first->log_base &&
                          status->log->end.position > std::max(first->log_base, first->log_start);
    if (host.IsStandby() ? !Serving(nodes).contains(host.name) : !has_copy) {
      return NotYet(host.name + " has not yet copied the data of " + nodes.front().name);
    }
  }
  return Status::Ok();
}

Result<LiveState> LiveExchange::Survey(const Layout& applied, const Layout& layout) const {
  LiveState live;
  LOCKSTEP_RETURN_IF_ERROR(Await([&] { return SurveyOnce(applied, layout, live = {}); }));
  return live;
}

Status LiveExchange::SurveyOnce(const Layout& applied, const Layout& layout,
                                LiveState& live) const {
  for (const PlannedCluster& cluster : applied.clusters) {
    if (layout.FindCluster(cluster.name) == nullptr) {
      continue;
    }
    const std::vector<PlannedHost> nodes = NodesInEither(applied, layout, cluster.name);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto leader, FindClusterLeader(nodes));
    live.serving.merge(Serving(nodes));
    // Only now, because the leader may be a promoted standby that has just started.
    for (const PlannedHost& host : applied.NodesOf(cluster.name)) {
      const auto status = host.IsStandby() ? StatusOfHost(host) : std::nullopt;
      if (status && status->member >= 0 && status->role != ClusterRole::kStandby) {
        live.promoted.insert(host.name);
      }
      // An interrupted change may be restarting it, and its silence says nothing about its role.
      if (host.IsStandby() && !status && layout.MembersOf(cluster.name).front().name == host.name) {
        return NotYet("the cluster cannot move to " + host.name + ", whose node does not respond");
      }
    }
    if (cluster.name == applied.home()) {
      LOCKSTEP_RETURN_IF_ERROR(ReadHome(leader, live));
    }
    const rapidjson::Document futures = ParseJson(PublicBody(leader, "/fapi/v1/exchangeInfo"));
    JsonReader(futures).TakeEach("symbols", [&](JsonReader contract) {
      live.contracts.insert(contract.Text("pair") + ".P");
    });
  }
  if (!layout.HasCoordinators()) {
    return Status::Ok();
  }
  // An interrupted change may have started the first Coordinators, or replaced the only one.
  auto address = FindAdminAddress(layout);
  if (!address && applied.HasCoordinators()) {
    LOCKSTEP_ASSIGN_OR_RETURN(address, FindAdminAddress(applied));
  }
  if (address) {
    const auto map = ParsePartitionMap(PublicBody(*address, routes::kMap.path));
    if (!map) {
      return NotYet(*address + " shows no map");
    }
    live.map = *map;
  }
  return Status::Ok();
}

Status LiveExchange::ReadHome(const std::string& leader, LiveState& live) const {
  AdminClient client({leader}, key_, {.wait_s = 0});  // Survey looks for the leader again
  const auto read = [&](AdminEndpointId list, const auto& take) {
    const auto response = RequireOk(client.Send(list));
    if (!response || !response->json.IsArray()) {
      return NotYet(leader + ": " + (response ? "no list" : response.error().message()));
    }
    JsonReader(response->json).ForEachOf(&response->json, "rows", take);
    return Status::Ok();
  };
  LOCKSTEP_RETURN_IF_ERROR(read(AdminEndpointId::kAssets, [&](JsonReader& row) {
    live.assets[std::string(row.Text("asset"))] = {.id = row.Number("assetId"),
                                                   .scale = row.Number("scale")};
    row.Take("formerNames", live.former_assets);
  }));
  return read(AdminEndpointId::kSymbols, [&](JsonReader& row) {
    live.symbol_ids[std::string(row.Text("symbol"))] = row.Number("symbolId");
  });
}

bool LiveExchange::RequestStepDown(const PlannedHost& host) const {
  const auto status = StatusOfHost(host);
  if (!status || !status->takes_commands) {
    return false;
  }
  AdminClient client({host.Url("https", kRestPort)}, key_, {.wait_s = 0});
  return RequireOk(client.SendToNode(routes::kStepDown)).has_value();
}

Status LiveExchange::Administer(const Layout& layout, const AdminWords& words) const {
  return Await([&]() -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto ready, FindAdminAddress(layout));
    const AdminStatus status = RunAdminCommand(
        fmt::format("{},{}", ready, fmt::join(AdminAddresses(layout), ",")), key_, wait_s_, words);
    if (status.ok() || (words[1] == "create" && status.api_code() == admin_code::kAlreadyExists)) {
      return Status::Ok();
    }
    // Anything else passes: the key, an asset or the action has not yet reached every part.
    const bool is_refused = status.http_status() == kHttpBadRequest ||
                            status.NeedsSecondOperator() ||
                            status.code() == StatusCode::kInvalidArgument;
    return {is_refused ? StatusCode::kIoError : StatusCode::kUnavailable, status.message()};
  });
}

}  // namespace lockstep::setup
