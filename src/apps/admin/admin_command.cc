// lockstep admin: sends operator commands through the admin API. See docs/operate/admin.md.
#include "apps/admin/admin_command.h"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <future>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"
#include "apps/admin/procedure_commands.h"
#include "apps/common/command_error.h"
#include "apps/common/subcommands.h"
#include "auth/audit/audit_file.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/credentials.h"
#include "net/address.h"

namespace lockstep {
namespace {

int VerifyAuditFile(const std::string& path) {
  const auto scan = ScanAuditFile(path, [](std::string_view, std::int64_t) {});
  if (!scan) {
    PrintError("admin", scan.error().message());
    return scan.error().code() == StatusCode::kNotFound ? kExitBadInput : kExitFailed;
  }
  std::printf("%llu lines, each follows from the one before; last hash %s\n",
              static_cast<unsigned long long>(scan->last.number - scan->before.number),
              scan->last.hash.c_str());
  if (scan->before.number != 0) {
    std::printf("the file continues an archive that ends with line %llu and hash %s\n",
                static_cast<unsigned long long>(scan->before.number), scan->before.hash.c_str());
  }
  if (scan->torn_bytes != 0) {
    std::printf("%lld trailing bytes are not a complete line\n",
                static_cast<long long>(scan->torn_bytes));
  }
  return 0;
}

// Revocations are not shared between nodes, so `revoke` sends its request to each node.
void AddAdminKeyCommands(const AdminBuilder& build) {
  const SharedAdminArguments& arguments = build.arguments();
  CLI::App& key = build.Group("key", "Manage API keys directly on the nodes");
  CLI::App& revoke =
      *key.add_subcommand("revoke", "Revoke a key immediately, with or without the Auth service");
  build.Argument(revoke, "key", "key", "The apiKey");
  auto nodes = std::make_shared<std::vector<std::string>>();
  revoke
      .add_option("--node", *nodes,
                  "HTTP address:port of a node, instead of --http; may be repeated")
      ->delimiter(',');
  build.Calls(revoke, [arguments, nodes] {
    if (nodes->empty()) {
      *nodes = SplitAddresses(arguments->http);
    }
    int worst = nodes->empty() ? FailCommand("admin", "--http is empty", kExitBadInput) : 0;
    // All at once, so that the key does not work on the others while one node is waited for.
    std::vector<std::future<Result<AdminResponse>>> responses;
    for (const std::string& node : *nodes) {
      responses.push_back(
          std::async(std::launch::async, [client = arguments->Connect(node), arguments]() mutable {
            return client.Send(routes::kRevokeKey, arguments->ToRequest());
          }));
    }
    auto response = responses.begin();
    for (const std::string& node : *nodes) {
      const int code = PrintAdminResponse(*arguments, (response++)->get());
      if (!arguments->json) {
        std::printf("%s: %s\n", node.c_str(), code == 0 ? "revoked" : "NOT REVOKED");
      }
      worst = std::max(worst, code);
    }
    return worst;
  });
  AddEndHoldCommand(build, key);
}

void AddAuditCommands(const AdminBuilder& build) {
  CLI::App& audit = build.Group("audit", "Read the audit log of operator commands");
  CLI::App& show = *audit.add_subcommand("show", "Show the latest lines from a running exchange");
  build.Option(show, "--from", "from", "Number of the first line");
  build.Option(show, "--limit", "limit", "Maximum number of lines, up to 1000");
  build.Sends(show, AdminEndpointId::kAudit, AdminView::kAudit);
  CLI::App& verify = *audit.add_subcommand("verify", "Verify a file's hash chain (read-only)");
  auto path = std::make_shared<std::string>();
  verify.add_option("file", *path, "DATA/audit.log")->required();
  build.Calls(verify, [path] { return VerifyAuditFile(*path); });
}

void AddAdminSubcommands(const AdminBuilder& build) {
  AddMarketSubcommands(build);
  AddClusterSubcommands(build);
  AddAccountSubcommands(build);
  AddTransferSubcommands(build);
  AddCustomerSubcommands(build);
  AddCustodySubcommands(build);
  AddLedgerSubcommands(build);
  AddImportCommand(build);
  AddReconcileCommand(build);
  AddAdminKeyCommands(build);
  AddAuditCommands(build);
}

}  // namespace

void AddAdminCommand(CLI::App& root, int& exit_code) {
  CLI::App& admin =
      *root.add_subcommand("admin", "Operate the exchange: markets, accounts, kill switches");
  admin.require_subcommand(1);
  auto arguments = std::make_shared<AdminArguments>();
  admin
      .add_option("--http", arguments->http,
                  "Exchange's HTTP address:port, or those of all nodes, separated by commas")
      ->capture_default_str();
  admin.add_option("--keys", arguments->keys,
                   "File with the operator's key (dev-keys.json); default: the environment");
  admin
      .add_option("--wait", arguments->client.wait_s,
                  "Seconds for which a failed request is sent again; default: 45")
      ->check(CLI::Range(0, 86'400));
  admin.add_flag("--json", arguments->json, "Print the raw JSON response");
  arguments->client.on_retry = [](const std::string& line) { PrintError("admin", line); };
  AddAdminSubcommands(AdminBuilder(admin, arguments, exit_code));
}

AdminStatus RunAdminCommand(const std::string& addresses, const Credentials& key, int wait_s,
                            const std::vector<std::string>& words) {
  AdminStatus failure;
  const auto arguments = std::make_shared<AdminArguments>();
  arguments->http = addresses;
  arguments->key = key;
  arguments->client.wait_s = wait_s;
  arguments->json = true;  // no previews, and no progress
  arguments->failure = &failure;
  int exit_code = 0;
  CLI::App admin;
  admin.require_subcommand(1);
  AddAdminSubcommands(AdminBuilder(admin, arguments, exit_code));
  try {
    admin.parse(std::vector(words.rbegin(), words.rend()));
  } catch (const CLI::ParseError& error) {
    return {StatusCode::kInvalidArgument, error.what()};
  }
  return exit_code == 0 || !failure.ok() ? failure
                                         : AdminStatus(StatusCode::kUnavailable, "it has failed");
}

}  // namespace lockstep
