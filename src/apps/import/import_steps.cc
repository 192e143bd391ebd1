#include "apps/import/import_steps.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <thread>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_route.h"
#include "admin/opening_plan.h"
#include "base/hex.h"
#include "protocol/text/json_reader.h"
#include "services/auth/credentials/user_name.h"
#include "services/auth/user_import.h"

namespace lockstep {
namespace {

// A request's body has 64 KiB, and an escaped character takes three bytes.
constexpr std::size_t kMaxEncodedBatchBytes = std::size_t{48} << 10U;
// For a new account to reach the leader, or a new asset all clusters.
constexpr int kMaxSpreadAttempts = 150;
constexpr std::chrono::milliseconds kSpreadPause{200};

struct ImportBatch {
  std::string text = {};
  std::size_t rows = 0;
};

std::vector<ImportBatch> SplitIntoBatches(const std::vector<std::string>& rows, char separator) {
  std::vector<ImportBatch> batches;
  std::size_t bytes = 0;
  for (const std::string& row : rows) {
    const std::size_t encoded = RestParameters().Add("", row).text().size() + 2;
    bytes += encoded;
    if (batches.empty() || batches.back().rows == kMaxImportBatchRows ||
        bytes > kMaxEncodedBatchBytes) {
      batches.emplace_back();
      bytes = encoded;
    }
    ImportBatch& batch = batches.back();
    batch.text.append(batch.rows++ == 0 ? 0 : 1, separator).append(row);
  }
  return batches;
}

AdminStatus StatusOfCall(std::string_view what, const Result<AdminResponse>& response) {
  const AdminStatus status = StatusOfResponse(response);
  return status.ok() ? status
                     : AdminStatus(Status(StatusCode::kUnavailable,
                                          fmt::format("{}: {}", what, status.message())),
                                   status.api_code());
}

AdminStatus AwaitsOperator(std::string_view what) {
  return {
      Status(StatusCode::kUnavailable,
             fmt::format("{} need two operators. Another operator must now run this import with "
                         "the same files and options, today or tomorrow (UTC). With "
                         "--second-keys, one run is enough",
                         what)),
      admin_code::kNeedsSecondOperator};
}

}  // namespace

// Another run may be creating the same asset. So the exchange's lists decide, not the response.
Status ImportSteps::CreateAsset(const AssetInfo& asset) {
  const auto response = venue_.exchange.Send(
      AdminEndpointId::kCreateAsset, RestParameters()
                                         .Add("asset", asset.name)
                                         .Add("scale", static_cast<std::uint64_t>(asset.scale))
                                         .Add("assetId", asset.id.value()));
  const bool is_accepted = response && response->ok();
  if (is_accepted) {
    bool is_complete = true;  // only a Coordinator says so
    JsonReader(response->json).Take("complete", is_complete);
    if (is_complete) {
      return Status::Ok();
    }
  }
  for (int attempt = 0; response && attempt < (is_accepted ? kMaxSpreadAttempts : 1); ++attempt) {
    LOCKSTEP_ASSIGN_OR_RETURN(const ExchangeFacts now, ReadListings(venue_));
    const auto has_it = [&](const auto& one) { return one.second.assets.contains(asset.name); };
    if (std::ranges::all_of(now.clusters, has_it) &&
        now.assets.at(asset.name).scale == asset.scale) {
      return Status::Ok();
    }
    std::this_thread::sleep_for(kSpreadPause);
  }
  if (is_accepted) {
    return {StatusCode::kUnavailable, asset.name + ": a cluster lacks it: " + response->body};
  }
  return StatusOfCall(asset.name, response);
}

Status ImportSteps::CreateMarket(const PlannedListings::Market& market) {
  RestParameters parameters = market.parameters;
  if (!parameters.text().empty()) {
    parameters.Add("symbolId", market.id);
    if (venue_.map) {
      parameters.Add("cluster", market.cluster);
    }
    const auto response = venue_.exchange.Send(AdminEndpointId::kCreateSymbol, parameters);
    if (!response || response->ok()) {
      return StatusOfCall(market.symbol, response);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const ExchangeFacts now, ReadListings(venue_));
    if (!now.clusters.at(market.cluster).symbols.contains(market.symbol)) {
      return StatusOfCall(market.symbol, response);
    }
  }
  if (!venue_.map) {
    return Status::Ok();
  }
  return StatusOfCall(market.symbol, venue_.exchange.Send(routes::kPlaceSymbol,
                                                          RestParameters()
                                                              .Add("symbol", market.symbol)
                                                              .Add("symbolId", market.id)
                                                              .Add("cluster", market.cluster)));
}

Status ImportSteps::CreateListings(const PlannedListings& planned) {
  std::uint64_t done = 0;
  for (const AssetInfo& asset : planned.new_assets) {
    LOCKSTEP_RETURN_IF_ERROR(CreateAsset(asset));
    facts_.assets.emplace(asset.name, asset);
    output_.progress("assets", ++done, planned.new_assets.size());
  }
  done = 0;
  for (const PlannedListings::Market& market : planned.new_markets) {
    LOCKSTEP_RETURN_IF_ERROR(CreateMarket(market));
    output_.progress("markets", ++done, planned.new_markets.size());
  }
  return Status::Ok();
}

Status ImportSteps::SendUsers(const std::string& users, bool renews_codes) {
  const auto response =
      venue_.auth.Send(routes::kImportUsers, RestParameters()
                                                 .Add("name", options_.name)
                                                 .Add("codeDays", options_.code_days)
                                                 .Add("newCodes", renews_codes ? "true" : "false")
                                                 .Add("users", users));
  LOCKSTEP_RETURN_IF_ERROR(StatusOfCall("users", response));
  const auto last = TakeListedUsers(*response, facts_);
  return last ? Status::Ok() : last.error();
}

Status ImportSteps::CreateUsers(const PlannedCustomers& planned, CodeFile& codes) {
  std::vector<std::string> created;
  std::vector<std::string> renewed;
  for (const std::string& name : planned.users) {
    const auto known = facts_.users.find(name);
    const auto found = planned.logins.find(name);
    const ImportedLogin login = found == planned.logins.end() ? ImportedLogin() : found->second;
    const bool is_new = known == facts_.users.end();
    // An earlier run may have lacked the columns of the login.
    const bool gets_login = !is_new && known->second.login_id.empty() && !login.Id().empty();
    if (is_new || gets_login) {
      const std::string code = login.password_hash.empty() ? codes.CodeForNewUser(name) : "";
      const std::string rest =
          login.Id().empty() ? ""
                             : ":" + PercentEncoded(login.password_hash) + ":" + login.totp_secret;
      (is_new ? created : renewed)
          .push_back(fmt::format("{}:{}{}", PercentEncoded(name), code, rest));
    } else if (options_.renews_codes && !options_.codes.empty() && known->second.awaits_code &&
               !codes.HasValidCode(known->second)) {
      renewed.push_back(PercentEncoded(name) + ":" + codes.ReplaceCode(name));
    }
  }
  LOCKSTEP_RETURN_IF_ERROR(codes.Save());
  for (const bool renews : {false, true}) {
    const std::vector<std::string>& rows = renews ? renewed : created;
    std::uint64_t done = 0;
    for (const ImportBatch& batch : SplitIntoBatches(rows, ',')) {
      LOCKSTEP_RETURN_IF_ERROR(SendUsers(batch.text, renews));
      output_.progress(renews ? "new codes" : "users", done += batch.rows, rows.size());
    }
  }
  codes.Confirm(facts_.users);
  LOCKSTEP_RETURN_IF_ERROR(codes.Save());
  for (const std::string& name : planned.users) {
    const auto known = facts_.users.find(name);
    if (known == facts_.users.end() || known->second.import_name != options_.name) {
      return {StatusCode::kUnavailable,
              "somebody else has taken the name " + name +
                  " during the import. Nothing was credited: choose another name"};
    }
  }
  return Status::Ok();
}

Status ImportSteps::OpenWallets(const PlannedCustomers& planned) {
  // The cutoffs come first, so that no old deposit can be credited.
  LOCKSTEP_RETURN_IF_ERROR(SetCutoffs());
  AdminStatus status = CreditBalances(planned);
  // Balances that wait for approval may be exported again, with the deposits that have arrived since.
  if (status.ok()) {
    status = AssignAddresses(planned);
  }
  if (status.NeedsSecondOperator()) {
    // Every run sets the cutoffs. Without this proposal, the next operator would get no further.
    static_cast<void>(SetCutoffs());
  }
  return status;
}

AdminStatus ImportSteps::SendBatch(AdminEndpointId row, const RestParameters& parameters) {
  for (int attempt = 1;; ++attempt) {
    AdminStatus status = StatusOfCall(EndpointOf(row).path, venue_.exchange.Send(row, parameters));
    if (status.api_code() != admin_code::kUnknownAccount || attempt == kMaxSpreadAttempts) {
      return status;
    }
    std::this_thread::sleep_for(kSpreadPause);
  }
}

AdminStatus ImportSteps::SendRows(const char* what, AdminEndpointId row,
                                  const std::vector<std::string>& rows,
                                  const RestParameters& others) {
  std::uint64_t done = 0;
  for (const ImportBatch& batch : SplitIntoBatches(rows, ';')) {
    AdminStatus status = SendBatch(row, RestParameters(others).Add("rows", batch.text));
    if (status.ok()) {
      output_.progress(what, done += batch.rows, rows.size());
    } else if (!status.NeedsSecondOperator()) {
      return status;
    }
  }
  return done == rows.size() ? AdminStatus() : AwaitsOperator(fmt::format("the {}", what));
}

AdminStatus ImportSteps::SetCutoffs() {
  if (options_.cutoff_s == 0) {
    return Status::Ok();
  }
  // Users without a balance have had deposits too.
  std::vector<std::string> rows;
  for (const auto& [name, user] : facts_.users) {
    if (user.import_name == options_.name) {
      rows.push_back(std::to_string(user.account));
    }
  }
  std::ranges::sort(rows);  // both operators must send the same batches
  return SendRows("cutoffs", AdminEndpointId::kImportCutoffs, rows,
                  RestParameters().Add("arrivalSeconds", options_.cutoff_s));
}

AdminStatus ImportSteps::AssignAddresses(const PlannedCustomers& planned) {
  std::vector<std::string> rows;
  rows.reserve(planned.new_addresses.size());
  for (const auto& [user, address] : planned.new_addresses) {
    rows.push_back(fmt::format("{},{},{},{}", facts_.users.at(user).account, address.network.view(),
                               address.address.view(), address.tag.view()));
  }
  return SendRows("addresses", AdminEndpointId::kImportAddresses, rows, {});
}

AdminStatus ImportSteps::CreditBalances(const PlannedCustomers& planned) {
  if (planned.new_balances == 0) {
    return Status::Ok();
  }
  // The plan covers all rows in a fixed order, so that both operators and every repeat agree on it.
  OpeningAmounts wanted;
  for (const auto& [user, asset, units] : planned.balances) {
    wanted[{facts_.users.at(user).account, asset}] = units;
  }
  std::vector<std::string> rows;
  std::vector<bool> is_credited;
  for (const auto& [key, units] : wanted) {
    rows.push_back(fmt::format("{},{},{}", key.first, key.second,
                               AmountText(units, facts_.assets.at(key.second).scale)));
    is_credited.push_back(facts_.credited.contains(key));
  }
  const std::vector<ImportBatch> batches = SplitIntoBatches(rows, ';');
  std::vector<std::string> texts(batches.size());
  std::ranges::transform(batches, texts.begin(), &ImportBatch::text);
  const OpeningPlan plan = MakeOpeningPlan(options_.name, texts);
  if (AdminStatus approval = StatusOfCall(
          "the plan", venue_.exchange.Send(AdminEndpointId::kApproveImport,
                                           RestParameters().Add("plan", HexEncode(plan.hash))));
      !approval.ok()) {
    return approval.NeedsSecondOperator()
               ? AwaitsOperator("the balances (plan " + HexEncode(plan.hash) + ")")
               : approval;
  }
  std::size_t done = 0;
  for (std::size_t i = 0; i < batches.size(); ++i) {
    const auto first = is_credited.begin() + static_cast<std::ptrdiff_t>(done);
    if (std::count(first, first + static_cast<std::ptrdiff_t>(batches[i].rows), false) != 0) {
      RestParameters parameters;
      parameters.Add("name", options_.name).Add("rows", texts[i]);
      LOCKSTEP_RETURN_IF_ERROR(
          SendBatch(AdminEndpointId::kImportBalances,
                    plan.proofs[i].empty() ? parameters : parameters.Add("proof", plan.proofs[i])));
    }
    output_.progress("balances", done += batches[i].rows, rows.size());
  }
  LOCKSTEP_ASSIGN_OR_RETURN(facts_.credited, ReadCredited(venue_, options_.name, facts_));
  return facts_.credited == wanted
             ? Status::Ok()
             : Status(
                   StatusCode::kUnavailable,
                   "the exchange's opening balances differ from the file's: run the import again");
}

}  // namespace lockstep
