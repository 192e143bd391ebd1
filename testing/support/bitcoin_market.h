// A market with assets 1 (USDT) and 2 (BTC), and symbol 1 (BTCUSDT). Prices have two decimals,
// quantities five.
#pragma once

#include "client/command_builder.h"

namespace lockstep {

// Calls `apply` with each command. `fields` holds the symbol's fees and filters.
template <typename Apply>
void CreateBitcoinMarket(CommandBuilder& commands, const Apply& apply, SymbolFields fields = {}) {
  apply(commands.CreateAsset(1, "USDT", 8));
  apply(commands.CreateAsset(2, "BTC", 8));
  fields.symbol = 1;
  fields.name = "BTCUSDT";
  fields.base_asset = 2;
  fields.quote_asset = 1;
  fields.price_scale = 2;
  fields.quantity_scale = 5;
  apply(commands.CreateSymbol(fields));
}

}  // namespace lockstep
