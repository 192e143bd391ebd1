#include "apps/admin/procedure_commands.h"

#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/cluster_facts.h"
#include "apps/admin/custody_record_file.h"
#include "apps/common/command_error.h"
#include "auth/crypto/master_key.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"
#include "protocol/text/json_writer.h"
#include "recovery/reconcile/reconciler.h"
#include "services/coordinator/funds_drain.h"
#include "services/coordinator/map/node_map.h"
#include "services/coordinator/reconcile_procedure.h"

namespace lockstep {
namespace {

// A name that is not in the map stands for the address in --http.
ClusterCall CallsTo(const AdminArguments& arguments, const PartitionMap& map) {
  const auto clients = std::make_shared<std::map<std::string, AdminClient>>();
  return [&arguments, &map, clients](const std::string& name, HttpMethod method,
                                     std::string_view path,
                                     const RestParameters& parameters) -> AdminResult<std::string> {
    std::string members;
    if (const PartitionCluster* const cluster = map.FindCluster(name)) {
      for (const PartitionNode& node : cluster->nodes) {
        members += node.rest + ",";
      }
    }
    if (!clients->contains(name)) {
      clients->emplace(name, arguments.Connect(members));
    }
    auto response = RequireOk(clients->at(name).Send({method, path}, parameters));
    if (response) {
      return std::move(response->body);
    }
    // A rejected key says nothing about the request, and neither does a rate limit.
    const AdminStatus& error = response.error();
    const unsigned status = error.http_status();
    const bool is_refused = status / 100 == 4 && status != 401 && status != 403 && status != 429;
    return std::unexpected(
        AdminStatus(Status(is_refused ? StatusCode::kInvalidArgument : StatusCode::kUnavailable,
                           (members.empty() ? "" : "cluster " + name + ": ") + error.message()),
                    error.api_code(), status));
  };
}

void PrintMoneyReport(const MoneyReport& report, bool is_applied, bool as_json) {
  std::vector<std::string> shortfalls;
  shortfalls.reserve(report.shortfalls.size());
  for (const MoneyReport::Shortfall& shortfall : report.shortfalls) {
    shortfalls.push_back(shortfall.text);
  }
  if (as_json) {
    return fmt::print("{}\n", JsonObject([&](JsonWriter& json) {
                        json.Field("applied", is_applied);
                        json.ListField("waiting", report.waiting);
                        json.ListField("differences", report.differences);
                        json.ListField("unrepaired", report.unrepaired);
                        json.ListField("shortfalls", shortfalls);
                        json.ListField("unlisted", report.unlisted);
                      }));
  }
  const auto print = [](std::string_view label, const std::vector<std::string>& lines) {
    for (const std::string& line : lines) {
      fmt::print("{}{}\n", label, line);
    }
  };
  print(is_applied ? "reopened: cluster " : "waiting: cluster ", report.waiting);
  print("difference: ", report.differences);
  print("NOT REPAIRED: ", report.unrepaired);
  print("SHORTFALL: ", shortfalls);
  print("UNLISTED: to serve this market, run: lockstep admin symbol place ", report.unlisted);
  if (report.differences.empty() && report.unrepaired.empty()) {
    fmt::print("Nothing differs.\n");
  } else if (is_applied && report.unrepaired.empty()) {
    fmt::print("All differences are repaired.\n");
  }
  if (!is_applied && !(report.differences.empty() && report.waiting.empty())) {
    fmt::print("Nothing was changed. Add --apply to repair and reopen.\n");
  }
}

int RunReconcile(const VenueContext& context, MoneyOptions options, const CLI::Option& custody,
                 bool is_trusted) {
  if (custody.count() != 0) {
    const auto record = ReadCustodyRecord(custody.as<std::string>(), is_trusted);
    if (!record) {
      PrintError("admin", record.error().message());
      return kExitBadInput;
    }
    options.custody = *record;
    options.finds_double_debits = true;
  }
  const AdminVenue& venue = context.venue;
  if (!venue.is_coordinator) {
    // Alone, this cluster would reopen without a comparison with its peers.
    const auto cached = context.client.ReadPublic({HttpMethod::kGet, kNodeMapPath});
    if (!cached || cached->ok()) {
      return FailCommand("admin", cached
                                      ? "this cluster has a Coordinator: give its address in --http"
                                      : cached.error().message());
    }
    options.clusters = {context.arguments.http};
  }
  const auto report = ReconcileExchange(CallsTo(context.arguments, venue.map),
                                        venue.is_coordinator ? &venue.map : nullptr, options);
  if (!report) {
    return FailCommand("admin", report.error().message());
  }
  PrintMoneyReport(*report, options.apply, context.arguments.json);
  return report->unrepaired.empty() && (options.apply || report->differences.empty()) ? 0
                                                                                      : kExitFailed;
}

int EndKeyHold(const AdminArguments& arguments, const std::string& secret_path) {
  const auto secret = MasterKey::LoadShared(secret_path);
  if (!secret) {
    PrintError("admin", secret.error().message());
    return kExitBadInput;
  }
  AdminClient client = arguments.Connect();
  client.ShowPass(*secret);
  const auto page = client.Send(AdminEndpointId::kTimeline);
  ClusterFacts facts;
  if (!page || !page->ok()) {
    return PrintAdminResponse(arguments, page);
  }
  if (const Status read = AddTimelinePage(page->body, facts); !read.ok()) {
    return FailCommand("admin", read);
  }
  if (!facts.state.AwaitsRevocations()) {
    return FailCommand("admin", "this cluster awaits no revocations");
  }
  RestParameters step;
  step.Add("step", "PROCEED").Add("confirmsKeys", "true").Add("timeline", facts.state.id);
  // The operator vouches for the log at any position, so that two operators send the same request.
  step.Add("position", std::uint64_t{INT64_MAX});
  return PrintAdminResponse(arguments, client.Send(AdminEndpointId::kTimelineStep, step));
}

}  // namespace

void AddEndHoldCommand(const AdminBuilder& build, CLI::App& key) {
  CLI::App& command = *key.add_subcommand(
      "end-hold", "Accept a cluster's keys after a loss, although revocations may be missing");
  const auto secret_path = std::make_shared<std::string>();
  command.add_option("--feed-secret", *secret_path, "File with the nodes' [auth] secret")
      ->required();
  build.Calls(command, [arguments = build.arguments(), secret_path] {
    return EndKeyHold(*arguments, *secret_path);
  });
}

void AddReconcileCommand(const AdminBuilder& build) {
  CLI::App& command = build.Command(
      "reconcile", "Compare the clusters and the custody after a loss of log entries");
  const auto options = std::make_shared<MoneyOptions>();
  command.add_flag("--apply", options->apply, "Repair the differences and reopen the markets");
  command.add_flag("--accept-gaps", options->accepts_gaps,
                   "Go on although no cluster remembers the amounts of some lost transfers");
  const CLI::Option* const custody =
      command.add_option("--custody")
          ->type_name("TEXT")
          ->description(
              "CSV file with the custody system's payments; with --apply, withdrawals resume");
  command.add_option("--debit", options->certain_debits,
                     "Debit these lost withdrawals although they may have been debited before");
  const auto is_trusted = std::make_shared<bool>(false);
  command.add_flag("--trust-file", *is_trusted,
                   "Accept a custody file that looks cut off or rounded, or lacks holdings");
  build.SecondKeysOption(command);
  build.CallsVenue(command, [options, custody, is_trusted](const VenueContext& context) {
    return RunReconcile(context, *options, *custody, *is_trusted);
  });
}

int MoveFreeBalances(const AdminArguments& arguments, const std::string& from,
                     const std::string& to) {
  AdminClient client = arguments.Connect();
  const auto venue = FindAdminVenue(client);
  if (!venue) {
    return FailCommand("admin", venue.error());
  }
  if (from == to || venue->map.FindCluster(to) == nullptr) {
    return FailCommand("admin", "--to must name another cluster of the map");
  }
  const auto report = DrainFunds(CallsTo(arguments, venue->map), from, to);
  if (!report) {
    return FailCommand("admin", report.error().message());
  }
  if (!arguments.json) {
    fmt::print("{} balances sent to cluster {}; {} remain\n", report->transfers, to,
               report->remaining.size());
  }
  for (const std::string& line : report->remaining) {
    PrintError("admin", line);
  }
  return report->remaining.empty() ? 0 : kExitFailed;
}

}  // namespace lockstep
