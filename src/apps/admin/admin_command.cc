// lockstep admin: sends operator commands through the admin API. See docs/admin.md.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/admin/admin_text.h"
#include "apps/admin/migration_client.h"
#include "apps/common/exit_codes.h"
#include "apps/common/operator_keys.h"
#include "apps/common/subcommands.h"
#include "audit/audit_file.h"
#include "base/clock.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "routing/partition_map.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kRecvWindowMs = 5'000;
// Longer than for an order, because a command first waits for the audit log to reach the disk.
constexpr std::int64_t kTimeoutMs = 10'000;

struct AdminArguments {
  std::string http = "127.0.0.1:8080";
  std::string keys;
  bool json = false;
  // Request parameters that the selected subcommand sets itself.
  std::vector<std::pair<std::string, std::string>> parameters;
  struct BoundOption {
    const char* parameter;
    std::string value;
    CLI::Option* option;
  };
  std::list<BoundOption> options;  // across all subcommands
};
using SharedAdminArguments = std::shared_ptr<AdminArguments>;

void PrintAdminError(const std::string& text) { std::fprintf(stderr, "admin: %s\n", text.c_str()); }

int Send(const AdminArguments& arguments, const std::string& node, RestMethod method,
         std::string_view path, AdminView view) {
  const auto credentials = FindOperatorKey(arguments.keys);
  if (!credentials) {
    PrintAdminError(credentials.error().message());
    return kExitBadInput;
  }
  RestParameters parameters;
  for (const auto& [name, value] : arguments.parameters) {
    parameters.Add(name, value);
  }
  for (const AdminArguments::BoundOption& bound : arguments.options) {
    if (bound.option->count() != 0) {
      parameters.Add(bound.parameter, bound.value);
    }
  }
  RestClient client(node);
  const auto response =
      client.Send(MakeSignedRequest(method, path, std::move(parameters), *credentials,
                                    SystemClock().WallNs() / kNsPerUs, kRecvWindowMs),
                  kTimeoutMs);
  if (!response) {
    PrintAdminError(node + ": " + response.error().message());
    return response.error().code() == StatusCode::kInvalidArgument ? kExitBadInput : kExitFailed;
  }
  const bool done = response->status == 200;
  if (arguments.json) {
    std::printf("%s\n", response->body.c_str());
  } else if (done) {
    std::fputs(AdminText(view, response->body).c_str(), stdout);
  } else {
    PrintAdminError(AdminErrorText(static_cast<int>(response->status), response->body));
  }
  return done ? 0 : kExitFailed;
}

int VerifyAuditFile(const std::string& path) {
  const auto scan = ScanAuditFile(path, [](std::string_view, std::int64_t) {});
  if (!scan) {
    PrintAdminError(scan.error().message());
    return scan.error().code() == StatusCode::kNotFound ? kExitBadInput : kExitFailed;
  }
  std::printf("%llu lines, each follows from the one before; last hash %s\n",
              static_cast<unsigned long long>(scan->last.number), scan->last.hash.c_str());
  if (scan->torn_bytes != 0) {
    std::printf("%lld trailing bytes are not a complete line\n",
                static_cast<long long>(scan->torn_bytes));
  }
  return 0;
}

// Builds the tree of subcommands.
class Builder {
 public:
  Builder(CLI::App& admin, SharedAdminArguments arguments, int& exit_code)
      : admin_(admin), arguments_(std::move(arguments)), exit_code_(exit_code) {}

  CLI::App& Group(const char* name, const char* help) const {
    CLI::App& group = *admin_.add_subcommand(name, help);
    group.require_subcommand(1);
    return group;
  }

