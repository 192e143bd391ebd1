#include "recovery/reconcile/double_debits.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "admin/api/admin_endpoint.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/text/json_reader.h"
#include "recovery/reconcile/timeline_client.h"

namespace lockstep {
namespace {

// A renaming may not have reached every cluster.
std::string_view AssetNameOn(const ClusterFacts& cluster, std::uint32_t asset) {
  const auto found = std::ranges::find_if(cluster.rows, [&](const TimelineFact& fact) {
    return fact.kind == sbe::TimelineRowKind::ASSET && fact.asset == asset;
  });
  return found == cluster.rows.end() ? std::string_view() : found->name.view();
}

Result<std::string> FindManualDebit(const ClusterCall& call, const std::string& cluster,
                                    const RestParameters& statement, std::string_view asset) {
  constexpr int kMaxPages = 200;
  std::string next;
  const auto read = [&](JsonReader& page, std::string& found) {
    page.ForEach("rows", [&](JsonReader& row) {
      const std::string amount = row.Text("amount");
      if (row.Text("reason") == "ADJUSTMENT" && row.Text("asset") == asset &&
          amount.starts_with('-')) {
        found = fmt::format("an operator has debited {} {} on {} at position {}", amount.substr(1),
                            asset, cluster, row.Number("position"));
      }
    });
    next.clear();
    page.Take("next", next);
    return Status::Ok();
  };
  for (int pages = 0; pages < kMaxPages; ++pages) {
    RestParameters parameters = statement;
    if (!next.empty()) {
      parameters.Add("after", next);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto body, TimelineClient(call).Call(cluster, AdminEndpointId::kLedger, parameters));
    auto debit = ReadJson<std::string>(body, "the ledger", read);
    if (!debit || !debit->empty() || next.empty()) {
      return debit;
    }
  }
  return "the account's ledger on " + cluster + " is too long to search";
}

}  // namespace

Result<std::string> FindDoubleDebit(const ClusterCall& call, std::span<const ClusterFacts> clusters,
                                    const ClusterFacts& custodian, const TimelineRequest& payout) {
  for (const TimelineFact& fact : custodian.rows) {
    if (fact.kind == sbe::TimelineRowKind::WITHDRAWAL && fact.number == payout.number &&
        fact.state == sbe::PaymentState::CLAIMED && fact.detail != kParkingClaimant) {
      return "a connector has claimed it with another account, asset or amount";
    }
  }
  // An earlier timeline may have lost it. No payment is older than its id, read as microseconds.
  const std::uint64_t since_us =
      std::min(payout.number, static_cast<std::uint64_t>(custodian.state.began_ns / kNsPerUs));
  RestParameters statement;
  statement.Add("accountId", payout.account);
  if (const std::uint64_t since_ms = since_us / std::uint64_t{kNsPerMs / kNsPerUs}; since_ms != 0) {
    statement.Add("startTime", since_ms);
  }
  for (const ClusterFacts& cluster : clusters) {
    if (auto debit =
            FindManualDebit(call, cluster.name, statement, AssetNameOn(cluster, payout.asset));
        !debit || !debit->empty()) {
      return debit;
    }
  }
  return std::string();
}

}  // namespace lockstep
