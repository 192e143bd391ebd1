// A symbol's filters on price, quantity and notional: checks 13 to 21 in §4 of
// docs/reference/matching.md. Each function returns NONE or the first filter that fails.
#pragma once

#include <cstdint>

#include "engine/book/symbol.h"
#include "engine/state/current_command.h"

namespace lockstep {

[[nodiscard]] RejectReason CheckPriceFilters(const Symbol& symbol, std::int64_t price);
[[nodiscard]] RejectReason CheckQuantityFilters(const Symbol& symbol, std::int64_t quantity);
[[nodiscard]] RejectReason CheckNotionalFilters(const Symbol& symbol, Int128 notional);
// The notional filters for a priced order. Also checks that its amounts and lock fit kMaxAmount.
[[nodiscard]] RejectReason CheckNotional(const Symbol& symbol, std::uint8_t side,
                                         std::int64_t price, std::int64_t quantity);
// The price band around the last price. Passes before the first trade, and on a contract.
[[nodiscard]] RejectReason CheckBand(const Symbol& symbol, std::uint8_t side, std::int64_t price);
// The price band around a trigger or a mark price.
[[nodiscard]] RejectReason CheckBandAround(const Symbol& symbol, std::uint8_t side,
                                           std::int64_t price, std::int64_t reference);
// Filters 16, 18 and 19, for a quantity that only decreases.
[[nodiscard]] RejectReason CheckReducedQuantity(const Symbol& symbol, std::int64_t price,
                                                std::int64_t quantity);

}  // namespace lockstep
