// Proposes the scales of a new asset or symbol, or checks the operator's own choice.
//
// Shape: every input is text as the operator gave it; empty text is unknown. A supply or a price is
// an estimate, and may have an exponent. A tick size or a step size is an exact decimal.
// Errors: kInvalidArgument, whose message gives the reason and, if there is one, the remedy.
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "admin/actions/ceilings.h"
#include "base/status.h"
#include "protocol/rules.h"

namespace lockstep {

struct AssetFacts {
  std::string_view supply{};     // the most that the exchange could ever hold, in whole units
  std::string_view usd_price{};  // of one whole unit; decides only if the supply is unknown
  std::string_view step_size{};  // the finest among the asset's markets
  std::optional<int> scale{};    // the operator's choice, from 0 to limits::kMaxScale
};

// Returns the largest scale whose ceiling holds twice the supply. A finer step size raises the
// scale. Refuses a ceiling below the supply. If the supply is unknown, the ceiling should be worth
// 20 billion USD, and is refused below 10 million USD.
[[nodiscard]] Result<int> ProposeAssetScale(const AssetFacts& facts);

// Returns what the ceiling is worth in USD; 0 without a valid price.
[[nodiscard]] double CeilingInUsd(std::string_view usd_price, int scale);

struct SymbolFacts {
  int base_scale = 0;
  int quote_scale = 0;
  std::string_view tick_size{};
  std::string_view step_size{};
  std::string_view price{};  // in the quote asset
  // The operator's choices.
  std::optional<int> price_scale{};
  std::optional<int> quantity_scale{};
  bool is_contract = false;
  std::uint32_t rules = kRulesOfFineTicks;
};

// The scales are the decimals of the tick size and the step size. Without a tick size, the price
// gets six significant digits. Without a step size, a quantity is as fine as an exact notional
// allows. Refuses scales that the engine would reject, and a price that they cannot express.
[[nodiscard]] Result<SymbolScales> ProposeSymbolScales(const SymbolFacts& facts);

}  // namespace lockstep
