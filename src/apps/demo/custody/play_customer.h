// Sets up the play network on an exchange that runs with --dev, and moves a customer's money on it.
//
// Threads: one at a time.
#pragma once

#include <string_view>

#include "apps/demo/custody/json_api.h"
#include "apps/demo/custody/play_chain.h"
#include "base/status.h"

namespace lockstep {

// Sets each asset's custody terms, lets the customer withdraw, and gives a new wallet the funds that
// the exchange owes. May be repeated.
[[nodiscard]] Status SetUpPlayNetwork(JsonApi& admin, JsonApi& customer, PlayChain& chain);

// Sends `amount` USDT to the customer's deposit address, and requests to withdraw that amount.
[[nodiscard]] Status DepositAndWithdraw(JsonApi& customer, PlayChain& chain,
                                        std::string_view amount);

}  // namespace lockstep
