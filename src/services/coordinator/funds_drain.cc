#include "services/coordinator/funds_drain.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>
#include <thread>

#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "protocol/text/account_list.h"
#include "protocol/text/transfer_list.h"
#include "services/coordinator/account_pages.h"

namespace lockstep {
namespace {

constexpr std::size_t kTransfersAtOnce = 100;  // leaves room for the customers' own

Status AwaitTransfers(const ClusterCall& call, const std::string& from, const std::string& to) {
  constexpr int kMaxPolls = 300;
  for (int polls = 0; polls < kMaxPolls; ++polls) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto body, call(from, HttpMethod::kGet, "/admin/v1/transfers",
                                                    RestParameters().Add("cluster", to)));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto list, ParseTransferList(body));
    if (std::ranges::all_of(list.clusters, [](const auto& pair) { return pair.open == 0; })) {
      return Status::Ok();
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(100));
  }
  return {StatusCode::kUnavailable, "transfers to cluster " + to + " are still open"};
}

}  // namespace

Result<DrainReport> DrainFunds(const ClusterCall& call, const std::string& from,
                               const std::string& to) {
  DrainReport report;
  const auto transfer = [&](const ListedAccount& account) -> Status {
    for (const ListedAccount::Holding& holding : account.balances) {
      if (account.is_disabled || !holding.has_free) {
        continue;
      }
      RestParameters parameters;
      parameters.Add("accountId", account.id).Add("asset", holding.asset);
      parameters.Add("amount", holding.free).Add("to", to);
      const auto sent = call(from, HttpMethod::kPost, "/admin/v1/transfer", parameters);
      if (!sent && sent.error().code() != StatusCode::kInvalidArgument) {
        return sent.error();
      }
      if (sent && ++report.transfers % kTransfersAtOnce == 0) {
        LOCKSTEP_RETURN_IF_ERROR(AwaitTransfers(call, from, to));
      }
    }
    return Status::Ok();
  };
  const auto note = [&](const ListedAccount& account) {
    for (const ListedAccount::Holding& holding : account.balances) {
      const char* const reason = account.is_disabled  ? "the account is disabled"
                                 : holding.has_locked ? "it is in an order or a futures wallet"
                                                      : "its transfer was refused, or it is new";
      report.remaining.push_back("account " + std::to_string(account.id) + " keeps " +
                                 holding.asset + " on cluster " + from + ": " + reason);
    }
    return Status::Ok();
  };
  LOCKSTEP_RETURN_IF_ERROR(VisitAccounts(call, from, false, transfer));
  LOCKSTEP_RETURN_IF_ERROR(AwaitTransfers(call, from, to));
  LOCKSTEP_RETURN_IF_ERROR(VisitAccounts(call, from, false, note));
  return report;
}

}  // namespace lockstep
