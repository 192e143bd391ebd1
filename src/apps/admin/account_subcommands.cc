// lockstep admin: accounts, their fees, balance adjustments and transfers.
#include <CLI/CLI.hpp>
#include <string_view>

#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "client/rest/rest_request.h"

namespace lockstep {
namespace {

void AddAccountProfileCommands(const AdminBuilder& build, CLI::App& account) {
  CLI::App& fees = *account.add_subcommand("fees", "Set custom fees for an account");
  build.Argument(fees, "id", "accountId", "Account id");
  AddFeeOptions(build, fees);
  build.Sends(fees, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& standard =
      *account.add_subcommand("standard-fees", "Return an account to the standard fees");
  build.Argument(standard, "id", "accountId", "Account id");
  build.Fixed(standard, "standard", "true");
  build.Sends(standard, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& futures = *account.add_subcommand("futures-fees", "Set an account's futures fees");
  build.Argument(futures, "id", "accountId", "Account id");
  AddFeeOptions(build, futures);
  build.Fixed(futures, "futures", "true");
  build.Sends(futures, RestMethod::kPut, "/admin/v1/account/fees");
  CLI::App& standard_futures =
      *account.add_subcommand("standard-futures-fees", "Remove an account's futures fees");
  build.Argument(standard_futures, "id", "accountId", "Account id");
  build.Fixed(standard_futures, {{"futures", "true"}, {"standard", "true"}});
  build.Sends(standard_futures, RestMethod::kPut, "/admin/v1/account/fees");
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
  AddFeeOptions(build, tier);
  build.Sends(tier, RestMethod::kPut, "/admin/v1/fees/tier");
  build.Sends(*tiers.add_subcommand("list", "List all tiers"), RestMethod::kGet, "/admin/v1/fees",
              AdminView::kFeeTiers);
}

void AddAccountCommands(const AdminBuilder& build) {
  CLI::App& account = build.Group("account", "Manage accounts");
  CLI::App& create = *account.add_subcommand("create", "Open an account");
  build.Argument(create, "id", "accountId", "Account id");
  build.Sends(create, RestMethod::kPost, "/admin/v1/account");
  CLI::App& show = *account.add_subcommand("show", "Show status, open orders and balances");
  build.Argument(show, "id", "accountId", "Account id");
  build.ClusterOption(show);
  build.Sends(show, RestMethod::kGet, "/admin/v1/account", AdminView::kAccount);
  CLI::App& disable =
      *account.add_subcommand("disable", "Cancel the account's open orders and reject new ones");
  build.Argument(disable, "id", "accountId", "Account id");
  build.Fixed(disable, "status", "DISABLED");
  AdminBuilder::AllClustersFlag(disable);
  build.Sends(disable, RestMethod::kPut, "/admin/v1/account/status");
  CLI::App& enable = *account.add_subcommand("enable", "Allow the account to trade again");
  build.Argument(enable, "id", "accountId", "Account id");
  build.Fixed(enable, "status", "ACTIVE");
  AdminBuilder::AllClustersFlag(enable);
  build.Sends(enable, RestMethod::kPut, "/admin/v1/account/status");
  AddAccountProfileCommands(build, account);
}

void AddFundsCommand(const AdminBuilder& build, const char* name, const char* help,
                     std::string_view path) {
  CLI::App& command = build.Command(name, help);
  build.Argument(command, "account", "accountId", "Account id");
  build.Argument(command, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(command, "amount", "amount", "Amount, e.g. 12.5");
  build.Option(command, "--source", "source",
               "The source that numbers the transactions, e.g. a bank or a blockchain", true);
  build.Option(command, "--number", "number",
               "Sequence number of this transaction at its source; each is applied only once",
               true);
  build.ClusterOption(command);
  build.Sends(command, RestMethod::kPost, path);
}

void AddTransferCommands(const AdminBuilder& build) {
  CLI::App& command =
      build.Command("transfer", "Transfer an account's funds to its wallet on another cluster");
  build.Argument(command, "account", "accountId", "Account id");
  build.Argument(command, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(command, "amount", "amount", "Amount, e.g. 12.5");
  build.Option(command, "--to", "to", "Target cluster", true);
  build.Sends(command, RestMethod::kPost, "/admin/v1/transfer");
  CLI::App& list = build.Command("transfers", "List the transfers in progress");
  build.Option(list, "--cluster", "cluster", "Only transfers to and from this cluster");
  build.Sends(list, RestMethod::kGet, "/admin/v1/transfers", AdminView::kTransfers);
}

}  // namespace

void AddAccountSubcommands(const AdminBuilder& build) {
  AddAccountCommands(build);
  AddFundsCommand(build, "deposit", "Credit an account's balance", "/admin/v1/deposit");
  AddFundsCommand(build, "withdraw", "Debit an account's balance", "/admin/v1/withdrawal");
  AddTransferCommands(build);
}

}  // namespace lockstep
