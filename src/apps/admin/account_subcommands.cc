// lockstep admin: accounts, their fees, balance adjustments and transfers.
#include <CLI/CLI.hpp>

#include "admin/api/admin_endpoint.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"

namespace lockstep {
namespace {

void AddAccountProfileCommands(const AdminBuilder& build, CLI::App& account) {
  CLI::App& fees = *account.add_subcommand("fees", "Set custom fees for an account");
  build.Argument(fees, "id", "accountId", "Account id");
  AddFeeOptions(build, fees);
  build.Sends(fees, AdminEndpointId::kAccountFees);
  CLI::App& standard =
      *account.add_subcommand("standard-fees", "Return an account to the standard fees");
  build.Argument(standard, "id", "accountId", "Account id");
  build.Fixed(standard, "standard", "true");
  build.Sends(standard, AdminEndpointId::kAccountFees);
  CLI::App& futures = *account.add_subcommand("futures-fees", "Set an account's futures fees");
  build.Argument(futures, "id", "accountId", "Account id");
  AddFeeOptions(build, futures);
  build.Fixed(futures, "futures", "true");
  build.Sends(futures, AdminEndpointId::kAccountFees);
  CLI::App& standard_futures =
      *account.add_subcommand("standard-futures-fees", "Remove an account's futures fees");
  build.Argument(standard_futures, "id", "accountId", "Account id");
  build.Fixed(standard_futures, {{"futures", "true"}, {"standard", "true"}});
  build.Sends(standard_futures, AdminEndpointId::kAccountFees);
  CLI::App& group = *account.add_subcommand(
      "group", "Set the trade group, whose accounts count as one for self-trade prevention");
  build.Argument(group, "id", "accountId", "Account id");
  build.Argument(group, "group", "tradeGroupId", "Trade group id; 0: no group");
  build.Sends(group, AdminEndpointId::kTradeGroup);

  CLI::App& tiers = build.Group("fees", "Manage volume-based fee tiers");
  CLI::App& tier = *tiers.add_subcommand("tier", "Set a tier");
  build.Argument(tier, "tier", "tier", "1 to 9; an account gets the highest tier it reaches");
  build.Option(tier, "--volume", "volume",
               "Required 30-day trading volume, in whole units; 0 removes the tier", true);
  build.Option(tier, "--asset", "asset", "The asset in which volume is measured, e.g. USDT", true);
  AddFeeOptions(build, tier);
  build.Sends(tier, AdminEndpointId::kFeeTier);
  build.Sends(*tiers.add_subcommand("list", "List all tiers"), AdminEndpointId::kFeeTiers,
              AdminView::kFeeTiers);
}

void AddAccountCommands(const AdminBuilder& build) {
  CLI::App& account = build.Group("account", "Manage accounts");
  CLI::App& create = *account.add_subcommand("create", "Open an account");
  build.Argument(create, "id", "accountId", "Account id");
  build.Sends(create, AdminEndpointId::kCreateAccount);
  CLI::App& show = *account.add_subcommand("show", "Show status, open orders and balances");
  build.Argument(show, "id", "accountId", "Account id");
  build.ClusterOption(show);
  build.Sends(show, AdminEndpointId::kAccount, AdminView::kAccount);
  CLI::App& disable =
      *account.add_subcommand("disable", "Cancel the account's open orders and reject new ones");
  build.Argument(disable, "id", "accountId", "Account id");
  build.Fixed(disable, "status", "DISABLED");
  AdminBuilder::AllClustersFlag(disable);
  build.Sends(disable, AdminEndpointId::kAccountStatus);
  CLI::App& enable = *account.add_subcommand("enable", "Allow the account to trade again");
  build.Argument(enable, "id", "accountId", "Account id");
  build.Fixed(enable, "status", "ACTIVE");
  AdminBuilder::AllClustersFlag(enable);
  build.Sends(enable, AdminEndpointId::kAccountStatus);
  AddAccountProfileCommands(build, account);
}

void AddFundsCommand(const AdminBuilder& build, const char* name, const char* help,
                     AdminEndpointId row) {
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
  build.Sends(command, row);
}

}  // namespace

void AddAccountSubcommands(const AdminBuilder& build) {
  AddAccountCommands(build);
  AddFundsCommand(build, "deposit", "Credit an account's balance", AdminEndpointId::kDeposit);
  AddFundsCommand(build, "withdraw", "Debit an account's balance", AdminEndpointId::kWithdraw);
}

}  // namespace lockstep
