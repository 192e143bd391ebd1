// lockstep admin: the ledger, the trial balance and the operator's own funds. See
// docs/operate/ledger.md.
#include <CLI/CLI.hpp>
#include <chrono>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/rest/rest_request.h"

namespace lockstep {
namespace {

// Leaves most of the history thread's time to the market, and stays within the default rate limit.
constexpr std::chrono::milliseconds kPauseBetweenPages{10};

using ReadCluster = std::function<Status(const VenueContext& context, const std::string& cluster,
                                         const RestParameters& parameters)>;

// Makes the command read each cluster, or the one in --cluster. A failure does not stop the others.
void ReadsClusters(const AdminBuilder& build, CLI::App& command, const ReadCluster& read) {
  const auto only = std::make_shared<std::string>();
  command.add_option("--cluster", *only, "Only this cluster; default at a Coordinator: all");
  build.CallsVenue(command, [only, read](const VenueContext& context) {
    int exit_code = 0;
    const auto clusters = only->empty() ? context.venue.clusters : std::vector{*only};
    for (const std::string& cluster : clusters) {
      RestParameters parameters = context.arguments.ToRequest();
      if (!cluster.empty()) {
        parameters.Add("cluster", cluster);
      }
      if (const Status status = read(context, cluster, parameters); !status.ok()) {
        PrintError("admin", "the output is incomplete: " +
                                (cluster.empty() ? "" : "cluster " + cluster + ": ") +
                                status.message());
        exit_code = kExitFailed;
      }
    }
    return exit_code;
  });
}

// Writes each page as it arrives. Of the clusters' CSV headers, it writes only the first.
Status ExportPages(const VenueContext& context, AdminEndpointId row, RestParameters parameters,
                   bool& has_header) {
  const bool is_csv = !context.arguments.json;
  parameters.Add("format", is_csv ? "csv" : "json");
  std::string cursor;
  do {
    RestParameters of_page = parameters;
    if (!cursor.empty()) {
      std::this_thread::sleep_for(kPauseBetweenPages);
      of_page.Add("after", cursor);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto page, RequireOk(context.client.Send(row, of_page)));
    std::string& text = page.body;
    if (!is_csv) {
      text.push_back('\n');
    } else if (cursor.empty() && std::exchange(has_header, true)) {
      text.erase(0, text.find('\n') + 1);
    }
    if (std::fwrite(text.data(), 1, text.size(), stdout) != text.size() ||
        std::fflush(stdout) != 0) {
      return {StatusCode::kIoError, "standard output cannot be written"};
    }
    cursor = page.next_page;
  } while (!cursor.empty());
  return Status::Ok();
}

void AddExport(const AdminBuilder& build, CLI::App& command, AdminEndpointId row) {
  build.Option(command, "--from", "startTime",
               "Start, inclusive: 2026-05-01 or 2026-05-01T12:00 in UTC, or ms since 1970");
  build.Option(command, "--to", "endTime", "End, exclusive");
  for (const char* name : {"--from", "--to"}) {
    command.get_option(name)->transform(ToTimeParameter);
  }
  ReadsClusters(
      build, command,
      [row, has_header = false](const VenueContext& context, const std::string& /*cluster*/,
                                const RestParameters& parameters) mutable {
        return ExportPages(context, row, parameters, has_header);
      });
}

Status PrintHouseFunds(const VenueContext& context, const std::string& cluster,
                       const RestParameters& parameters) {
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto funds, RequireOk(context.client.Send(AdminEndpointId::kHouseFunds, parameters)));
  std::fputs(ClusterText(cluster, funds.body, context.arguments.json).c_str(), stdout);
  return Status::Ok();
}

void AddFundPayment(const AdminBuilder& build, CLI::App& funds) {
  CLI::App& pay = *funds.add_subcommand(
      "pay", "Pay into a contract's insurance fund from the key's own futures wallet");
  build.Argument(pay, "symbol", "symbol", "Contract, e.g. BTCUSDT.P");
  // The futures API names a contract without the suffix.
  pay.get_option("symbol")->transform([](const std::string& name) {
    return name.ends_with(".P") ? name.substr(0, name.size() - 2) : name;
  });
  build.Argument(pay, "amount", "amount", "Amount of the margin asset, e.g. 100000");
  build.Calls(pay, [given = build.arguments()] {
    const auto response = given->Connect().Send(routes::kFundPayment, given->ToRequest());
    if (given->json || !response || !response->ok()) {
      return PrintAdminResponse(*given, response);
    }
    std::puts("The insurance fund has received the payment.");
    return 0;
  });
}

}  // namespace

void AddLedgerSubcommands(const AdminBuilder& build) {
  CLI::App& funds = build.Group("funds", "Manage the exchange's own fees and insurance funds");
  ReadsClusters(build, *funds.add_subcommand("list", "List the balances"), PrintHouseFunds);
  CLI::App& collect = *funds.add_subcommand("collect", "Move funds to an account");
  build.Argument(collect, "book", "book", "SPOT_FEES, FUTURES_FEES or INSURANCE");
  build.Argument(collect, "amount", "amount", "Amount, e.g. 12.5");
  build.Option(collect, "--asset", "asset", "For fees: the asset, e.g. USDT");
  build.Option(collect, "--symbol", "symbol", "For INSURANCE: the contract, e.g. BTCUSDT.P");
  build.Option(collect, "--account", "accountId", "The account that receives the funds", true);
  build.ClusterOption(collect);
  build.SendsToVenue(collect, AdminEndpointId::kCollectFunds);
  AddFundPayment(build, funds);

  CLI::App& ledger = build.Command("ledger", "Write every change of a balance as CSV");
  build.Option(ledger, "--account", "accountId", "Only this account's statement");
  AddExport(build, ledger, AdminEndpointId::kLedger);
  AddExport(build,
            build.Command("trial-balance",
                          "Write each book's debits and credits as CSV, for whole minutes"),
            AdminEndpointId::kTrialBalance);
}

}  // namespace lockstep
