// lockstep admin: transfers between clusters, and their repair by hand. See
// docs/recover/timelines.md.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "base/status.h"
#include "base/strings.h"
#include "client/rest/rest_request.h"
#include "protocol/decimal.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {
namespace {

// Two operators may give the numbers in any order, and still send the same parameters.
struct TransferRepair {
  std::string peer;
  std::set<std::uint64_t> credited;
  std::set<std::uint64_t> refused;
  std::vector<std::string> received;  // NUMBER:ACCOUNT:ASSET:AMOUNT
};

Result<ListedTransfer> ParseReceivedTransfer(const std::string& text, const AdminResponse& assets) {
  const std::vector<std::string_view> parts = SplitAt(text, ':');
  ListedTransfer transfer;
  if (parts.size() != 4 || !ParseExact(parts[0], transfer.number) ||
      !ParseExact(parts[1], transfer.account)) {
    return Error(StatusCode::kInvalidArgument, "'" + text + "' is not NUMBER:ACCOUNT:ASSET:AMOUNT");
  }
  JsonReader(assets.json).ForEachOf(&assets.json, "assets", [&](JsonReader& asset) {
    if (asset.Text("asset") == parts[2]) {
      transfer.asset_name = parts[2];
      transfer.asset_scale = asset.Number("scale");
      asset.Take("assetId", transfer.asset);
    }
  });
  if (transfer.asset_name.empty()) {
    return Error(StatusCode::kInvalidArgument, fmt::format("there is no asset {}", parts[2]));
  }
  if (ParseDecimal(parts[3], static_cast<int>(transfer.asset_scale), transfer.amount) !=
          DecimalError::kNone ||
      transfer.amount <= 0) {
    return Error(StatusCode::kInvalidArgument,
                 fmt::format("'{}' is not an amount of {}", parts[3], parts[2]));
  }
  return transfer;
}

Result<TransferList> ListReceivedTransfers(AdminClient& client, const TransferRepair& repair) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto assets, RequireOk(client.Send(AdminEndpointId::kAssets)));
  TransferList list;
  for (const std::string& text : repair.received) {
    LOCKSTEP_ASSIGN_OR_RETURN(list.transfers.emplace_back(), ParseReceivedTransfer(text, assets));
  }
  std::ranges::sort(list.transfers, {}, &ListedTransfer::number);
  return list;
}

// The response is 200 also for a transfer that the cluster could not take.
int PrintTransferResults(const AdminArguments& arguments, const Result<AdminResponse>& response) {
  int exit_code = PrintAdminResponse(arguments, response, AdminView::kTables);
  const auto results = ParseTransferResults(exit_code == 0 ? response->body : "");
  for (const TransferResult& result : results.value_or(std::vector<TransferResult>())) {
    const char* const problem = result.state == "NOT_NEXT"   ? "an earlier number is missing"
                                : result.state == "CONFLICT" ? "another transfer has this number"
                                : result.state == "REFUSED"  ? "this cluster has refused it"
                                                             : nullptr;
    if (problem != nullptr) {
      exit_code = FailCommand(
          "admin", fmt::format("transfer {} is not credited: {}", result.number, problem));
    }
  }
  return exit_code;
}

// Sends the second request even if the first waits for another operator, so that one turn of each
// operator is enough.
int RepairTransfers(const AdminArguments& arguments, const TransferRepair& repair) {
  AdminClient client = arguments.Connect();
  const auto received = ListReceivedTransfers(client, repair);
  if (!received) {
    return arguments.Fail(received.error());
  }
  int exit_code = 0;
  if (!repair.credited.empty() || !repair.refused.empty()) {
    RestParameters parameters = RestParameters().Add("target", repair.peer);
    for (const auto& [name, numbers] :
         {std::pair("credited", repair.credited), std::pair("refused", repair.refused)}) {
      if (!numbers.empty()) {
        parameters.Add(name, fmt::format("{}", fmt::join(numbers, ",")));
      }
    }
    exit_code =
        PrintTransferResults(arguments, client.Send(AdminEndpointId::kTransfersEnd, parameters));
  }
  if (!received->transfers.empty()) {
    RestParameters parameters;
    parameters.Add("source", repair.peer).Add("settled", "0").Add("list", ToJson(*received));
    exit_code = std::max(
        exit_code,
        PrintTransferResults(arguments, client.Send(AdminEndpointId::kTransfersIn, parameters)));
  }
  return exit_code;
}

void AddTransferRepair(const AdminBuilder& build, CLI::App& command) {
  const auto repair = std::make_shared<TransferRepair>();
  command.add_option("peer", repair->peer, "The other cluster, e.g. B")->required();
  CLI::App& what = *command.add_option_group("repairs");
  what.add_option("--credited", repair->credited,
                  "Numbers of open transfers that the peer has credited, e.g. 2,3")
      ->delimiter(',');
  what.add_option("--refused", repair->refused,
                  "Numbers of open transfers that the peer has refused; their funds return")
      ->delimiter(',');
  what.add_option("--receive", repair->received,
                  "Transfers from the peer that this cluster has lost: NUMBER:ACCOUNT:ASSET:AMOUNT")
      ->delimiter(',');
  what.require_option();
  command.parse_complete_callback([repair] {
    for (const std::uint64_t number : repair->credited) {
      if (repair->refused.contains(number)) {
        throw CLI::ValidationError(fmt::format("transfer {} is both credited and refused", number));
      }
    }
  });
  build.Calls(command, [arguments = build.arguments(), repair] {
    return RepairTransfers(*arguments, *repair);
  });
}

}  // namespace

void AddTransferSubcommands(const AdminBuilder& build) {
  CLI::App& command =
      build.Command("transfer", "Transfer an account's funds to its wallet on another cluster");
  build.Argument(command, "account", "accountId", "Account id");
  build.Argument(command, "asset", "asset", "Asset, e.g. USDT");
  build.Argument(command, "amount", "amount", "Amount, e.g. 12.5");
  build.Option(command, "--to", "to", "Target cluster", true);
  build.Sends(command, AdminEndpointId::kTransfer);

  CLI::App& list = build.Command("transfers", "List the transfers in progress");
  build.Option(list, "--cluster", "cluster", "Only transfers to and from this cluster");
  AddTransferRepair(build,
                    *list.add_subcommand("repair", "Book the transfers that a cluster has lost"));
  build.Sends(list, AdminEndpointId::kTransfers, AdminView::kTransfers);
}

}  // namespace lockstep
