// Prepares an exchange that runs with `--dev` for the demo's bots.
//
// Errors: kUnavailable if the exchange does not respond. The sessions are then unusable.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "apps/demo/bot_session.h"
#include "base/status.h"

namespace lockstep {

struct ListedDemoMarket {
  std::size_t index;  // into kDemoMarkets
  std::uint32_t symbol;
  std::uint32_t base_asset;
  std::uint32_t quote_asset;
};

// Returns the markets of kDemoMarkets that the exchange lists with the same scales.
[[nodiscard]] Result<std::vector<ListedDemoMarket>> FindDemoMarkets(BotSession& session);

// Deposits enough for a deep book, only once in the life of the exchange. For the perpetual, also
// tops up the futures wallets and sets the leverage.
[[nodiscard]] Status FundBots(const std::vector<ListedDemoMarket>& markets, BotSession& admin,
                              BotSession& maker, BotSession& taker);

// Returns the last price of a spot symbol from the first node that responds; 0 if it has no trades.
[[nodiscard]] Result<double> FetchLastPrice(const std::vector<std::string>& addresses,
                                            const std::string& symbol);

}  // namespace lockstep
