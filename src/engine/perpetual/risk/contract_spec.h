// The terms of a perpetual contract: units, fees, and the tiers that say how much margin a holding
// needs.
//
// Units: money and mark in 1e-8 of the quote asset, quantities in lots, order prices in ticks, rates
// in ppm. priceScale + quantityScale <= 8, so the notional of every trade is exact.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/int128.h"
#include "base/power_of_ten.h"
#include "engine/perpetual/pricing/rounding.h"

namespace lockstep {

// From this notional on, a holding may have at most this leverage, and needs this maintenance
// margin: notional · rate - deduction. The deduction makes the margin continuous between tiers.
struct MarginTier {
  std::int64_t floor;
  std::int64_t deduction;  // calculated by SetTiers
  std::int32_t max_leverage;
  std::int32_t rate_ppm;
};

struct ContractSpec {
  static constexpr std::size_t kMaxTiers = 16;

  std::int32_t price_scale;
  std::int32_t quantity_scale;
  std::int32_t maker_ppm;  // fees; the maker's may be below 0
  std::int32_t taker_ppm;
  std::int32_t liquidation_ppm;  // of a forced trade, to the contract's fund
  std::uint32_t tier_count;
  std::int64_t smallest_notional;  // a liquidation leaves nothing smaller
  std::array<MarginTier, kMaxTiers> tiers;

  // Calculates the deductions. False, without a change: the tiers are not in order. Floors and rates
  // must rise, leverages must fall, and the first floor is 0.
  bool SetTiers(std::span<const MarginTier> sorted);
  [[nodiscard]] bool IsValid() const;

  [[nodiscard]] std::int64_t LotsPerUnit() const { return PowerOfTen(quantity_scale); }
  // What one lot costs at a price of one tick.
  [[nodiscard]] std::int64_t NotionalUnit() const {
    return PowerOfTen(8 - price_scale - quantity_scale);
  }
  // Requires a product of at most limits::kMaxAmount.
  [[nodiscard]] std::int64_t Notional(std::int64_t lots, std::int64_t price_ticks) const {
    return ToAmount(static_cast<Int128>(lots) * price_ticks * NotionalUnit());
  }
  // Of so many lots at this mark, with the sign of the lots.
  [[nodiscard]] std::int64_t Value(std::int64_t lots, std::int64_t mark) const {
    return ToAmount(static_cast<Int128>(lots) * mark / LotsPerUnit());
  }

  [[nodiscard]] const MarginTier& TierOf(std::int64_t notional) const;
  // The margin below which a holding of this value, of either sign, is liquidated.
  [[nodiscard]] std::int64_t Maintenance(std::int64_t value) const;
  [[nodiscard]] std::int32_t HighestLeverage() const { return tiers[0].max_leverage; }
  [[nodiscard]] std::int32_t HighestRatePpm() const { return tiers[tier_count - 1].rate_ppm; }
};

}  // namespace lockstep
