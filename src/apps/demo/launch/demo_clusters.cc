#include "apps/demo/launch/demo_clusters.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <random>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/demo/launch/demo_perpetual.h"
#include "apps/demo/launch/demo_ports.h"
#include "apps/demo/launch/demo_processes.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "protocol/rules.h"
#include "protocol/text/json_reader.h"
#include "sequencer/members/node_status.h"

namespace lockstep {
namespace {

constexpr int kCoordinatorPortOffset = 60;
constexpr int kAuthPortOffset = 70;
constexpr int kNodesPortOffset = 80;
constexpr int kPortsPerNode = 10;
constexpr int kMaxDemoNodes = 3;
// The last command of `--dev --dev-feeds` creates this account.
constexpr std::string_view kLastDevAccount = "903";
// More than nine nodes need with the settings below.
constexpr std::uintmax_t kDriversBytes = std::uintmax_t{1} << 30U;

// The body of a response with status 200; empty: there was none.
std::string FetchBody(const std::string& address, std::string_view path) {
  const auto response = RestClient(address).Send(MakePublicRequest(path));
  return response && response->status == 200 ? response->body : "";
}

std::string TomlString(std::string_view text) {
  std::string quoted = "\"";
  for (const char c : text) {
    const bool is_plain = c != '"' && c != '\\' && c != '\x7F' && (c < 0 || c >= ' ');
    quoted += is_plain ? std::string(1, c) : fmt::format("\\u{:04x}", static_cast<int>(c));
  }
  return quoted + "\"";
}

}  // namespace

DemoClusters::DemoClusters(DemoProcesses& processes, const std::string& directory, int first_port,
                           int nodes)
    : processes_(processes), directory_(directory), first_port_(first_port), nodes_(nodes) {}

DemoClusters::~DemoClusters() {
  processes_.StopAll();
  std::error_code ignored;
  std::filesystem::remove_all(drivers_directory_, ignored);
}

std::string DemoClusters::edge() const { return LoopbackAddress(first_port_); }
std::string DemoClusters::coordinator() const {
  return LoopbackAddress(first_port_ + kCoordinatorPortOffset);
}
std::string DemoClusters::auth() const { return LoopbackAddress(first_port_ + kAuthPortOffset); }

int DemoClusters::FirstPortOf(std::string_view cluster, int member) const {
  const int node = (cluster.front() - 'A') * kMaxDemoNodes + member;
  return first_port_ + kNodesPortOffset + node * kPortsPerNode;
}

std::string DemoClusters::HttpAddress(std::string_view cluster, int member) const {
  return LoopbackAddress(FirstPortOf(cluster, member));
}

std::string DemoClusters::NodeName(std::string_view cluster, int member) {
  return fmt::format("{}/node{}", cluster, member);
}

Status DemoClusters::Start() {
  LOCKSTEP_RETURN_IF_ERROR(StartAuth());
  LOCKSTEP_RETURN_IF_ERROR(StartNodes());
  LOCKSTEP_RETURN_IF_ERROR(StartCoordinator());
  return StartEdge();
}

Status DemoClusters::StartAuth() {
  const std::string secret = directory_ + "/feed-secret";
  const std::string data = directory_ + "/auth";
  LOCKSTEP_RETURN_IF_ERROR(processes_.Run({"auth", "feed-secret", secret}));
  // The nodes and the edge relay their visitors' requests, so the service trusts them as proxies.
  LOCKSTEP_RETURN_IF_ERROR(processes_.StartAndAwait(
      "auth", {"auth", "--data", data, "serve", "--listen", auth(), "--feed-secret", secret,
               "--trusted-proxies", "127.0.0.1"}));
  // The service does not know the keys of --dev, so the operator console needs one of its own.
  // Nobody needs the operator's password.
  std::random_device random;
  LOCKSTEP_RETURN_IF_ERROR(processes_.Run(
      {"auth", "--data", data, "user", "create", "demo-operator", "--operator"},
      fmt::format("{:08x}{:08x}{:08x}{:08x}\n", random(), random(), random(), random())));
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto key, processes_.Output({"auth", "--data", data, "key", "create", "demo-operator",
                                         "--permissions", "READ,ADMIN"}));
  const std::string path = directory_ + "/operator-key.env";
  const FileDescriptor file(
      open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR));
  return file.IsOpen() ? WriteAt(file.get(), path, std::as_bytes(std::span(key)), 0)
                       : IoError(path, "open", errno);
}

