// lockstep admin: a Coordinator's clusters, placements, migrations and queued actions.
#include <CLI/CLI.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_route.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "apps/admin/migration_client.h"
#include "apps/admin/procedure_commands.h"
#include "base/status.h"
#include "client/routing/partition_map.h"
#include "net/address.h"

namespace lockstep {
namespace {

// Adds the arguments of a migration command: what to migrate, and the target cluster.
void AddMigration(
    const AdminBuilder& build, CLI::App& command, const char* name_help,
    const std::function<int(const AdminArguments&, const std::string&, const std::string&)>& run) {
  const SharedAdminArguments& arguments = build.arguments();
  const auto names = std::make_shared<std::pair<std::string, std::string>>();
  command.add_option("name", names->first, name_help)->required();
  command.add_option("--to", names->second, "Target cluster, as named in the Coordinator's map")
      ->required();
  build.Calls(command,
              [arguments, names, run] { return run(*arguments, names->first, names->second); });
}

// Converts one "127.0.0.1:8080/127.0.0.1:9001" per node (prefixed with https:// for TLS) to the
// JSON that the Coordinator accepts.
Result<std::string> NodesJson(const std::vector<std::string>& addresses) {
  std::vector<PartitionNode> nodes;
  for (const std::string& text : addresses) {
    const std::size_t scheme = text.find("://");
    const std::size_t slash = text.find('/', scheme == std::string::npos ? 0 : scheme + 3);
    LOCKSTEP_ASSIGN_OR_RETURN(const auto http, ParseAddress(text.substr(0, slash)));
    const auto sbe = ParseAddress(slash == std::string::npos ? "" : text.substr(slash + 1));
    if (!sbe) {
      return Error(sbe.error().code(), "'" + text +
                                           "' is not HTTP/SBE, such as "
                                           "127.0.0.1:8080/127.0.0.1:9001: " +
                                           sbe.error().message());
    }
    nodes.push_back(NodeAt(static_cast<std::int32_t>(nodes.size()), http.HostAndPort(),
                           sbe->HostAndPort(), http.IsSecure()));
  }
  return ToJson(nodes);
}

}  // namespace

void AddPlacementSubcommands(const AdminBuilder& build, CLI::App& symbol) {
  CLI::App& place =
      *symbol.add_subcommand("place", "Add an existing market to a Coordinator's map");
  build.Argument(place, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Option(place, "--id", "symbolId", "The market's id in its cluster", true);
  build.Option(place, "--cluster", "cluster", "The cluster's name in the Coordinator's map", true);
  build.Sends(place, routes::kPlaceSymbol);
  CLI::App& displace =
      *symbol.add_subcommand("displace", "Remove a market from a Coordinator's map");
  build.Argument(displace, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Sends(displace, routes::kDisplaceSymbol);

  CLI::App& move =
      *symbol.add_subcommand("move", "Migrate a market and its open orders to another cluster");
  AddMigration(build, move, "Symbol, e.g. BTCUSDT", MigrateSymbol);
  CLI::App& stay = *symbol.add_subcommand("stay", "Abort a market's migration");
  build.Argument(stay, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Sends(stay, routes::kAbortMigration);
}

void AddClusterSubcommands(const AdminBuilder& build) {
  const SharedAdminArguments& arguments = build.arguments();
  CLI::App& cluster = build.Group("cluster", "Manage the clusters in a Coordinator's map");
  CLI::App& set = *cluster.add_subcommand("set", "Add a cluster, or change its addresses");
  build.Argument(set, "name", "cluster", "Cluster name, e.g. A");
  const auto nodes = std::make_shared<std::vector<std::string>>();
  set.add_option("nodes", *nodes,
                 "HTTP and SBE address of each node, in member id order: HOST:PORT/HOST:PORT; "
                 "prefix with https:// for TLS")
      ->required();
  set.parse_complete_callback([arguments, nodes] {
    const auto json = NodesJson(*nodes);
    if (!json) {
      throw CLI::ValidationError("nodes", json.error().message());
    }
    arguments->parameters.emplace_back("nodes", *json);
  });
  build.Sends(set, routes::kSetCluster);
  CLI::App& remove =
      *cluster.add_subcommand("remove", "Remove a cluster that owns no market and holds no funds");
  build.Argument(remove, "name", "cluster", "Cluster name, e.g. A");
  remove.add_flag_callback(
      "--abandon", [arguments] { arguments->parameters.emplace_back("abandon", "true"); },
      "Give up the customers' funds and open transfers of a cluster that is permanently lost");
  build.Sends(remove, routes::kRemoveCluster);
  CLI::App& drain =
      *cluster.add_subcommand("drain", "Migrate all of a cluster's markets to another cluster");
  const CLI::Option* const funds =
      drain.add_flag("--funds")->description("Also transfer all free balances to that cluster");
  AddMigration(
      build, drain, "Cluster name, e.g. A",
      [funds](const AdminArguments& given, const std::string& from, const std::string& to) {
        const int code = DrainCluster(given, from, to);
        return code == 0 && funds->as<bool>() ? MoveFreeBalances(given, from, to) : code;
      });
  CLI::App& custody = *cluster.add_subcommand(
      "custody", "Name the cluster for deposits and withdrawals; this cannot be changed");
  build.Argument(custody, "name", "cluster", "Cluster name, e.g. A");
  build.Sends(custody, routes::kSetCustodyCluster);

  CLI::App& actions =
      build.Command("actions", "List the actions that have not reached every cluster yet");
  actions.add_flag_callback(
      "--all", [arguments] { arguments->parameters.emplace_back("all", "true"); },
      "List the last 100 actions instead, whatever their state");
  build.Sends(actions, routes::kQueuedActions, AdminView::kActions);
}

}  // namespace lockstep
