#include "apps/admin/admin_builder.h"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "net/address.h"
#include "protocol/text/json_reader.h"
#include "services/feeder/utc_time.h"

namespace lockstep {
namespace {

// The options in this group of the help text select the Coordinator's path.
constexpr char kCoordinatorOptions[] = "Options for a Coordinator";

AdminClient ClientOfCommand(const AdminArguments& arguments, const CLI::App& command) {
  AdminClient client = arguments.Connect();
  if (std::ranges::any_of(command.get_options(), [](const CLI::Option* option) {
        return option->get_group() == kCoordinatorOptions && option->count() != 0;
      })) {
    client.UseCoordinatorPaths();
  }
  return client;
}

// A Coordinator responds with 200 once it has queued an action, whatever the clusters make of it.
AdminStatus StatusOfAction(const AdminResponse& response) {
  const std::string remainder = UnfinishedText(response.body);
  if (remainder.empty()) {
    return {};
  }
  AdminStatus status(StatusCode::kUnavailable, remainder);
  JsonReader(response.json).TakeEach("clusters", [&](JsonReader outcome) {
    const rapidjson::Value* const refusal = outcome.Find("response");
    if (outcome.Text("state") == "REFUSED" && refusal != nullptr) {
      status = {Status(StatusCode::kUnavailable, "cluster " + outcome.Text("cluster") +
                                                     " refused: " + SerializeJson(*refusal)),
                0, kHttpBadRequest};
    }
  });
  return status;
}

}  // namespace

RestParameters AdminArguments::ToRequest() const {
  RestParameters request;
  for (const auto& [name, value] : parameters) {
    request.Add(name, value);
  }
  for (const BoundOption& bound : options) {
    if (bound.option->count() != 0) {
      request.Add(bound.parameter, bound.value);
    }
  }
  return request;
}

AdminClient AdminArguments::Connect(const std::string& addresses) const {
  return {SplitAddresses(addresses.empty() ? http : addresses), key ? *key : FindOperatorKey(keys),
          client};
}

int AdminArguments::Fail(const AdminStatus& error) const {
  if (failure == nullptr) {
    return FailCommand("admin", error);
  }
  *failure = error;
  return ExitCodeOf(error);
}

int PrintAdminResponse(const AdminArguments& arguments, const Result<AdminResponse>& response,
                       AdminView view) {
  if (const AdminStatus status = StatusOfResponse(response); !status.ok()) {
    if (!response || !arguments.json || arguments.failure != nullptr) {
      return arguments.Fail(status);
    }
    std::printf("%s\n", response->body.c_str());
    return response->outcome.empty() ? kExitFailed : FailCommand("admin", response->outcome);
  }
  if (arguments.failure != nullptr) {
    const AdminStatus status = StatusOfAction(*response);
    return status.ok() ? 0 : arguments.Fail(status);
  }
  std::fputs((arguments.json ? response->body + "\n" : AdminText(view, response->body)).c_str(),
             stdout);
  std::fflush(stdout);
  const std::string remainder = view == AdminView::kAction ? UnfinishedText(response->body) : "";
  return remainder.empty() ? 0 : FailCommand("admin", remainder);
}

Result<AdminVenue> FindAdminVenue(AdminClient& client) {
  const auto found = RequireOk(client.ReadPublic(routes::kMap));
  if (!found) {
    return found.error().http_status() == kHttpNotFound ? Result<AdminVenue>()
                                                        : std::unexpected(found.error());
  }
  const auto map = ParsePartitionMap(found->body);
  if (!map) {
    return Error(map.error().code(), client.address() + ": " + map.error().message());
  }
  if (map->clusters.empty()) {
    return Error(StatusCode::kNotFound, "the Coordinator's map has no clusters");
  }
  client.UseCoordinatorPaths();
  AdminVenue venue{.is_coordinator = true, .clusters = {}, .map = *map};
  for (const PartitionCluster& cluster : map->clusters) {
    venue.clusters.push_back(cluster.name);
  }
  return venue;
}

CLI::App& AdminBuilder::Command(const char* name, const char* help) const {
  return *admin_.add_subcommand(name, help);
}

CLI::App& AdminBuilder::Group(const char* name, const char* help) const {
  return *Command(name, help).require_subcommand(1);
}

void AdminBuilder::Argument(CLI::App& command, const char* name, const char* parameter,
                            const char* help) const {
  Option(command, name, parameter, help, true);
}

void AdminBuilder::Option(CLI::App& command, const char* name, const char* parameter,
                          const char* help, bool required) const {
  AdminArguments::BoundOption& bound = arguments_->options.emplace_back(parameter, "", nullptr);
  bound.option = command.add_option(name, bound.value, help)->required(required);
}

void AdminBuilder::Fixed(CLI::App& command, const char* parameter, const char* value) const {
  Fixed(command, {std::pair(parameter, value)});
}

void AdminBuilder::Fixed(CLI::App& command,
                         std::vector<std::pair<const char*, const char*>> parameters) const {
  command.parse_complete_callback([arguments = arguments_, fixed = std::move(parameters)] {
    for (const auto& [parameter, value] : fixed) {
      arguments->parameters.emplace_back(parameter, value);
    }
  });
}

void AdminBuilder::ClusterOption(CLI::App& command) const {
  Option(command, "--cluster", "cluster", "The cluster's name in the Coordinator's map");
  command.get_option("--cluster")->group(kCoordinatorOptions);
}

void AdminBuilder::AllClustersFlag(CLI::App& command) {
  command.add_flag("--all-clusters")
      ->description("Use the exchange's embedded Coordinator to reach all clusters")
      ->group(kCoordinatorOptions);
}

void AdminBuilder::SecondKeysOption(CLI::App& command) const {
  const auto read = [arguments = arguments_](const std::string& file) {
    const auto key = FindOperatorKey(file);
    if (!key || file.empty()) {
      throw CLI::ValidationError("--second-keys", key ? "name a file" : key.error().message());
    }
    arguments->client.second_key = *key;
  };
  command.add_option_function<std::string>(
      "--second-keys", read,
      "File with another operator's key, which signs each request that needs two operators");
}

void AdminBuilder::Sends(CLI::App& command, AdminRoute route, AdminView view) const {
  Calls(command, [given = arguments_, &command, route, view] {
    return PrintAdminResponse(
        *given, ClientOfCommand(*given, command).Send(route, given->ToRequest()), view);
  });
}

void AdminBuilder::Creates(CLI::App& command, AdminRoute route, AdminRoute preview) const {
  const CLI::Option* const dry_run =
      command.add_flag("--dry-run")
          ->description("Only show the scales and their ceilings, which can never be changed");
  Calls(command, [given = arguments_, &command, dry_run, route, preview] {
    AdminClient client = ClientOfCommand(*given, command);
    if (dry_run->count() != 0 || !given->json) {
      const auto shown = client.Send(preview, given->ToRequest());
      if (dry_run->count() != 0 || !shown || !shown->IsDefinite()) {
        return PrintAdminResponse(*given, shown, AdminView::kPreview);
      }
      // The action reports its own errors, and an older exchange has no previews.
      if (shown->ok()) {
        std::fputs(AdminText(AdminView::kPreview, shown->body).c_str(), stderr);
      }
    }
    return PrintAdminResponse(*given, client.Send(route, given->ToRequest()));
  });
}

void AdminBuilder::Calls(CLI::App& command, std::function<int()> run) const {
  command.final_callback([&exit_code = exit_code_, &command, run = std::move(run)] {
    // `transfers` is a command itself, unless a subcommand follows it.
    const auto follows = [](const CLI::App* below) {
      return below->parsed() && !below->get_name().empty();
    };
    if (std::as_const(command).get_subcommands(follows).empty()) {
      exit_code = run();
    }
  });
}

void AdminBuilder::SendsToVenue(CLI::App& command, AdminRoute route, AdminView view) const {
  CallsVenue(command, [route, view](const VenueContext& context) {
    return PrintAdminResponse(context.arguments,
                              context.client.Send(route, context.arguments.ToRequest()), view);
  });
}

void AdminBuilder::CallsVenue(CLI::App& command,
                              std::function<int(const VenueContext&)> run) const {
  Calls(command, [given = arguments_, run = std::move(run)] {
    AdminClient client = given->Connect();
    const auto venue = FindAdminVenue(client);
    return venue ? run({.arguments = *given, .client = client, .venue = *venue})
                 : given->Fail(venue.error());
  });
}

void AddFeeOptions(const AdminBuilder& build, CLI::App& command) {
  build.Option(command, "--maker-fee", "makerFee", "Fraction of the traded amount, e.g. 0.001");
  build.Option(command, "--taker-fee", "takerFee",
               "Fraction of the traded amount; negative for a rebate");
}

std::string ToTimeParameter(const std::string& text) {
  if (ParseExact<std::uint64_t>(text)) {
    return text;
  }
  for (const char* omitted : {"", ":00", "T00:00:00"}) {
    if (const auto time_ns = ParseUtcTime(text + omitted)) {
      return std::to_string(*time_ns / kNsPerMs);
    }
  }
  throw CLI::ValidationError(
      "'" + text +
      "' is not a time such as 2026-05-01, 2026-05-01T12:00:00Z or milliseconds since 1970");
}

}  // namespace lockstep
