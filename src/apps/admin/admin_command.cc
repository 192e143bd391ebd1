// lockstep admin: operators' commands through the admin API; docs/admin.md.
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
#include "apps/admin/migration_commands.h"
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
// Longer than for an order: a command first waits for the disk of the audit log.
constexpr std::int64_t kTimeoutMs = 10'000;

struct AdminArguments {
  std::string http = "127.0.0.1:8080";
  std::string keys;
  bool json = false;
  // The parameters of the request: those of the selected subcommand, and its options.
  std::vector<std::pair<std::string, std::string>> parameters;
  struct Given {
    const char* parameter;
    std::string value;
    CLI::Option* option;
  };
  std::list<Given> options;  // of all subcommands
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
  for (const AdminArguments::Given& given : arguments.options) {
    if (given.option->count() != 0) {
      parameters.Add(given.parameter, given.value);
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
    std::printf("%lld bytes after them are not a complete line\n",
                static_cast<long long>(scan->torn_bytes));
  }
  return 0;
}

// Creates the tree of subcommands.
class Builder {
 public:
  Builder(CLI::App& admin, SharedAdminArguments arguments, int& exit_code)
      : admin_(admin), arguments_(std::move(arguments)), exit_code_(exit_code) {}

  CLI::App& Group(const char* name, const char* help) const {
    CLI::App& group = *admin_.add_subcommand(name, help);
    group.require_subcommand(1);
    return group;
  }

  // A positional argument, or a named option, that becomes a parameter of the request.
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
    AdminArguments::Given& given = arguments_->options.emplace_back(parameter, "", nullptr);
    given.option = command.add_option(name, given.value, help);
    return given.option;
  }

  CLI::App& admin_;
  SharedAdminArguments arguments_;
  int& exit_code_;
};

void AddFilters(const Builder& build, CLI::App& command) {
  build.Option(command, "--tick-size", "tickSize", "Prices must be multiples of this");
  build.Option(command, "--min-price", "minPrice", "Lowest price");
  build.Option(command, "--max-price", "maxPrice", "Highest price");
  build.Option(command, "--step-size", "stepSize", "Quantities must be multiples of this");
  build.Option(command, "--min-qty", "minQty", "Smallest quantity");
  build.Option(command, "--max-qty", "maxQty", "Largest quantity");
  build.Option(command, "--min-notional", "minNotional", "Minimum of price times quantity");
  build.Option(command, "--max-notional", "maxNotional", "Maximum of price times quantity");
  build.Option(command, "--bid-multiplier-up", "bidMultiplierUp",
               "Highest price of a bid, as a multiple of the last price");
  build.Option(command, "--bid-multiplier-down", "bidMultiplierDown",
               "Lowest price of a bid, as a multiple of the last price");
  build.Option(command, "--ask-multiplier-up", "askMultiplierUp",
               "Highest price of an ask, as a multiple of the last price");
  build.Option(command, "--ask-multiplier-down", "askMultiplierDown",
               "Lowest price of an ask, as a multiple of the last price");
  build.Option(command, "--max-num-orders", "maxNumOrders",
               "Maximum number of open orders of an account");
  build.Option(command, "--max-num-algo-orders", "maxNumAlgoOrders",
               "Maximum number of open orders of an account that have a trigger");
  build.Option(command, "--max-num-iceberg-orders", "maxNumIcebergOrders",
               "Maximum number of open icebergs of an account");
  build.Option(command, "--max-num-order-lists", "maxNumOrderLists",
               "Maximum number of open order lists of an account");
  build.Option(command, "--max-position", "maxPosition",
               "Maximum of the base asset that an account may have, with its open purchases");
  build.Option(command, "--price-range", "priceRange",
               "How far one order may move the price before an auction begins, such as 0.03");
}

