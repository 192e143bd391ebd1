// Simulates a live market in a perpetual contract. A maker quotes both sides of the index, and a
// taker uses enough leverage to be liquidated from time to time. Both use /fapi, and fund their
// futures wallets from their spot balances.
//
// Limits: about 30 requests a second.
#pragma once

#include <atomic>

#include "apps/bots/bots.h"
#include "base/status.h"

namespace lockstep {

// Runs until the time is up or `stop` is set, then cancels its quotes; positions stay open. Errors:
// see RestClient; kInvalidArgument for an unknown contract or key.
[[nodiscard]] Result<BotsSummary> RunContractBots(const BotsOptions& options,
                                                  const std::atomic<bool>& stop);

}  // namespace lockstep