std::string DemoClusters::NodeSettings(std::string_view cluster, int member) const {
  const int port = FirstPortOf(cluster, member);
  std::string text = fmt::format(
      "[exchange]\nlisten = \"{}\"\nsbe = \"{}\"\ndata = {}\nkeys = {}\n"
      "reject_unfilled_fok = true\n\n"
      "[coordinator]\nservice = \"{}\"\ncluster = \"{}\"\n\n"
      "[auth]\nservice = \"{}\"\nsecret = {}\n",
      LoopbackAddress(port), LoopbackAddress(port + 1),
      TomlString(directory_ + "/" + NodeName(cluster, member)), TomlString(keys_directory()),
      coordinator(), cluster, auth(), TomlString(directory_ + "/feed-secret"));
  if (nodes_ == 1) {
    return text;
  }
  text += fmt::format("\n[cluster]\nmember = {}\nlog_term_mib = 2\ndriver_directory = {}\n", member,
                      TomlString(fmt::format("{}/{}{}", drivers_directory_, cluster, member)));
  for (int id = 0; id < nodes_; ++id) {
    const int first = FirstPortOf(cluster, id);
    text += fmt::format(
        "\n[[cluster.members]]\nid = {}\nhost = \"127.0.0.1\"\nport = {}\nrest = \"{}\"\n"
        "sbe = \"{}\"\n",
        id, first + 2, LoopbackAddress(first), LoopbackAddress(first + 1));
  }
  return text;
}

Status DemoClusters::StartNodes() {
  // A container has little shared memory unless it was given more. Files on disk work too.
  std::error_code error;
  const bool has_room = access("/dev/shm", W_OK) == 0 &&
                        std::filesystem::space("/dev/shm", error).available >= kDriversBytes;
  std::string drivers = (has_room && !error ? "/dev/shm" : directory_) + "/lockstep-demo-XXXXXX";
  if (mkdtemp(drivers.data()) == nullptr) {
    return IoError(drivers, "mkdtemp", errno);
  }
  drivers_directory_ = drivers;

  for (const std::string_view cluster : kDemoClusterNames) {
    LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(fmt::format("{}/{}", directory_, cluster)));
    const char* const symbol = cluster == "A" ? "BTCUSDT" : cluster == "B" ? "ETHUSDT" : "none";
    for (int member = 0; member < nodes_; ++member) {
      const std::string name = NodeName(cluster, member);
      const std::string settings = fmt::format("{}/{}.toml", directory_, name);
      LOCKSTEP_RETURN_IF_ERROR(ReplaceTextFile(settings, NodeSettings(cluster, member)));
      LOCKSTEP_RETURN_IF_ERROR(
          processes_.Start(name, {nodes_ == 1 ? "exchange" : "node", "--dev", "--dev-feeds",
                                  "--dev-symbols", symbol, "--config", settings}));
    }
  }
  for (const std::string_view cluster : kDemoClusterNames) {
    for (int member = 0; member < nodes_; ++member) {
      LOCKSTEP_RETURN_IF_ERROR(processes_.AwaitReady(NodeName(cluster, member)));
    }
    LOCKSTEP_RETURN_IF_ERROR(AwaitDevMarket(cluster));
  }
  return Status::Ok();
}

