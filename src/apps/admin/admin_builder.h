// Builds the tree of `lockstep admin` subcommands, whose options become request parameters.
// Threads: the main thread.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_client.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_text.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"

namespace lockstep {

struct AdminArguments {
  std::string http = "127.0.0.1:8080";  // one address, or a list
  std::string keys;
  std::optional<Credentials> key;  // replaces `keys`
  AdminClientOptions client;
  bool json = false;
  // Set when another command runs this one: no response is printed, and a failure is stored here.
  AdminStatus* failure = nullptr;
  // Request parameters that the selected subcommand sets itself.
  std::vector<std::pair<std::string, std::string>> parameters;
  struct BoundOption {
    const char* parameter;
    std::string value;
    CLI::Option* option;
  };
  std::list<BoundOption> options;  // across all subcommands

  // Returns `parameters` and the options that were given.
  [[nodiscard]] RestParameters ToRequest() const;
  // `addresses` is a comma-separated list; empty: use `http`.
  [[nodiscard]] AdminClient Connect(const std::string& addresses = {}) const;
  // Prints or stores the error, and returns the exit code.
  [[nodiscard]] int Fail(const AdminStatus& error) const;
};
using SharedAdminArguments = std::shared_ptr<AdminArguments>;

// Returns an exit code. An incomplete action is a failure.
[[nodiscard]] int PrintAdminResponse(const AdminArguments& arguments,
                                     const Result<AdminResponse>& response,
                                     AdminView view = AdminView::kAction);

// Whether an address belongs to a Coordinator, and which clusters can be reached through it.
struct AdminVenue {
  bool is_coordinator = false;
  std::vector<std::string> clusters = {""};  // without a Coordinator, one empty name
  PartitionMap map = {};
};

// At a Coordinator, also makes the client use the Coordinator's paths.
[[nodiscard]] Result<AdminVenue> FindAdminVenue(AdminClient& client);

struct VenueContext {
  const AdminArguments& arguments;
  AdminClient& client;
  const AdminVenue& venue;
};

class AdminBuilder {
 public:
  AdminBuilder(CLI::App& admin, SharedAdminArguments arguments, int& exit_code)
      : admin_(admin), arguments_(std::move(arguments)), exit_code_(exit_code) {}

  [[nodiscard]] const SharedAdminArguments& arguments() const { return arguments_; }
  CLI::App& Command(const char* name, const char* help) const;
  CLI::App& Group(const char* name, const char* help) const;

  // Add a positional argument, a named option or a constant that becomes a request parameter.
  void Argument(CLI::App& command, const char* name, const char* parameter, const char* help) const;
  void Option(CLI::App& command, const char* name, const char* parameter, const char* help,
              bool required = false) const;
  // Call Fixed at most once per command: a second call replaces the first.
  void Fixed(CLI::App& command, const char* parameter, const char* value) const;
  void Fixed(CLI::App& command, std::vector<std::pair<const char*, const char*>> parameters) const;
  // With --cluster or --all-clusters, Sends uses the Coordinator's path. A Coordinator that is
  // embedded in an exchange needs that, because /admin belongs to the exchange.
  void ClusterOption(CLI::App& command) const;
  static void AllClustersFlag(CLI::App& command);
  // Adds --second-keys, so that a second operator can sign a command's many requests in one run.
  void SecondKeysOption(CLI::App& command) const;

  // Call exactly one of the five methods below for each command. It sets what the command does.
  void Sends(CLI::App& command, AdminRoute route, AdminView view = AdminView::kAction) const;
  // Like Sends, but first prints the ceilings from `preview` on stderr, so that the
  // output for scripts stays one line. Adds --dry-run, which prints only the preview.
  void Creates(CLI::App& command, AdminRoute route, AdminRoute preview) const;
  void Calls(CLI::App& command, std::function<int()> run) const;
  // These two first find out whether the address is a Coordinator's.
  void SendsToVenue(CLI::App& command, AdminRoute route, AdminView view = AdminView::kAction) const;
  void CallsVenue(CLI::App& command, std::function<int(const VenueContext&)> run) const;

 private:
  CLI::App& admin_;
  SharedAdminArguments arguments_;
  int& exit_code_;
};

// An option's transform: converts a date or a time to the API's form. A number stays as it is.
[[nodiscard]] std::string ToTimeParameter(const std::string& text);

// The families of subcommands, each in its own *_subcommands.cc.
void AddMarketSubcommands(const AdminBuilder& build);
void AddClusterSubcommands(const AdminBuilder& build);
void AddAccountSubcommands(const AdminBuilder& build);
void AddCustodySubcommands(const AdminBuilder& build);
void AddCustomerSubcommands(const AdminBuilder& build);
void AddLedgerSubcommands(const AdminBuilder& build);
void AddTransferSubcommands(const AdminBuilder& build);
void AddImportCommand(const AdminBuilder& build);
void AddFeeOptions(const AdminBuilder& build, CLI::App& command);
// Adds the subcommands of `symbol` that change a Coordinator's map.
void AddPlacementSubcommands(const AdminBuilder& build, CLI::App& symbol);

}  // namespace lockstep
