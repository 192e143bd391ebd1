// docs/futures-rules.md §5: index, mark and funding rate.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "testing/model/futures_state.h"
#include "testing/model/state.h"

namespace lockstep::model {

// What a second has brought besides the prices in the contract.
struct PassedSecond {
  std::optional<std::int64_t> premium;
  bool is_funded = false;
  std::int64_t estimated_rate = 0;
};

// With the contract's present funding terms.
void BeginPeriod(Contract& contract, std::int64_t now_ns);

// What rules 8 need besides.
struct PriceSafeguards {
  bool apply = false;
  bool is_halted = false;
  // Books so many lots of an order on a trial, if it could trade them.
  std::function<bool(const Order& maker, std::int64_t lots)> can_trade;
};
// Whether the second takes samples, unless the index is stale.
[[nodiscard]] bool IsSampleDue(const Contract& contract, std::int64_t now_ns);
PassedSecond PassPrices(Contract& contract, const Symbol& symbol, std::int64_t now_ns,
                        const PriceSafeguards& safeguards);

}  // namespace lockstep::model