// A node is ready before its cluster has a leader, which then creates the assets and accounts, and
// activates the rules, in either order.
Status DemoClusters::AwaitDevMarket(std::string_view cluster) const {
  return processes_.Await(fmt::format("cluster {} to open its market", cluster), [&] {
    const std::optional<int> leader = nodes_ == 1 ? 0 : SettledLeader(cluster);
    return leader &&
           StatusOfResponse(DemoAdminClient(HttpAddress(cluster, *leader), keys_directory())
                                .SendToNode(AdminEndpointId::kAccount,
                                            RestParameters().Add("accountId", kLastDevAccount)))
               .ok();
  });
}

Status DemoClusters::StartCoordinator() {
  LOCKSTEP_RETURN_IF_ERROR(processes_.StartAndAwait(
      "coordinator",
      {"coordinator", "--data", directory_ + "/coordinator", "--keys", keys_directory(), "--listen",
       coordinator(), "--auth", auth(), "--feed-secret", directory_ + "/feed-secret"}));
  AdminClient admin = DemoAdminClient(coordinator(), keys_directory());
  const auto send = [&](AdminRoute route, std::string_view cluster, RestParameters parameters) {
    return StatusOfResponse(admin.Send(route, parameters.Add("cluster", cluster)));
  };
  for (const std::string_view cluster : kDemoClusterNames) {
    std::vector<PartitionNode> nodes;
    for (int member = 0; member < nodes_; ++member) {
      const int port = FirstPortOf(cluster, member);
      nodes.push_back(NodeAt(member, LoopbackAddress(port), LoopbackAddress(port + 1), false));
    }
    LOCKSTEP_RETURN_IF_ERROR(
        send(routes::kSetCluster, cluster, RestParameters().Add("nodes", ToJson(nodes))));
  }
  LOCKSTEP_RETURN_IF_ERROR(send(routes::kSetCustodyCluster, "A", {}));
  LOCKSTEP_RETURN_IF_ERROR(send(routes::kPlaceSymbol, "A",
                                RestParameters().Add("symbol", "BTCUSDT").Add("symbolId", "1")));
  LOCKSTEP_RETURN_IF_ERROR(send(routes::kPlaceSymbol, "B",
                                RestParameters().Add("symbol", "ETHUSDT").Add("symbolId", "2")));
  return ListDemoPerpetual(admin, RestParameters().Add("symbolId", "3").Add("cluster", "C"));
}

Status DemoClusters::StartEdge() {
  LOCKSTEP_RETURN_IF_ERROR(processes_.StartAndAwait(
      "edge", {"edge", "--coordinator", coordinator(), "--listen", edge(), "--map",
               directory_ + "/edge-map", "--auth", auth(), "--whole-responses"}));
  return processes_.Await("the edge to serve both spot symbols", [this] {
    const rapidjson::Document tickers = ParseJson(FetchBody(edge(), "/api/v3/ticker/price"));
    int served = 0;
    JsonReader(tickers).ForEachOf(&tickers, "tickers", [&](JsonReader& ticker) {
      served += ticker.Text("symbol") == "BTCUSDT" || ticker.Text("symbol") == "ETHUSDT" ? 1 : 0;
    });
    return served == 2;
  });
}

Result<PartitionMap> DemoClusters::FetchMap() const {
  return ParsePartitionMap(FetchBody(coordinator(), routes::kMap.path));
}

std::optional<int> DemoClusters::SettledLeader(std::string_view cluster) const {
  std::optional<int> leader;
  for (int member = 0; member < nodes_; ++member) {
    const auto status =
        ParseNodeStatus(FetchBody(HttpAddress(cluster, member), "/cluster/v1/status"));
    if (!status || status->phase != NodePhase::kServing || status->is_held ||
        status->rules < kNewestRules || status->leader < 0 ||
        status->leader != leader.value_or(status->leader) ||
        (status->leader == member ? !status->takes_commands
                                  : status->role != ClusterRole::kFollower)) {
      return std::nullopt;
    }
    leader = status->leader;
  }
  return leader;
}

}  // namespace lockstep
