// Simulates a live market: a maker quotes both sides of a random walk, and a taker trades against
// the quotes. Both use the public REST API; the maker also uses its user data stream.
//
// Limits: at most 110 commands a second, a few per cent of a core, and far below the rate limits of
// one address. The same seed gives the same prices and orders, but the trades also depend on
// timing.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

struct BotsOptions {
  std::string http_address = "127.0.0.1:8080";
  KeysFile keys;
  std::string symbol = "BTCUSDT";
  double start_price = 60'000;  // in the quote asset
  double seconds = 0;           // 0: until stopped
  std::uint64_t seed = 1;
};

struct BotsSummary {
  std::uint64_t commands = 0;
  std::uint64_t trades = 0;
  std::uint64_t rejects = 0;
  double volume = 0;  // of the base asset
  double first_price = 0;
  double last_price = 0;
  double seconds = 0;

  [[nodiscard]] std::string ToText(const std::string& symbol, int price_decimals = 2) const;
};

// Runs until the time is up or `stop` is set, then cancels its quotes. Errors: see SpotApi
// (kInvalidArgument: unknown symbol or keys) and StreamClient.
[[nodiscard]] Result<BotsSummary> RunBots(const BotsOptions& options,
                                          const std::atomic<bool>& stop);

}  // namespace lockstep
