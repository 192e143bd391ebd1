#include "apps/import/import_job.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <vector>

#include "apps/import/code_file.h"
#include "apps/import/exchange_facts.h"
#include "apps/import/import_checks.h"
#include "apps/import/import_files.h"
#include "apps/import/import_steps.h"
#include "base/limits.h"
#include "base/os/text_encoding.h"
#include "base/strings.h"
#include "protocol/custody.h"

namespace lockstep {
namespace {

Status CheckImportOptions(const ImportOptions& options) {
  if (options.name.empty() || !IsPaymentText(options.name, kMaxNetworkBytes)) {
    return {StatusCode::kInvalidArgument,
            "--name must be 1 to 16 visible ASCII characters, without quotes and separators"};
  }
  if (options.assets.empty() && options.markets.empty() && !options.HasCustomers()) {
    return {StatusCode::kInvalidArgument,
            "name a file with --assets, --markets, --users, --balances or --addresses"};
  }
  if (!options.balances.empty() && options.totals.empty() && !options.is_dry_run) {
    return {
        StatusCode::kInvalidArgument,
        "--balances needs --totals: each asset's total from the old system's books, which shows "
        "that no row and no decimal is lost"};
  }
  if (!(options.balances.empty() && options.addresses.empty()) && options.cutoff_s == 0 &&
      !options.is_dry_run) {
    return {StatusCode::kInvalidArgument,
            "--balances and --addresses need --cutoff: the time up to which the old system has "
            "credited deposits, so that none is credited again"};
  }
  return Status::Ok();
}

// Returns their number.
std::size_t ReportFileErrors(const ImportFiles& files, const ImportOutput& output) {
  std::size_t count = 0;
  for (const ImportFile* file : files.All()) {
    if (const auto& others = file->table().other_headings; !others.empty()) {
      std::vector<std::string> shown(others.size());
      std::ranges::transform(others, shown.begin(), PrintableText);
      output.problem(file->path() + ": these columns are not imported: " + JoinWithCommas(shown));
    }
    for (const std::string& error : file->Errors()) {
      output.problem(error);
      ++count;
    }
  }
  return count;
}

void ReportImportPlan(const ImportFiles& files, const PlannedListings& listings,
                      const PlannedCustomers& customers, const ImportOutput& output) {
  const auto count = [&](const char* what, const ImportFile& file, std::size_t added) {
    if (!file.path().empty()) {
      output.report(
          fmt::format("{:<10} {:>9} rows {:>9} new", what, file.table().rows.size(), added));
    }
  };
  count("assets", files.assets, listings.new_assets.size());
  count("markets", files.markets, listings.new_markets.size());
  count("users", files.users, customers.new_users);
  if (!customers.logins.empty()) {
    output.report(fmt::format("{:<10} {:>9} rows", "logins", customers.logins.size()));
  }
  count("balances", files.balances, customers.new_balances);
  count("addresses", files.addresses, customers.new_addresses.size());
  auto totals = customers.totals;
  for (const AssetInfo& asset : listings.new_assets) {
    totals.try_emplace(asset.name);
  }
  if (totals.empty()) {
    return;
  }
  constexpr std::string_view kLine = "{:<10} {:>5} {:>9} {:>22} {:>22} {:>22}";
  output.report(
      fmt::format(kLine, "ASSET", "SCALE", "BALANCES", "TOTAL", "CREDITED BEFORE", "CEILING"));
  for (const auto& [name, total] : totals) {
    const int scale = listings.assets.at(name).scale;
    output.report(fmt::format(kLine, name, scale, total.rows, AmountText(total.units, scale),
                              AmountText(total.credited_units, scale),
                              AmountText(limits::kMaxAmount, scale)));
  }
}

void ReportMissingCodes(const ImportOptions& options, const PlannedCustomers& customers,
                        const ExchangeFacts& facts, const CodeFile& codes,
                        const ImportOutput& output) {
  const auto missing = std::ranges::count_if(customers.users, [&](const std::string& name) {
    const auto user = facts.users.find(name);
    return user != facts.users.end() && user->second.awaits_code &&
           !codes.HasValidCode(user->second);
  });
  if (missing != 0) {
    output.problem(
        fmt::format("{} has no valid code for {} users without a password. If their codes "
                    "are lost or have expired, --new-codes replaces them",
                    options.codes, missing));
  }
}

Result<CodeFile> OpenImportCodes(const ImportOptions& options, const PlannedCustomers& customers,
                                 const ExchangeFacts& facts) {
  if (!options.codes.empty()) {
    return CodeFile::Open(options.codes, facts.users, !options.is_dry_run);
  }
  const auto needs_code = [&](const std::string& name) {
    const auto login = customers.logins.find(name);
    const auto known = facts.users.find(name);
    return login == customers.logins.end()
               ? known == facts.users.end()
               : login->second.password_hash.empty() &&
                     (known == facts.users.end() || known->second.login_id.empty());
  };
  if (!options.is_dry_run && std::ranges::any_of(customers.users, needs_code)) {
    return Error(StatusCode::kInvalidArgument,
                 "new users get one-time codes: name a file for them with --codes");
  }
  return CodeFile();
}

}  // namespace

Status RunImport(const ImportOptions& options, const ImportVenue& venue,
                 const ImportOutput& output) {
  LOCKSTEP_RETURN_IF_ERROR(CheckImportOptions(options));
  ImportFiles files(options);
  LOCKSTEP_ASSIGN_OR_RETURN(ExchangeFacts facts, ReadListings(venue));
  LOCKSTEP_RETURN_IF_ERROR(ReadCustomers(venue, options, facts));
  const PlannedListings listings = CheckListings(files, facts, venue);
  const PlannedCustomers customers = CheckCustomers(files, facts, listings, options.name);
  CheckForLosses(files, facts, listings, customers, options);
  const std::size_t errors = ReportFileErrors(files, output);
  std::ranges::for_each(customers.notices, output.problem);
  ReportImportPlan(files, listings, customers, output);
  if (errors != 0) {
    return {
        StatusCode::kInvalidArgument,
        fmt::format("the files have {} {}, so the totals may be incomplete. Nothing has changed",
                    errors, errors == 1 ? "error" : "errors")};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto codes, OpenImportCodes(options, customers, facts));

  ImportSteps steps(options, venue, output, facts);
  if (!options.is_dry_run) {
    LOCKSTEP_RETURN_IF_ERROR(steps.CreateListings(listings));
    LOCKSTEP_RETURN_IF_ERROR(steps.CreateUsers(customers, codes));
  }
  if (!options.codes.empty()) {
    ReportMissingCodes(options, customers, facts, codes, output);
  }
  if (options.is_dry_run) {
    output.report("dry run: the files have no errors, and nothing has changed");
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(steps.OpenWallets(customers));
  output.report(options.balances.empty()
                    ? "the import is complete"
                    : "the import is complete: the exchange has credited exactly these totals");
  return Status::Ok();
}

}  // namespace lockstep
