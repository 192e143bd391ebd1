// Visits a cluster's accounts that are disabled or hold funds. Blocks in `call`.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "base/status.h"
#include "client/rest/rest_request.h"
#include "net/http_request.h"
#include "protocol/text/account_list.h"
#include "recovery/reconcile/reconciler.h"

namespace lockstep {

// Returns the first error of `call` or `visit`.
[[nodiscard]] inline Status VisitAccounts(
    const ClusterCall& call, const std::string& cluster, bool only_disabled,
    const std::function<Status(const ListedAccount&)>& visit) {
  std::uint64_t from = 0;
  do {
    RestParameters parameters;
    parameters.Add("from", from).Add("disabled", only_disabled ? "true" : "false");
    LOCKSTEP_ASSIGN_OR_RETURN(const auto body,
                              call(cluster, HttpMethod::kGet, kAccountListPath, parameters));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto page, ParseAccountList(body));
    for (const ListedAccount& account : page.accounts) {
      LOCKSTEP_RETURN_IF_ERROR(visit(account));
    }
    from = page.next;
  } while (from != 0);
  return Status::Ok();
}

}  // namespace lockstep