void AddFees(const Builder& build, CLI::App& command) {
  build.Option(command, "--maker-fee", "makerFee", "Fraction of the traded amount, such as 0.001");
  build.Option(command, "--taker-fee", "takerFee",
               "Fraction of the traded amount; below 0: a rebate");
}

void AddAssetCommands(const Builder& build) {
  CLI::App& asset = build.Group("asset", "Assets that accounts trade and hold");
  CLI::App& create = *asset.add_subcommand("create", "Define an asset");
  build.Argument(create, "name", "asset", "As BTC");
  build.Option(create, "--scale", "scale", "Decimals of an amount, 0 to 8", true);
  build.Option(create, "--id", "assetId", "Default: the next free one");
  build.Sends(create, RestMethod::kPost, "/admin/v1/asset");
  build.Sends(*asset.add_subcommand("list", "All assets"), RestMethod::kGet, "/admin/v1/assets",
              AdminView::kAssets);
}

// The calls of commands that move markets. Their own options are not parameters of a request.
MoveCalls CallsOf(const SharedAdminArguments& arguments) {
  return {.coordinator = arguments->http,
          .is_quiet = arguments->json,
          .begin = [arguments](const std::string& symbol, const std::string& to) {
            AdminArguments move = *arguments;
            move.options.clear();
            move.parameters = {{"symbol", symbol}, {"to", to}};
            return Send(move, move.http, RestMethod::kPost, "/coordinator/v1/move",
                        AdminView::kAction);
          }};
}

// Two texts, and what to do with them.
void AddMove(const Builder& build, const SharedAdminArguments& arguments, CLI::App& command,
             const char* what,
             int (*run)(const MoveCalls&, const std::string&, const std::string&)) {
  const auto texts = std::make_shared<std::pair<std::string, std::string>>();
  command.add_option("name", texts->first, what)->required();
  command.add_option("--to", texts->second, "The other cluster's name in the Coordinator's map")
      ->required();
  build.Calls(command, [arguments, texts, run] {
    return run(CallsOf(arguments), texts->first, texts->second);
  });
}

void AddSymbolCommands(const Builder& build, const SharedAdminArguments& arguments) {
  CLI::App& symbol = build.Group("symbol", "Markets, their states and rules");
  CLI::App& create = *symbol.add_subcommand("create", "Open a market");
  build.Argument(create, "name", "symbol", "As BTCUSDT");
  build.Option(create, "--base", "baseAsset", "The asset that is bought and sold", true);
  build.Option(create, "--quote", "quoteAsset", "The asset that pays for it", true);
  build.Option(create, "--price-scale", "priceScale", "Decimals of a price", true);
  build.Option(create, "--quantity-scale", "quantityScale", "Decimals of a quantity", true);
  build.Option(create, "--status", "status", "Default: TRADING");
  build.Option(create, "--id", "symbolId", "Default: the next free one");
  AddFilters(build, create);
  AddFees(build, create);
  build.Option(create, "--cluster", "cluster",
               "The market's cluster; a Coordinator requires this and --id");
  // If a Coordinator runs in an exchange's process, /admin belongs to the exchange.
  build.SendsTo(create, RestMethod::kPost, [&create]() -> std::string_view {
    return create.count("--cluster") == 0 ? "/admin/v1/symbol" : "/coordinator/v1/symbol";
  });

  CLI::App& place =
      *symbol.add_subcommand("place", "Add an existing market to a Coordinator's map");
  build.Argument(place, "name", "symbol", "As BTCUSDT");
  build.Option(place, "--id", "symbolId", "The market's id in its cluster", true);
  build.Option(place, "--cluster", "cluster", "Its name in the Coordinator's map", true);
  build.Sends(place, RestMethod::kPut, "/coordinator/v1/placement");
  CLI::App& displace =
      *symbol.add_subcommand("displace", "Remove a market from a Coordinator's map");
  build.Argument(displace, "name", "symbol", "As BTCUSDT");
  build.Sends(displace, RestMethod::kDelete, "/coordinator/v1/placement");

  CLI::App& move =
      *symbol.add_subcommand("move", "Move a market with its open orders to another cluster");
  AddMove(build, arguments, move, "As BTCUSDT", MoveSymbol);
  CLI::App& stay = *symbol.add_subcommand("stay", "Call off a market's move");
  build.Argument(stay, "name", "symbol", "As BTCUSDT");
  build.Sends(stay, RestMethod::kDelete, "/coordinator/v1/move");

  CLI::App& status = *symbol.add_subcommand("status", "Set a market's state");
  build.Argument(status, "name", "symbol", "As BTCUSDT");
  build.Argument(status, "status", "status", "TRADING, POST_ONLY, CANCEL_ONLY, HALT or CLOSED");
  build.Sends(status, RestMethod::kPut, "/admin/v1/symbol/status");

  CLI::App& filters = *symbol.add_subcommand("filters", "Change filters; 0 disables a filter");
  build.Argument(filters, "name", "symbol", "As BTCUSDT");
  AddFilters(build, filters);
  build.Sends(filters, RestMethod::kPut, "/admin/v1/symbol/filters", AdminView::kRules);

  CLI::App& fees = *symbol.add_subcommand("fees", "Change fees");
  build.Argument(fees, "name", "symbol", "As BTCUSDT");
  AddFees(build, fees);
  build.Sends(fees, RestMethod::kPut, "/admin/v1/symbol/fees", AdminView::kRules);

  CLI::App& list = *symbol.add_subcommand("list", "All markets, or one");
  build.Option(list, "name", "symbol", "As BTCUSDT");
  build.Sends(list, RestMethod::kGet, "/admin/v1/symbols", AdminView::kSymbols);
}