  // Adds a positional argument or a named option that becomes a request parameter.
  void Argument(CLI::App& command, const char* name, const char* parameter,
                const char* help) const {
    Add(command, name, parameter, help)->required();
  }
  void Option(CLI::App& command, const char* name, const char* parameter, const char* help,
              bool required = false) const {
    Add(command, name, parameter, help)->required(required);
  }
  void Fixed(CLI::App& command, const char* parameter, const char* value) const {
    command.parse_complete_callback([arguments = arguments_, parameter, value] {
      arguments->parameters.emplace_back(parameter, value);
    });
  }
  void Sends(CLI::App& command, RestMethod method, std::string_view path,
             AdminView view = AdminView::kAction) const {
    SendsTo(command, method, [path] { return path; }, view);
  }
  // For a path that depends on the given options.
  void SendsTo(CLI::App& command, RestMethod method, std::function<std::string_view()> path,
               AdminView view = AdminView::kAction) const {
    command.final_callback(
        [arguments = arguments_, &exit_code = exit_code_, method, path = std::move(path), view] {
          exit_code = Send(*arguments, arguments->http, method, path(), view);
        });
  }
  void Calls(CLI::App& command, std::function<int()> run) const {
    command.final_callback([&exit_code = exit_code_, run = std::move(run)] { exit_code = run(); });
  }

 private:
  CLI::Option* Add(CLI::App& command, const char* name, const char* parameter,
                   const char* help) const {
    AdminArguments::BoundOption& bound = arguments_->options.emplace_back(parameter, "", nullptr);
    bound.option = command.add_option(name, bound.value, help);
    return bound.option;
  }

  CLI::App& admin_;
  SharedAdminArguments arguments_;
  int& exit_code_;
};

void AddFilters(const Builder& build, CLI::App& command) {
  build.Option(command, "--tick-size", "tickSize", "Price increment");
  build.Option(command, "--min-price", "minPrice", "Minimum price");
  build.Option(command, "--max-price", "maxPrice", "Maximum price");
  build.Option(command, "--step-size", "stepSize", "Quantity increment");
  build.Option(command, "--min-qty", "minQty", "Minimum quantity");
  build.Option(command, "--max-qty", "maxQty", "Maximum quantity");
  build.Option(command, "--min-notional", "minNotional", "Minimum notional (price × quantity)");
  build.Option(command, "--max-notional", "maxNotional", "Maximum notional (price × quantity)");
  build.Option(command, "--bid-multiplier-up", "bidMultiplierUp",
               "Maximum bid price, as a multiple of the last price");
  build.Option(command, "--bid-multiplier-down", "bidMultiplierDown",
               "Minimum bid price, as a multiple of the last price");
  build.Option(command, "--ask-multiplier-up", "askMultiplierUp",
               "Maximum ask price, as a multiple of the last price");
  build.Option(command, "--ask-multiplier-down", "askMultiplierDown",
               "Minimum ask price, as a multiple of the last price");
  build.Option(command, "--max-num-orders", "maxNumOrders", "Maximum open orders per account");
  build.Option(command, "--max-num-algo-orders", "maxNumAlgoOrders",
               "Maximum open conditional orders per account");
  build.Option(command, "--max-num-iceberg-orders", "maxNumIcebergOrders",
               "Maximum open iceberg orders per account");
  build.Option(command, "--max-num-order-lists", "maxNumOrderLists",
               "Maximum open order lists per account");
  build.Option(command, "--max-position", "maxPosition",
               "Maximum base asset balance per account, including open buy orders");
  build.Option(command, "--price-range", "priceRange",
               "How far one order may move the price before an auction starts, e.g. 0.03");
}

void AddFees(const Builder& build, CLI::App& command) {
  build.Option(command, "--maker-fee", "makerFee", "Fraction of the traded amount, e.g. 0.001");
  build.Option(command, "--taker-fee", "takerFee",
               "Fraction of the traded amount; negative for a rebate");
}

void AddAssetCommands(const Builder& build) {
  CLI::App& asset = build.Group("asset", "Manage assets");
  CLI::App& create = *asset.add_subcommand("create", "Define an asset");
  build.Argument(create, "name", "asset", "Asset, e.g. BTC");
  build.Option(create, "--scale", "scale", "Decimal places in an amount, 0 to 8", true);
  build.Option(create, "--id", "assetId", "Asset id; default: the next free id");
  build.Sends(create, RestMethod::kPost, "/admin/v1/asset");
  build.Sends(*asset.add_subcommand("list", "List all assets"), RestMethod::kGet,
              "/admin/v1/assets", AdminView::kAssets);
}

// Context for the migration commands, whose own options are not request parameters.
MigrationContext ToMigrationContext(const SharedAdminArguments& arguments) {
  return {.coordinator = arguments->http,
          .is_quiet = arguments->json,
          .begin = [arguments](const std::string& symbol, const std::string& to) {
            AdminArguments request = *arguments;
            request.options.clear();
            request.parameters = {{"symbol", symbol}, {"to", to}};
            return Send(request, request.http, RestMethod::kPost, "/coordinator/v1/move",
                        AdminView::kAction);
          }};
}

