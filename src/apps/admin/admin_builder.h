// Builds the tree of `lockstep admin` subcommands, whose options become request parameters.
// Threads: the main thread.
#pragma once

#include <CLI/CLI.hpp>
#include <functional>
#include <list>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/admin/admin_reads.h"
#include "apps/admin/admin_text.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep {

struct AdminArguments {
  std::string http = "127.0.0.1:8080";
  std::string keys;
  bool json = false;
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
};
using SharedAdminArguments = std::shared_ptr<AdminArguments>;

// Both print the response and return an exit code. An incomplete action is a failure.
[[nodiscard]] int PrintAdminResponse(const AdminArguments& arguments,
                                     const Result<RestResponse>& response, AdminView view);
[[nodiscard]] int SendAdminRequest(const AdminArguments& arguments, const std::string& node,
                                   RestMethod method, std::string_view path, AdminView view);

// What a command that may span clusters works with.
struct VenueContext {
  const AdminArguments& arguments;
  OperatorClient& client;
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
  // A command takes only one call of Fixed.
  void Fixed(CLI::App& command, const char* parameter, const char* value) const;
  void Fixed(CLI::App& command, std::vector<std::pair<const char*, const char*>> parameters) const;
  // With --cluster or --all-clusters, Sends uses the Coordinator's path. A Coordinator that is
  // embedded in an exchange needs that, because /admin belongs to the exchange.
  void ClusterOption(CLI::App& command) const;
  static void AllClustersFlag(CLI::App& command);

  // Each command takes one of these. `path` must be a string literal.
  void Sends(CLI::App& command, RestMethod method, std::string_view path,
             AdminView view = AdminView::kAction) const;
  // Like Sends with POST, but first prints the ceilings from `preview_path` on stderr, so that the
  // output for scripts stays one line. Adds --dry-run, which prints only the preview.
  void Creates(CLI::App& command, std::string_view path, std::string_view preview_path) const;
  void Calls(CLI::App& command, std::function<int()> run) const;
  // These two first find out whether the address is a Coordinator's.
  void SendsToVenue(CLI::App& command, RestMethod method, std::string_view path,
                    AdminView view = AdminView::kAction) const;
  void CallsVenue(CLI::App& command, std::function<int(const VenueContext&)> run) const;

 private:
  CLI::App& admin_;
  SharedAdminArguments arguments_;
  int& exit_code_;
};

// Converts a date or a time to the API's form, as an option's transform. A number is already in that
// form.
[[nodiscard]] std::string ToTimeParameter(const std::string& text);

// The families of subcommands, each in its own *_subcommands.cc.
void AddMarketSubcommands(const AdminBuilder& build);
void AddClusterSubcommands(const AdminBuilder& build);
void AddAccountSubcommands(const AdminBuilder& build);
void AddCustodySubcommands(const AdminBuilder& build);
void AddCustomerSubcommands(const AdminBuilder& build);
void AddLedgerSubcommands(const AdminBuilder& build);
void AddImportCommand(const AdminBuilder& build);
// Adds --maker-fee and --taker-fee.
void AddFeeOptions(const AdminBuilder& build, CLI::App& command);
// Adds the subcommands of `symbol` that change a Coordinator's map.
void AddPlacementSubcommands(const AdminBuilder& build, CLI::App& symbol);

}  // namespace lockstep
