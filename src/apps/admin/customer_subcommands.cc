// lockstep admin: one customer, with all accounts and on all clusters.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "apps/common/command_error.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "base/strings.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// Outlasts an election in the cluster that stores the users.
constexpr int kLookupWaitS = 5;

struct CustomerChoice {
  std::string customer;  // a name, or the number of any of the customer's accounts
  bool is_name = false;
  std::string auth;  // empty: the address in --http
};

struct FoundCustomer {
  std::vector<std::uint64_t> accounts = {};
  std::string profile = {};  // the Auth service's response; empty: none
  bool lookup_failed = false;
};

bool LacksAuthService(const AdminStatus& status) {
  return status.http_status() == kHttpNotFound && status.api_code() != admin_code::kUnknownUser;
}

// Given a number, succeeds even without the Auth service: a freeze must not wait for it.
Result<FoundCustomer> LookUpCustomer(AdminArguments arguments, const CustomerChoice& choice) {
  std::uint64_t number = 0;
  const bool is_number = !choice.is_name && ParseExact(choice.customer, number);
  if (is_number) {
    arguments.client.wait_s =
        std::min(arguments.client.wait_s.value_or(kLookupWaitS), kLookupWaitS);
  }
  const auto found =
      RequireOk(arguments.Connect(choice.auth)
                    .Send(routes::kCustomer,
                          RestParameters().Add(is_number ? "accountId" : "name", choice.customer)));
  if (found) {
    return ReadJson<FoundCustomer>(
        found->body, "the Auth service's response",
        [&](JsonReader& reader, FoundCustomer& customer) {
          customer.profile = found->body;
          reader.ForEach("accounts", [&](JsonReader& account) {
            customer.accounts.push_back(static_cast<std::uint64_t>(account.Number("accountId")));
          });
          return Status::Ok();
        });
  }
  const bool has_no_service = choice.auth.empty() && LacksAuthService(found.error());
  const std::string reason = has_no_service
                                 ? arguments.http + " has no Auth service; name one with --auth"
                                 : "the Auth service: " + found.error().message();
  if (!is_number || found.error().code() == StatusCode::kInvalidArgument) {
    return Error(found.error().code(), reason);
  }
  if (found.error().api_code() == admin_code::kUnknownUser) {
    return FoundCustomer{.accounts = {number}};  // no user owns this account
  }
  PrintError("admin", "this covers only account " + choice.customer +
                          ", not its owner's keys or other accounts: " + reason);
  return FoundCustomer{.accounts = {number}, .lookup_failed = !has_no_service};
}

int PrintCustomer(const VenueContext& context, const FoundCustomer& customer) {
  const bool as_json = context.arguments.json;
  bool is_known = !customer.profile.empty();
  if (is_known) {
    std::fputs(ClusterText("", customer.profile, as_json).c_str(), stdout);
  }
  int exit_code = 0;
  for (const std::string& cluster : context.venue.clusters) {
    for (const std::uint64_t account : customer.accounts) {
      RestParameters parameters;
      parameters.Add("accountId", account);
      if (!cluster.empty()) {
        parameters.Add("cluster", cluster);
      }
      const auto overview =
          RequireOk(context.client.Send(AdminEndpointId::kAccountOverview, parameters));
      if (!overview && overview.error().api_code() == admin_code::kUnknownAccount) {
        continue;
      }
      if (!overview) {
        PrintError("admin", (cluster.empty() ? "" : "cluster " + cluster + " is missing: ") +
                                overview.error().message());
        exit_code = kExitFailed;
        break;
      }
      std::printf("%s%s", is_known && !as_json ? "\n" : "",
                  ClusterText(cluster, overview->body, as_json).c_str());
      is_known = true;
    }
  }
  return is_known || exit_code != 0 ? exit_code : FailCommand("admin", "no such account");
}

using CustomerCommand = std::function<int(const VenueContext&, const FoundCustomer&)>;

// Sends the action for each account, even after one has failed.
CustomerCommand ForEachAccount(AdminEndpointId row) {
  return [row](const VenueContext& context, const FoundCustomer& customer) {
    int worst = 0;
    for (const std::uint64_t account : customer.accounts) {
      const auto response =
          context.client.Send(row, context.arguments.ToRequest().Add("accountId", account));
      worst = std::max(worst, PrintAdminResponse(context.arguments, response));
      if (!response || !response->ok()) {
        PrintError("admin", "the action failed for account " + std::to_string(account));
      }
    }
    return worst;
  };
}

std::shared_ptr<CustomerChoice> AddCustomerChoice(CLI::App& command) {
  auto choice = std::make_shared<CustomerChoice>();
  command
      .add_option("customer", choice->customer,
                  "The user's name, or the id of any of the user's accounts")
      ->required();
  command.add_flag("--name", choice->is_name,
                   "The argument is a name, although it has only digits");
  command.add_option("--auth", choice->auth, "The Auth service's addresses; default: as --http");
  return choice;
}