// Adds the arguments of a migration command: what to migrate, and the target cluster.
void AddMigration(const Builder& build, const SharedAdminArguments& arguments, CLI::App& command,
                  const char* name_help,
                  int (*run)(const MigrationContext&, const std::string&, const std::string&)) {
  const auto names = std::make_shared<std::pair<std::string, std::string>>();
  command.add_option("name", names->first, name_help)->required();
  command.add_option("--to", names->second, "Target cluster, as named in the Coordinator's map")
      ->required();
  build.Calls(command, [arguments, names, run] {
    return run(ToMigrationContext(arguments), names->first, names->second);
  });
}

void AddSymbolCommands(const Builder& build, const SharedAdminArguments& arguments) {
  CLI::App& symbol = build.Group("symbol", "Manage markets, their status and trading rules");
  CLI::App& create = *symbol.add_subcommand("create", "Open a market");
  build.Argument(create, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Option(create, "--base", "baseAsset", "The asset that is bought and sold", true);
  build.Option(create, "--quote", "quoteAsset", "The asset that pays for it", true);
  build.Option(create, "--price-scale", "priceScale", "Decimal places in a price", true);
  build.Option(create, "--quantity-scale", "quantityScale", "Decimal places in a quantity", true);
  build.Option(create, "--status", "status", "Initial status; default: TRADING");
  build.Option(create, "--id", "symbolId", "Symbol id; default: the next free id");
  AddFilters(build, create);
  AddFees(build, create);
  build.Option(create, "--cluster", "cluster",
               "The market's cluster; a Coordinator requires this and --id");
  // When a Coordinator is embedded in an exchange process, /admin belongs to the exchange.
  build.SendsTo(create, RestMethod::kPost, [&create]() -> std::string_view {
    return create.count("--cluster") == 0 ? "/admin/v1/symbol" : "/coordinator/v1/symbol";
  });

  CLI::App& place =
      *symbol.add_subcommand("place", "Add an existing market to a Coordinator's map");
  build.Argument(place, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Option(place, "--id", "symbolId", "The market's id in its cluster", true);
  build.Option(place, "--cluster", "cluster", "The cluster's name in the Coordinator's map", true);
  build.Sends(place, RestMethod::kPut, "/coordinator/v1/placement");
  CLI::App& displace =
      *symbol.add_subcommand("displace", "Remove a market from a Coordinator's map");
  build.Argument(displace, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Sends(displace, RestMethod::kDelete, "/coordinator/v1/placement");

  CLI::App& move =
      *symbol.add_subcommand("move", "Migrate a market and its open orders to another cluster");
  AddMigration(build, arguments, move, "Symbol, e.g. BTCUSDT", MigrateSymbol);
  CLI::App& stay = *symbol.add_subcommand("stay", "Abort a market's migration");
  build.Argument(stay, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Sends(stay, RestMethod::kDelete, "/coordinator/v1/move");

  CLI::App& status = *symbol.add_subcommand("status", "Set a market's status");
  build.Argument(status, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Argument(status, "status", "status", "TRADING, POST_ONLY, CANCEL_ONLY, HALT or CLOSED");
  build.Sends(status, RestMethod::kPut, "/admin/v1/symbol/status");

  CLI::App& filters = *symbol.add_subcommand("filters", "Change filters; 0 disables a filter");
  build.Argument(filters, "name", "symbol", "Symbol, e.g. BTCUSDT");
  AddFilters(build, filters);
  build.Sends(filters, RestMethod::kPut, "/admin/v1/symbol/filters", AdminView::kRules);

  CLI::App& fees = *symbol.add_subcommand("fees", "Change fees");
  build.Argument(fees, "name", "symbol", "Symbol, e.g. BTCUSDT");
  AddFees(build, fees);
  build.Sends(fees, RestMethod::kPut, "/admin/v1/symbol/fees", AdminView::kRules);

  CLI::App& list = *symbol.add_subcommand("list", "List all markets, or show one");
  build.Option(list, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Sends(list, RestMethod::kGet, "/admin/v1/symbols", AdminView::kSymbols);
}

// Converts one "127.0.0.1:8080/127.0.0.1:9001" per node (prefixed with https:// for TLS) to the
// JSON that the Coordinator accepts.
Result<std::string> NodesJson(const std::vector<std::string>& addresses) {
  std::vector<PartitionNode> nodes;
  for (const std::string& text : addresses) {
    const std::size_t scheme = text.find("://");
    const std::size_t slash = text.find('/', scheme == std::string::npos ? 0 : scheme + 3);
    const auto http = ParseAddress(text.substr(0, slash));
    if (!http) {
      return std::unexpected(http.error());
    }
    const auto sbe = ParseAddress(slash == std::string::npos ? "" : text.substr(slash + 1));
    if (!sbe) {
      return Error(sbe.error().code(), "'" + text +
                                           "' is not HTTP/SBE, such as "
                                           "127.0.0.1:8080/127.0.0.1:9001: " +
                                           sbe.error().message());
    }
    const std::string place = http->HostAndPort();
    nodes.push_back({.node = static_cast<std::int32_t>(nodes.size()),
                     .rest = (http->IsSecure() ? "https://" : "http://") + place,
                     .web_socket = (http->IsSecure() ? "wss://" : "ws://") + place,
                     .sbe = (http->IsSecure() ? "tls://" : "") + sbe->HostAndPort()});
  }
  return ToJson(nodes);
}

void AddClusterCommands(const Builder& build, const SharedAdminArguments& arguments) {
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
  build.Sends(set, RestMethod::kPut, "/coordinator/v1/cluster");
  CLI::App& remove = *cluster.add_subcommand("remove", "Remove a cluster that owns no market");
  build.Argument(remove, "name", "cluster", "Cluster name, e.g. A");
  build.Sends(remove, RestMethod::kDelete, "/coordinator/v1/cluster");
  AddMigration(
      build, arguments,
      *cluster.add_subcommand("drain", "Migrate all of a cluster's markets to another cluster"),
      "Cluster name, e.g. A", DrainCluster);
}

void AddAccountProfileCommands(const Builder& build, CLI::App& account) {
  CLI::App& fees = *account.add_subcommand("fees", "Set custom fees for an account");
  build.Argument(fees, "id", "accountId", "Account id");
  AddFees(build, fees);
  build.Sends(fees, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& standard =
      *account.add_subcommand("standard-fees", "Return an account to the standard fees");
  build.Argument(standard, "id", "accountId", "Account id");
  build.Fixed(standard, "standard", "true");
  build.Sends(standard, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& group = *account.add_subcommand(
      "group", "Set the trade group, whose accounts count as one for self-trade prevention");
  build.Argument(group, "id", "accountId", "Account id");
  build.Argument(group, "group", "tradeGroupId", "Trade group id; 0: no group");
  build.Sends(group, RestMethod::kPut, "/admin/v1/account/group");

  CLI::App& tiers = build.Group("fees", "Manage volume-based fee tiers");
  CLI::App& tier = *tiers.add_subcommand("tier", "Set a tier");
  build.Argument(tier, "tier", "tier", "1 to 9; an account gets the highest tier it reaches");
  build.Option(tier, "--volume", "volume",
               "Required 30-day trading volume, in whole units; 0 removes the tier", true);
  build.Option(tier, "--asset", "asset", "The asset in which volume is measured, e.g. USDT", true);
  AddFees(build, tier);
  build.Sends(tier, RestMethod::kPut, "/admin/v1/fees/tier");
  build.Sends(*tiers.add_subcommand("list", "List all tiers"), RestMethod::kGet, "/admin/v1/fees",
              AdminView::kFeeTiers);
}

void AddContractCommands(const Builder& build) {
  CLI::App& contract = build.Group("contract", "Manage perpetual contracts");
  CLI::App& set = *contract.add_subcommand(
      "set", "Turn a symbol with no orders into a perpetual contract, or change a contract spec");
  build.Argument(set, "symbol", "symbol", "Contract, e.g. BTCUSDT.P");
  build.Option(set, "--feeds", "feeds",
               "Accounts that post prices, each with its weight: 1001:1,1002:1,1003:1:own", true);
  build.Option(set, "--tiers", "tiers",
               "Notional floor, max leverage and maintenance margin rate of each tier: "
               "0:125:0.004,50000:100:0.005");
  build.Option(set, "--fund", "fundAccountId",
               "For a new contract: id of a new account that shows the insurance fund's trades");
  build.Option(set, "--mark", "firstMark",
               "For a new contract: the mark price until the feeds supply one");
  build.Option(set, "--funding-hours", "fundingHours", "Funding interval in hours; default: 8");
  build.Option(set, "--funding-interest", "fundingInterest",
               "Funding interest rate; default: 0.0001");
  build.Option(set, "--funding-cap", "fundingCap", "Maximum funding rate; default: 0.003");
  build.Option(set, "--liquidation-fee", "liquidationFee", "Liquidation fee rate; default: 0.005");
  build.Sends(set, RestMethod::kPut, "/admin/v1/contract");
  CLI::App& delist = *contract.add_subcommand(
      "delist", "Close a contract permanently, after 30 minutes of reduce-only trading");
  build.Argument(delist, "symbol", "symbol", "Contract, e.g. BTCUSDT.P");
  build.Sends(delist, RestMethod::kDelete, "/admin/v1/contract");
}

void AddAccountCommands(const Builder& build) {
  CLI::App& account = build.Group("account", "Manage accounts");
  CLI::App& create = *account.add_subcommand("create", "Open an account");
  build.Argument(create, "id", "accountId", "Account id");
  build.Sends(create, RestMethod::kPost, "/admin/v1/account");
  CLI::App& show = *account.add_subcommand("show", "Show status, open orders and balances");
  build.Argument(show, "id", "accountId", "Account id");
  build.Sends(show, RestMethod::kGet, "/admin/v1/account", AdminView::kAccount);
  CLI::App& disable =
      *account.add_subcommand("disable", "Cancel the account's open orders and reject new ones");
  build.Argument(disable, "id", "accountId", "Account id");
  build.Fixed(disable, "status", "DISABLED");
  build.Sends(disable, RestMethod::kPut, "/admin/v1/account/status");
  CLI::App& enable = *account.add_subcommand("enable", "Allow the account to trade again");
  build.Argument(enable, "id", "accountId", "Account id");
  build.Fixed(enable, "status", "ACTIVE");
  build.Sends(enable, RestMethod::kPut, "/admin/v1/account/status");
  AddAccountProfileCommands(build, account);
}

void AddFundsCommand(const Builder& build, CLI::App& admin, const char* name, const char* help,
                     std::string_view path) {
  CLI::App& command = *admin.add_subcommand(name, help);
  build.Argument(command, "account", "accountId", "Account id");
  build.Argument(command, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(command, "amount", "amount", "Amount, e.g. 12.5");
  build.Option(command, "--source", "source",
               "The source that numbers the transactions, e.g. a bank or a blockchain", true);
  build.Option(command, "--number", "number",
               "Sequence number of this transaction at its source; each is applied only once",
               true);
  build.Sends(command, RestMethod::kPost, path);
}

void AddTransferCommands(const Builder& build, CLI::App& admin) {
  CLI::App& command = *admin.add_subcommand(
      "transfer", "Transfer an account's funds to its wallet on another cluster");
  build.Argument(command, "account", "accountId", "Account id");
  build.Argument(command, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(command, "amount", "amount", "Amount, e.g. 12.5");
  build.Option(command, "--to", "to", "Target cluster", true);
  build.Sends(command, RestMethod::kPost, "/admin/v1/transfer");
  CLI::App& list = *admin.add_subcommand("transfers", "List the transfers in progress");
  build.Option(list, "--cluster", "cluster", "Only transfers to and from this cluster");
  build.Sends(list, RestMethod::kGet, "/admin/v1/transfers", AdminView::kTransfers);
}

// The halt, cancel-only, resume and auction commands, for one market or for all.
struct KillSwitch {
  const char* name;
  const char* help;
  const char* status;
  const char* from;  // --all selects markets in this status; null: all but CLOSED
};

void AddKillSwitch(const Builder& build, CLI::App& admin, const SharedAdminArguments& arguments,
                   const KillSwitch& kill_switch) {
  CLI::App& command = *admin.add_subcommand(kill_switch.name, kill_switch.help);
  build.Fixed(command, "status", kill_switch.status);
  CLI::App& which = *command.add_option_group("markets");
  build.Option(which, "--symbol", "symbol", "One market");
  which.add_flag_callback(
      "--all",
      [arguments, from = kill_switch.from] {
        arguments->parameters.emplace_back("all", "true");
        if (from != nullptr) {
          arguments->parameters.emplace_back("from", from);
        }
      },
      kill_switch.from == nullptr ? "Every market that is not CLOSED" : "Every market in HALT");
  which.require_option(1);
  build.Sends(command, RestMethod::kPut, "/admin/v1/symbol/status");
}

// Revocations are not shared between nodes, so `revoke` sends its request to each node.
void AddAdminKeyCommands(const Builder& build, const SharedAdminArguments& arguments) {
  CLI::App& key = build.Group("key", "Manage API keys directly on the nodes");
  CLI::App& revoke =
      *key.add_subcommand("revoke", "Revoke a key immediately, with or without the Auth service");
  build.Argument(revoke, "key", "key", "The apiKey");
  auto nodes = std::make_shared<std::vector<std::string>>();
  revoke
      .add_option("--node", *nodes,
                  "HTTP address:port of a node, instead of --http; may be repeated")
      ->delimiter(',');
  build.Calls(revoke, [arguments, nodes] {
    if (nodes->empty()) {
      nodes->push_back(arguments->http);
    }
    int worst = 0;
    for (const std::string& node : *nodes) {
      const int code =
          Send(*arguments, node, RestMethod::kPost, "/node/v1/revocation", AdminView::kAction);
      if (!arguments->json) {
        std::printf("%s: %s\n", node.c_str(), code == 0 ? "revoked" : "NOT REVOKED");
      }
      worst = std::max(worst, code);
    }
    return worst;
  });
}

void AddAuditCommands(const Builder& build) {
  CLI::App& audit = build.Group("audit", "Read the audit log of operator commands");
  CLI::App& show = *audit.add_subcommand("show", "Show the latest lines from a running exchange");
  build.Option(show, "--from", "from", "Number of the first line");
  build.Option(show, "--limit", "limit", "Maximum number of lines, up to 1000");
  build.Sends(show, RestMethod::kGet, "/admin/v1/audit", AdminView::kAudit);
  CLI::App& verify = *audit.add_subcommand("verify", "Verify a file's hash chain (read-only)");
  auto path = std::make_shared<std::string>();
  verify.add_option("file", *path, "DATA/audit.log")->required();
  build.Calls(verify, [path] { return VerifyAuditFile(*path); });
}

}  // namespace

void AddAdminCommand(CLI::App& root, int& exit_code) {
  CLI::App& admin =
      *root.add_subcommand("admin", "Operate the exchange: markets, accounts, kill switches");
  admin.require_subcommand(1);
  auto arguments = std::make_shared<AdminArguments>();
  admin.add_option("--http", arguments->http, "Exchange's HTTP address:port")
      ->capture_default_str();
  admin.add_option("--keys", arguments->keys,
                   "File with the operator's key (dev-keys.json); default: the environment");
  admin.add_flag("--json", arguments->json, "Print the raw JSON response");
  const Builder build(admin, arguments, exit_code);
  AddAssetCommands(build);
  AddSymbolCommands(build, arguments);
  AddClusterCommands(build, arguments);
  AddAccountCommands(build);
  AddContractCommands(build);
  AddFundsCommand(build, admin, "deposit", "Credit an account's balance", "/admin/v1/deposit");
  AddFundsCommand(build, admin, "withdraw", "Debit an account's balance", "/admin/v1/withdrawal");
  AddTransferCommands(build, admin);
  AddKillSwitch(build, admin, arguments,
                {"halt", "Stop trading: reject orders, allow cancels", "HALT", nullptr});
  AddKillSwitch(build, admin, arguments,
                {"cancel-only", "Reject new orders, allow cancels", "CANCEL_ONLY", nullptr});
  AddKillSwitch(build, admin, arguments, {"resume", "Resume trading", "TRADING", "HALT"});
  AddKillSwitch(build, admin, arguments,
                {"auction", "Resume trading with an auction", "AUCTION", "HALT"});
  AddAdminKeyCommands(build, arguments);
  AddAuditCommands(build);
}

}  // namespace lockstep