// Converts "127.0.0.1:8080/127.0.0.1:9001" for each node, with https:// in front for TLS, to the
// form that the Coordinator accepts.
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
  CLI::App& cluster = build.Group("cluster", "Clusters in a Coordinator's map");
  CLI::App& set = *cluster.add_subcommand("set", "Add a cluster, or change its addresses");
  build.Argument(set, "name", "cluster", "As A");
  const auto nodes = std::make_shared<std::vector<std::string>>();
  set.add_option("nodes", *nodes,
                 "HTTP and SBE address of each node, by member id: HOST:PORT/HOST:PORT; with "
                 "https:// in front for TLS")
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
  build.Argument(remove, "name", "cluster", "As A");
  build.Sends(remove, RestMethod::kDelete, "/coordinator/v1/cluster");
  AddMove(build, arguments,
          *cluster.add_subcommand("drain", "Move all markets of a cluster to another one"), "As A",
          DrainCluster);
}

void AddTermsCommands(const Builder& build, CLI::App& account) {
  CLI::App& fees = *account.add_subcommand("fees", "Give an account fees of its own");
  build.Argument(fees, "id", "accountId", "A number");
  AddFees(build, fees);
  build.Sends(fees, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& standard =
      *account.add_subcommand("standard-fees", "Let an account pay what others pay");
  build.Argument(standard, "id", "accountId", "A number");
  build.Fixed(standard, "standard", "true");
  build.Sends(standard, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& group = *account.add_subcommand(
      "group", "Accounts of one trade group are one for self-trade prevention");
  build.Argument(group, "id", "accountId", "A number");
  build.Argument(group, "group", "tradeGroupId", "A number; 0: no group");
  build.Sends(group, RestMethod::kPut, "/admin/v1/account/group");

  CLI::App& tiers = build.Group("fees", "Fees of accounts that trade much");
  CLI::App& tier = *tiers.add_subcommand("tier", "Set a tier");
  build.Argument(tier, "tier", "tier", "1 to 9; the highest that an account reaches counts");
  build.Option(tier, "--volume", "volume",
               "What the account must have traded in 30 days, in whole units; 0 removes the tier",
               true);
  build.Option(tier, "--asset", "asset", "The asset in which volume counts, such as USDT", true);
  AddFees(build, tier);
  build.Sends(tier, RestMethod::kPut, "/admin/v1/fees/tier");
  build.Sends(*tiers.add_subcommand("list", "All tiers"), RestMethod::kGet, "/admin/v1/fees",
              AdminView::kFeeTiers);
}

void AddContractCommands(const Builder& build) {
  CLI::App& contract = build.Group("contract", "Perpetual contracts");
  CLI::App& set = *contract.add_subcommand(
      "set", "Make a symbol without orders a perpetual contract, or change a contract's terms");
  build.Argument(set, "symbol", "symbol", "As BTCUSDT.P");
  build.Option(set, "--feeds", "feeds",
               "Accounts that post prices, each with its weight: 1001:1,1002:1,1003:1:own", true);
  build.Option(set, "--tiers", "tiers",
               "From this notional on, the highest leverage and the maintenance margin: "
               "0:125:0.004,50000:100:0.005");
  build.Option(set, "--fund", "fundAccountId",
               "A new contract: number of a new account that shows the insurance fund's trades");
  build.Option(set, "--mark", "firstMark", "A new contract: its price until the feeds have one");
  build.Option(set, "--funding-hours", "fundingHours", "Between two fundings; 8 by default");
  build.Option(set, "--funding-interest", "fundingInterest", "0.0001 by default");
  build.Option(set, "--funding-cap", "fundingCap", "The largest rate; 0.003 by default");
  build.Option(set, "--liquidation-fee", "liquidationFee", "0.005 by default");
  build.Sends(set, RestMethod::kPut, "/admin/v1/contract");
  CLI::App& delist = *contract.add_subcommand(
      "delist", "Close a contract for ever, after 30 minutes in which orders only reduce holdings");
  build.Argument(delist, "symbol", "symbol", "As BTCUSDT.P");
  build.Sends(delist, RestMethod::kDelete, "/admin/v1/contract");
}

void AddAccountCommands(const Builder& build) {
  CLI::App& account = build.Group("account", "Manage accounts");
  CLI::App& create = *account.add_subcommand("create", "Open an account");
  build.Argument(create, "id", "accountId", "A number");
  build.Sends(create, RestMethod::kPost, "/admin/v1/account");
  CLI::App& show = *account.add_subcommand("show", "State, open orders and balances");
  build.Argument(show, "id", "accountId", "A number");
  build.Sends(show, RestMethod::kGet, "/admin/v1/account", AdminView::kAccount);
  CLI::App& disable =
      *account.add_subcommand("disable", "Refuse its new orders and cancel its open ones");
  build.Argument(disable, "id", "accountId", "A number");
  build.Fixed(disable, "status", "DISABLED");
  build.Sends(disable, RestMethod::kPut, "/admin/v1/account/status");
  CLI::App& enable = *account.add_subcommand("enable", "Allow the account to trade again");
  build.Argument(enable, "id", "accountId", "A number");
  build.Fixed(enable, "status", "ACTIVE");
  build.Sends(enable, RestMethod::kPut, "/admin/v1/account/status");
  AddTermsCommands(build, account);
}

void AddFundsCommand(const Builder& build, CLI::App& admin, const char* name, const char* help,
                     std::string_view path) {
  CLI::App& move = *admin.add_subcommand(name, help);
  build.Argument(move, "account", "accountId", "A number");
  build.Argument(move, "asset", "asset", "As USDT");
  build.Argument(move, "amount", "amount", "The amount, such as 12.5");
  build.Option(move, "--source", "source",
               "The source that numbers its movements, such as a bank or a blockchain", true);
  build.Option(move, "--number", "number",
               "The number of this movement at its source; each is applied only once", true);
  build.Sends(move, RestMethod::kPost, path);
}

void AddTransferCommands(const Builder& build, CLI::App& admin) {
  CLI::App& move =
      *admin.add_subcommand("transfer", "Move an account's money to its wallet on another cluster");
  build.Argument(move, "account", "accountId", "A number");
  build.Argument(move, "asset", "asset", "As USDT");
  build.Argument(move, "amount", "amount", "The amount, such as 12.5");
  build.Option(move, "--to", "to", "Name of the other cluster", true);
  build.Sends(move, RestMethod::kPost, "/admin/v1/transfer");
  CLI::App& list = *admin.add_subcommand("transfers", "Show the transfers that are under way");
  build.Option(list, "--cluster", "cluster", "Only those to and from this cluster");
  build.Sends(list, RestMethod::kGet, "/admin/v1/transfers", AdminView::kTransfers);
}

// halt, cancel-only, resume and auction, for one market or all.
struct Switch {
  const char* name;
  const char* help;
  const char* status;
  const char* from;  // with --all: only markets in this state; null: all except CLOSED ones
};

void AddSwitch(const Builder& build, CLI::App& admin, const SharedAdminArguments& arguments,
               const Switch& kill) {
  CLI::App& command = *admin.add_subcommand(kill.name, kill.help);
  build.Fixed(command, "status", kill.status);
  CLI::App& which = *command.add_option_group("markets");
  build.Option(which, "--symbol", "symbol", "One market");
  which.add_flag_callback(
      "--all",
      [arguments, from = kill.from] {
        arguments->parameters.emplace_back("all", "true");
        if (from != nullptr) {
          arguments->parameters.emplace_back("from", from);
        }
      },
      kill.from == nullptr ? "Every market that is not CLOSED" : "Every market in HALT");
  which.require_option(1);
  build.Sends(command, RestMethod::kPut, "/admin/v1/symbol/status");
}

// Sends the request to each node separately, because revocations are not shared between nodes.
void AddAdminKeyCommands(const Builder& build, const SharedAdminArguments& arguments) {
  CLI::App& key = build.Group("key", "API keys, on the nodes themselves");
  CLI::App& revoke =
      *key.add_subcommand("revoke", "Revoke a key at once, with or without the Auth service");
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
  CLI::App& audit = build.Group("audit", "The log of operators' commands");
  CLI::App& show = *audit.add_subcommand("show", "Show the newest lines of a running exchange");
  build.Option(show, "--from", "from", "Number of the first line");
  build.Option(show, "--limit", "limit", "Maximum number of lines, up to 1000");
  build.Sends(show, RestMethod::kGet, "/admin/v1/audit", AdminView::kAudit);
  CLI::App& verify = *audit.add_subcommand("verify", "Check a file's chain; changes nothing");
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
  admin.add_flag("--json", arguments->json, "Print the unchanged answer");
  const Builder build(admin, arguments, exit_code);
  AddAssetCommands(build);
  AddSymbolCommands(build, arguments);
  AddClusterCommands(build, arguments);
  AddAccountCommands(build);
  AddContractCommands(build);
  AddFundsCommand(build, admin, "deposit", "Add to an account's balance", "/admin/v1/deposit");
  AddFundsCommand(build, admin, "withdraw", "Take from an account's balance",
                  "/admin/v1/withdrawal");
  AddTransferCommands(build, admin);
  AddSwitch(build, admin, arguments,
            {"halt", "Stop trading: refuse orders, allow cancels", "HALT", nullptr});
  AddSwitch(build, admin, arguments,
            {"cancel-only", "Refuse new orders, allow cancels", "CANCEL_ONLY", nullptr});
  AddSwitch(build, admin, arguments, {"resume", "Trade again", "TRADING", "HALT"});
  AddSwitch(build, admin, arguments,
            {"auction", "Trade again, beginning with an auction", "AUCTION", "HALT"});
  AddAdminKeyCommands(build, arguments);
  AddAuditCommands(build);
}

}  // namespace lockstep
