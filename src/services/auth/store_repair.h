// Takes the gateways' reports (auth/feed/gateway_report.h). A repair gives a restored or empty
// store back what the gateways know: accounts, keys, revocations and the users' standings. It
// cannot bring back users or passwords.
//
// Each change is one transaction with its audit line, and is safe to repeat. Where the store and a
// gateway disagree and neither is certain to be later, the stricter one wins.
// Threads: any.
#pragma once

#include "auth/feed/gateway_report.h"
#include "base/status.h"
#include "services/auth/vault.h"

namespace lockstep {

// Returns the store's errors.
[[nodiscard]] Result<ReportResponse> TakeReport(Vault& vault, const GatewayReport& report);

}  // namespace lockstep
