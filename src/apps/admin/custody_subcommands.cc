// lockstep admin: custody terms, deposits and withdrawals. See docs/operate/custody.md.
#include <CLI/CLI.hpp>

#include "admin/api/admin_endpoint.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr char kNetworkHelp[] = "Network, e.g. ETH";
constexpr char kTagHelp[] = "The address's tag or memo";
constexpr char kDepositIdHelp[] = "The deposit's id in the custody system";

void AddAddressArguments(const AdminBuilder& build, CLI::App& command) {
  build.Argument(command, "network", "network", kNetworkHelp);
  build.Argument(command, "address", "address", "Address on that network");
  build.Option(command, "--tag", "addressTag", kTagHelp);
}

void AddTermsCommands(const AdminBuilder& build, CLI::App& custody) {
  CLI::App& terms = *custody.add_subcommand(
      "terms", "Offer an asset on a network, or change its terms; omitted terms stay");
  build.Argument(terms, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(terms, "network", "network", kNetworkHelp);
  build.Option(terms, "--min-withdrawal", "minWithdrawal", "Minimum amount of a withdrawal");
  build.Option(terms, "--withdrawal-fee", "withdrawalFee", "Fee for each withdrawal");
  build.Option(terms, "--daily-limit", "dailyLimit",
               "Max amount per account and UTC day; 0: no limit");
  build.Option(terms, "--daily-count", "dailyCount",
               "Max withdrawals per account and UTC day; default: 100");
  build.Option(terms, "--approval-above", "approvalAbove",
               "Daily total above which an operator must approve; default: 0");
  build.Option(terms, "--second-approval-above", "secondApprovalAbove",
               "Daily total above which two operators must approve; default: never");
  build.Option(terms, "--address-delay-seconds", "addressDelaySeconds",
               "Time until a new withdrawal address can be used; default: 86400");
  build.Option(terms, "--withdraw-enable", "withdrawEnable",
               "true, or false to suspend withdrawals");
  build.Option(terms, "--withdrawal-step", "withdrawalStep",
               "A withdrawal is a multiple of this, e.g. 0.000001 on a network with 6 decimals");
  build.Option(terms, "--deposit-enable", "depositEnable",
               "false holds new deposits, and true credits them");
  build.Option(terms, "--min-deposit", "minDeposit", "Smaller deposits are held");
  build.Option(terms, "--memo-required", "memoRequired",
               "true if a withdrawal on this network needs a memo");
  build.Option(terms, "--address-regex", "addressRegex", "Pattern of this network's addresses");
  build.Option(terms, "--memo-regex", "memoRegex", "Pattern of this network's memos");
  build.SendsToVenue(terms, AdminEndpointId::kSetCustodyTerms);
  build.SendsToVenue(*custody.add_subcommand("list", "List the terms of all assets and networks"),
                     AdminEndpointId::kCustodyTerms, AdminView::kTables);
}

int PrintCustodyPages(const VenueContext& context, AdminEndpointId row, AdminView view) {
  RestParameters parameters = context.arguments.ToRequest();
  for (;;) {
    const auto page = context.client.Send(row, parameters);
    if (const int code = PrintAdminResponse(context.arguments, page, view); code != 0) {
      return code;
    }
    const auto* const next = FindJsonMember(page->json, "next");
    if (next == nullptr) {
      return 0;
    }
    parameters = context.arguments.ToRequest();
    parameters.Add("from", next->IsString() ? next->GetString() : SerializeJson(*next));
  }
}

void AddAddressCommands(const AdminBuilder& build, CLI::App& custody) {
  CLI::App& add = *custody.add_subcommand(
      "add-address", "Add a deposit address to a network's pool, or give it to an account");
  AddAddressArguments(build, add);
  build.Option(add, "--account", "accountId", "Make it this account's address from now on");
  build.SendsToVenue(add, AdminEndpointId::kAddDepositAddress);

  CLI::App& retire = *custody.add_subcommand(
      "retire-address", "Stop showing a deposit address; its deposits still reach its account");
  AddAddressArguments(build, retire);
  build.SendsToVenue(retire, AdminEndpointId::kRetireDepositAddress);
}

void AddDepositArguments(const AdminBuilder& build, CLI::App& command) {
  build.Argument(command, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(command, "network", "network", kNetworkHelp);
  build.Argument(command, "amount", "amount", "Amount with all the network's decimals, e.g. 12.5");
  build.Option(command, "--id", "externalId", kDepositIdHelp, true);
  CLI::App& recipient = *command.add_option_group("recipient");
  build.Option(recipient, "--address", "address", "The deposit address that received the funds");
  build.Option(recipient, "--account", "accountId", "Account id");
  recipient.require_option(1);
  build.Option(command, "--tag", "addressTag", kTagHelp);
}

void AddDepositCommands(const AdminBuilder& build, CLI::App& custody) {
  CLI::App& deposit = *custody.add_subcommand("deposit", "Credit a deposit, once for each id");
  AddDepositArguments(build, deposit);
  build.Option(deposit, "--arrival", "arrivalSeconds", "When the funds arrived, in Unix seconds");
  build.SendsToVenue(deposit, AdminEndpointId::kCreditDeposit);

  CLI::App& reverse =
      *custody.add_subcommand("reverse", "Take back a deposit that its network has lost");
  AddDepositArguments(build, reverse);
  build.SendsToVenue(reverse, AdminEndpointId::kReverseDeposit);

  CLI::App& approve = *custody.add_subcommand("approve", "Credit a held deposit");
  build.Argument(approve, "id", "externalId", kDepositIdHelp);
  build.SendsToVenue(approve, AdminEndpointId::kApproveDeposit);

  build.CallsVenue(*custody.add_subcommand("deposits", "List held deposits, dust and shortfalls"),
                   [](const VenueContext& context) {
                     return PrintCustodyPages(context, AdminEndpointId::kUncreditedFunds,
                                              AdminView::kTables);
                   });
}

void AddAllowlistCommand(const AdminBuilder& build, CLI::App& command, AdminEndpointId row) {
  build.Argument(command, "account", "accountId", "Account id");
  AddAddressArguments(build, command);
  build.SendsToVenue(command, row);
}

void AddWithdrawalCommands(const AdminBuilder& build) {
  CLI::App& withdrawal = build.Group("withdrawal", "Review customers' withdrawals");
  CLI::App& list = *withdrawal.add_subcommand("list", "List the open withdrawals");
  build.Option(list, "--state", "state", "HELD, APPROVED or CLAIMED");
  build.CallsVenue(list, [](const VenueContext& context) {
    return PrintCustodyPages(context, AdminEndpointId::kWithdrawals, AdminView::kWithdrawals);
  });
  CLI::App& approve = *withdrawal.add_subcommand("approve", "Approve a held withdrawal");
  build.Argument(approve, "id", "id", "Withdrawal id");
  build.SendsToVenue(approve, AdminEndpointId::kApproveWithdrawal);
  CLI::App& reject =
      *withdrawal.add_subcommand("reject", "Reject a withdrawal and return its funds");
  build.Argument(reject, "id", "id", "Withdrawal id");
  build.SendsToVenue(reject, AdminEndpointId::kRejectWithdrawal);
  CLI::App& confirm =
      *withdrawal.add_subcommand("confirm", "Record that a claimed withdrawal has been paid");
  CLI::App& release = *withdrawal.add_subcommand(
      "release", "Return the funds of a claimed withdrawal that will never be paid");
  for (CLI::App* command : {&confirm, &release}) {
    build.Argument(*command, "id", "id", "Withdrawal id");
    build.Option(*command, "--claimant", "claimant", "As `withdrawal list` shows it", true);
  }
  build.Option(confirm, "--tx", "txId", "The payment's transaction id on its network", true);
  build.SendsToVenue(confirm, AdminEndpointId::kConfirmWithdrawal);
  build.SendsToVenue(release, AdminEndpointId::kReleaseWithdrawal);
}

}  // namespace

void AddCustodySubcommands(const AdminBuilder& build) {
  CLI::App& custody = build.Group("custody", "Manage networks, addresses and deposits");
  AddTermsCommands(build, custody);
  AddAddressCommands(build, custody);
  AddDepositCommands(build, custody);
  AddAllowlistCommand(build,
                      *custody.add_subcommand("allow", "Add a withdrawal address to an account"),
                      AdminEndpointId::kAllowAddress);
  AddAllowlistCommand(
      build, *custody.add_subcommand("disallow", "Remove a withdrawal address from an account"),
      AdminEndpointId::kDisallowAddress);
  AddWithdrawalCommands(build);
}

}  // namespace lockstep
