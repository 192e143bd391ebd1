// docs/reference/futures-rules.md §5: index, mark and funding rate.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "testing/model/futures_state.h"
#include "testing/model/state.h"

namespace lockstep::model {

// The results of one second's update, besides the prices stored in the contract.
struct PriceUpdate {
  std::optional<std::int64_t> premium;
  bool is_funded = false;
  std::int64_t estimated_rate = 0;
};

// Starts a funding period with the contract's current funding spec.
void BeginPeriod(Contract& contract, std::int64_t now_ns);

// As of the last UpdatePrices.
[[nodiscard]] std::int64_t EstimatedRate(const Contract& contract, bool has_safeguards);

// Additional inputs under rules 8.
struct PriceSafeguards {
  bool apply = false;
  bool is_halted = false;
  // Whether the maker could trade these lots. Books them in a trial.
  std::function<bool(const Order& maker, std::int64_t lots)> can_trade;
  bool is_fund_overloaded = false;  // rules 10
};
// Whether a premium sample is due. No sample is taken while the index is stale.
[[nodiscard]] bool IsSampleDue(const Contract& contract, std::int64_t now_ns);
PriceUpdate UpdatePrices(Contract& contract, const Symbol& symbol, std::int64_t now_ns,
                         const PriceSafeguards& safeguards);

}  // namespace lockstep::model
