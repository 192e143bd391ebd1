// docs/futures-rules.md §5: index, mark and funding rate.
#pragma once

#include <cstdint>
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
PassedSecond PassPrices(Contract& contract, const Symbol& symbol, std::int64_t now_ns);

}  // namespace lockstep::model