// Without --auth, falls back on a Coordinator, which relays these routes.
CLI::App& AddAuthServiceCommand(const AdminBuilder& build, CLI::App& group, const char* name,
                                const char* help, AdminRoute route) {
  CLI::App& command = *group.add_subcommand(name, help);
  build.Calls(
      command, [given = build.arguments(), choice = AddCustomerChoice(command), route, &command] {
        const bool is_number = !choice->is_name && ParseExact<std::uint64_t>(choice->customer);
        AdminClient client = given->Connect(choice->auth);
        RestParameters parameters = given->ToRequest();
        parameters.Add(is_number ? "accountId" : "name", choice->customer);
        auto response = client.Send(route, parameters);
        if (choice->auth.empty() && LacksAuthService(StatusOfResponse(response))) {
          client.UseCoordinatorPaths();
          response = client.Send(route, parameters);
          if (LacksAuthService(StatusOfResponse(response))) {
            return FailCommand("admin", given->http + " has no Auth service; name one with --auth");
          }
        }
        // The code was lost with an earlier response. A new request replaces it.
        constexpr std::int64_t kAlreadyExecuted = -9111;
        if (command.get_name() == "reset-password" &&
            StatusOfResponse(response).api_code() == kAlreadyExecuted) {
          response = client.Send(route, parameters);
        }
        return PrintAdminResponse(*given, response);
      });
  return command;
}

CLI::App& AddCustomerCommand(const AdminBuilder& build, CLI::App& group, const char* name,
                             const char* help, const CustomerCommand& run) {
  CLI::App& command = *group.add_subcommand(name, help);
  const auto choice = AddCustomerChoice(command);
  build.CallsVenue(command, [choice, run](const VenueContext& context) {
    const auto customer = LookUpCustomer(context.arguments, *choice);
    if (!customer) {
      return FailCommand("admin", customer.error());
    }
    if (!context.venue.is_coordinator) {
      PrintError("admin", context.arguments.http +
                              " is not a Coordinator, so this covers only its own cluster");
    }
    return std::max(run(context, *customer), customer->lookup_failed ? kExitFailed : 0);
  });
  return command;
}

int LiftAllImportHolds(const AdminArguments& arguments, const std::string& import_name,
                       const std::string& auth) {
  AdminClient client = arguments.Connect(auth);
  std::int64_t lifted = 0;
  std::int64_t refused = 0;
  std::string last;
  do {
    RestParameters parameters;
    parameters.Add("name", import_name);
    const auto page = RequireOk(client.Send(
        routes::kLiftImportHolds, last.empty() ? parameters : parameters.Add("after", last)));
    if (!page) {
      return FailCommand("admin", LacksAuthService(page.error())
                                      ? "give the Auth service's address in --auth"
                                      : page.error().message());
    }
    JsonReader reader(page->json);
    lifted += reader.Number("lifted");
    refused += reader.Number("refused");
    last = reader.Text("last");
  } while (!last.empty());
  if (arguments.json) {
    fmt::print("{{\"lifted\":{},\"refused\":{}}}\n", lifted, refused);
  } else {
    fmt::print("LIFT_IMPORT_HOLDS import={} lifted={}\n", import_name, lifted);
  }
  return refused == 0 ? 0
                      : FailCommand("admin", fmt::format("another operator must lift {} holds, "
                                                         "because you have issued their codes",
                                                         refused));
}

void AddLiftImportHoldsCommand(const AdminBuilder& build, CLI::App& group) {
  CLI::App& command = *group.add_subcommand(
      "lift-import-holds", "End the holds of an import's users who have used their codes");
  const auto name = std::make_shared<std::string>();
  const auto auth = std::make_shared<std::string>();
  command.add_option("import", *name, "The import's --name")->required();
  command.add_option("--auth", *auth, "The Auth service's addresses; default: as --http");
  build.Calls(command, [given = build.arguments(), name, auth] {
    return LiftAllImportHolds(*given, *name, *auth);
  });
}

}  // namespace

void AddCustomerSubcommands(const AdminBuilder& build) {
  CLI::App& group = build.Group("customer", "Manage all accounts of a customer, on all clusters");
  AddCustomerCommand(build, group, "show", "Show keys, wallets, open orders and positions",
                     PrintCustomer);
  const CustomerCommand set_status = ForEachAccount(AdminEndpointId::kAccountStatus);
  build.Fixed(
      AddCustomerCommand(build, group, "freeze",
                         "Cancel open orders, and reject new orders and withdrawals", set_status),
      "status", "DISABLED");
  build.Fixed(AddCustomerCommand(build, group, "unfreeze", "Lift a freeze", set_status), "status",
              "ACTIVE");
  AddCustomerCommand(build, group, "cancel-orders", "Cancel all open orders",
                     ForEachAccount(AdminEndpointId::kCancelOrders));
  AddCustomerCommand(build, group, "close-positions", "Close all futures positions at the market",
                     ForEachAccount(AdminEndpointId::kClosePositions));
  build.Fixed(AddAuthServiceCommand(build, group, "reset-password",
                                    "End the password and all sessions, and print a one-time code",
                                    routes::kResetCustomer),
              "what", "PASSWORD");
  build.Fixed(AddAuthServiceCommand(build, group, "reset-authenticator",
                                    "Remove the authenticator, and end all sessions",
                                    routes::kResetCustomer),
              "what", "AUTHENTICATOR");
  AddAuthServiceCommand(build, group, "lift-hold", "End the hold after another operator's reset",
                        routes::kLiftHold);
  AddLiftImportHoldsCommand(build, group);
  CLI::App& grant = AddAuthServiceCommand(
      build, group, "grant", "Give a user's key the permissions of a program; takes two operators",
      routes::kGrantToKey);
  build.Option(grant, "--key", "key", "The apiKey", true);
  build.Option(grant, "--permissions", "permissions", "RELAY, CUSTODY or FEED, separated by commas",
               true);
}

}  // namespace lockstep
