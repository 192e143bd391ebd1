// Trades all demo markets that an exchange or cluster lists, starting from their last prices.
//
// The bots use the binary protocol, so they leave the REST rate limits of their address to the user.
// They outlast halts, restarts and leader changes.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

struct DemoBotsOptions {
  std::vector<std::string> addresses;  // the HTTP ports of the nodes
  KeysFile keys;
  std::uint64_t seed = 1;
  // Called once, when the exchange has responded to the first quotes.
  std::function<void()> on_ready;
};

// Runs until `stop` is set, then cancels the quotes. Returns a summary with a line for each market.
// Only the start can fail: see bot_setup.h; kNotFound if the exchange lists no demo market.
[[nodiscard]] Result<std::string> RunDemoBots(const DemoBotsOptions& options,
                                              const std::atomic<bool>& stop);

}  // namespace lockstep
