// lockstep admin import: see docs/operate/import.md.
#include <fmt/format.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>
#include <string_view>

#include "admin/api/admin_client.h"
#include "apps/admin/admin_builder.h"
#include "apps/common/command_error.h"
#include "apps/import/import_job.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/time_units.h"
#include "services/feeder/utc_time.h"

namespace lockstep {
namespace {

struct ImportArguments {
  ImportOptions options;
  std::string auth;  // empty: the addresses in --http
  std::string decimal_sign;
  std::string cutoff;
};

ImportOutput ImportOutputOnConsole() {
  using Time = std::chrono::steady_clock;
  return {.report =
              [](std::string_view line) {
                std::puts(std::string(line).c_str());
                std::fflush(stdout);
              },
          .problem = [](std::string_view line) { PrintError("import", line); },
          .progress =
              [due = Time::time_point()](std::string_view what, std::uint64_t done,
                                         std::uint64_t all) mutable {
                if (done == all || Time::now() >= due) {
                  PrintError("import", fmt::format("{}: {} of {}", what, done, all));
                  due = done == all ? Time::time_point() : Time::now() + std::chrono::seconds(1);
                }
              }};
}

int RunImportCommand(const AdminArguments& arguments, ImportArguments given) {
  if (arguments.json) {
    return FailCommand("import", "an import has no JSON output", kExitBadInput);
  }
  if (!given.decimal_sign.empty()) {
    given.options.decimal_sign = given.decimal_sign == "comma" ? ',' : '.';
  }
  if (!given.cutoff.empty()) {
    const std::int64_t cutoff_ns = ParseUtcTime(given.cutoff).value_or(0);
    if (cutoff_ns < kNsPerSecond || cutoff_ns > SystemClock().WallNs() + kNsPerDay) {
      return FailCommand(
          "import", "--cutoff must be a time such as 2027-01-31T18:00:00Z, at most a day ahead",
          kExitBadInput);
    }
    given.options.cutoff_s = static_cast<std::uint32_t>(cutoff_ns / kNsPerSecond);
  }
  AdminClient exchange = arguments.Connect();
  AdminClient auth = arguments.Connect(given.auth);
  const auto found = FindAdminVenue(exchange);
  if (!found) {
    return FailCommand("import", found.error());
  }
  ImportVenue venue{.exchange = exchange, .auth = auth};
  if (found->is_coordinator) {
    venue.map = found->map;
  }
  const Status status = RunImport(given.options, venue, ImportOutputOnConsole());
  return status.ok() ? 0 : FailCommand("import", status);
}

}  // namespace

void AddImportCommand(const AdminBuilder& build) {
  CLI::App& command = build.Command(
      "import", "Import assets, markets, users, balances and deposit addresses from CSV files");
  const auto given = std::make_shared<ImportArguments>();
  ImportOptions& options = given->options;
  command.add_option("--assets", options.assets, "Columns: asset, scale");
  command.add_option("--markets", options.markets,
                     "Columns: symbol, baseAsset, quoteAsset, scales, filters and fees");
  CLI::Option* const users =
      command.add_option("--users", options.users, "Columns: user, [userId]");
  CLI::Option* const balances =
      command.add_option("--balances", options.balances, "Columns: user or userId, asset, amount");
  command
      .add_option("--totals", options.totals, "Columns: asset, total; from the old system's books")
      ->needs(balances);
  command.add_option("--cutoff", given->cutoff,
                     "The balances include the deposits up to this UTC time");
  command.add_option("--addresses", options.addresses,
                     "Columns: user or userId, network, address, [tag]");
  CLI::Option* const codes =
      command.add_option("--codes", options.codes, "The file that receives the one-time codes")
          ->needs(users);
  command.add_flag("--dry-run", options.is_dry_run,
                   "Report all errors and totals, and change nothing");
  command.add_option("--name", options.name, "Tells this import's users and balances from others")
      ->capture_default_str();
  command.add_option("--decimal-sign", given->decimal_sign, "Default: as the file's numbers show")
      ->check(CLI::IsMember({"point", "comma"}));
  command.add_flag("--trust-digits", options.trusts_digits,
                   "No spreadsheet has changed the numbers in names, addresses and tags");
  command.add_option("--code-days", options.code_days, "How long a one-time code is valid")
      ->check(CLI::Range(1, 365))
      ->capture_default_str();
  command
      .add_flag("--new-codes", options.renews_codes,
                "Replace the codes that are lost or have expired")
      ->needs(codes);
  command.add_option("--auth", given->auth,
                     "The Auth service's addresses, separated by commas; default: as --http");
  build.SecondKeysOption(command);
  build.Calls(command, [arguments = build.arguments(), given] {
    return RunImportCommand(*arguments, *given);
  });
}

}  // namespace lockstep
