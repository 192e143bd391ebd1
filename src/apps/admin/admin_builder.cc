#include "apps/admin/admin_builder.h"

#include <algorithm>
#include <cstdio>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "admin/api/operator_client.h"
#include "apps/admin/admin_reads.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "apps/common/operator_keys.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "services/feeder/utc_time.h"

namespace lockstep {
namespace {

// The options in this group of the help text select the Coordinator's path.
constexpr char kCoordinatorOptions[] = "Options for a Coordinator";

bool HasCoordinatorOption(const CLI::App& command) {
  return std::ranges::any_of(command.get_options(), [](const CLI::Option* option) {
    return option->get_group() == kCoordinatorOptions && option->count() != 0;
  });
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

int PrintAdminResponse(const AdminArguments& arguments, const Result<RestResponse>& response,
                       AdminView view) {
  if (!response) {
    return FailCommand("admin", response.error());
  }
  const bool done = response->status == kHttpOk;
  if (arguments.json) {
    std::printf("%s\n", response->body.c_str());
  } else if (done) {
    std::fputs(AdminText(view, response->body).c_str(), stdout);
  } else {
    PrintError("admin", AdminErrorText(static_cast<int>(response->status), response->body));
  }
  const std::string remainder =
      done && view == AdminView::kAction ? UnfinishedText(response->body) : "";
  if (!remainder.empty()) {
    std::fflush(stdout);
    PrintError("admin", remainder);
  }
  return done && remainder.empty() ? 0 : kExitFailed;
}

int SendAdminRequest(const AdminArguments& arguments, const std::string& node, RestMethod method,
                     std::string_view path, AdminView view) {
  OperatorClient client(node, FindOperatorKey(arguments.keys));
  return PrintAdminResponse(arguments, client.Send(method, path, arguments.ToRequest()), view);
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

void AdminBuilder::Sends(CLI::App& command, RestMethod method, std::string_view path,
                         AdminView view) const {
  Calls(command, [given = arguments_, &command, method, path, view] {
    const AdminVenue venue{.is_coordinator = HasCoordinatorOption(command)};
    return SendAdminRequest(*given, given->http, method, venue.Path(path), view);
  });
}

void AdminBuilder::Creates(CLI::App& command, std::string_view path,
                           std::string_view preview_path) const {
  const CLI::Option* const dry_run =
      command.add_flag("--dry-run")
          ->description("Only show the scales and their ceilings, which can never be changed");
  Calls(command, [given = arguments_, &command, dry_run, path, preview_path] {
    const AdminVenue venue{.is_coordinator = HasCoordinatorOption(command)};
    OperatorClient client(given->http, FindOperatorKey(given->keys));
    if (dry_run->count() != 0 || !given->json) {
      const auto preview =
          client.Send(RestMethod::kGet, venue.Path(preview_path), given->ToRequest());
      if (dry_run->count() != 0 || !preview) {
        return PrintAdminResponse(*given, preview, AdminView::kPreview);
      }
      // The action reports its own errors, and an older exchange has no previews.
      if (preview->status == kHttpOk) {
        std::fputs(AdminText(AdminView::kPreview, preview->body).c_str(), stderr);
      }
    }
    return PrintAdminResponse(*given,
                              client.Send(RestMethod::kPost, venue.Path(path), given->ToRequest()),
                              AdminView::kAction);
  });
}

void AdminBuilder::Calls(CLI::App& command, std::function<int()> run) const {
  command.final_callback([&exit_code = exit_code_, run = std::move(run)] { exit_code = run(); });
}

void AdminBuilder::SendsToVenue(CLI::App& command, RestMethod method, std::string_view path,
                                AdminView view) const {
  CallsVenue(command, [method, path, view](const VenueContext& context) {
    const auto response =
        context.client.Send(method, context.venue.Path(path), context.arguments.ToRequest());
    return PrintAdminResponse(context.arguments, response, view);
  });
}

void AdminBuilder::CallsVenue(CLI::App& command,
                              std::function<int(const VenueContext&)> run) const {
  Calls(command, [given = arguments_, run = std::move(run)] {
    OperatorClient client(given->http, FindOperatorKey(given->keys));
    const auto venue = FindAdminVenue(client);
    return venue ? run({.arguments = *given, .client = client, .venue = *venue})
                 : FailCommand("admin", venue.error());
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
