// Creates a living market in a perpetual contract: a maker quotes both sides of the index, and a taker
// holds positions with so much leverage that it is liquidated now and then. Both use /fapi, and fill
// their futures wallets from their spot balances.
//
// Limits: about 30 requests a second.
#pragma once

#include <atomic>

#include "base/status.h"
#include "traffic/bots.h"

namespace lockstep {

// Runs until the time is up or `stop` is set, and then cancels its quotes; positions stay. Errors:
// those of RestClient, and kInvalidArgument for an unknown contract or key.
[[nodiscard]] Result<BotsSummary> RunContractBots(const BotsOptions& options,
                                                  const std::atomic<bool>& stop);

}  // namespace lockstep
