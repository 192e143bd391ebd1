// The spec of a perpetual contract: scales, fees and margin tiers.
//
// Units: amounts and marks in 1e-8 of the quote asset, quantities in lots, order prices in ticks,
// rates in ppm. priceScale + quantityScale <= 8, so the notional of every trade is exact.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/perpetual/pricing/rounding.h"

namespace lockstep {

// A tier applies from the notional `floor` upwards. It limits the leverage and sets the maintenance
// margin: notional · rate - deduction. The deduction keeps the margin continuous between tiers.
struct MarginTier {
  std::int64_t floor;
  std::int64_t deduction;  // calculated by SetTiers
  std::int32_t max_leverage;
  std::int32_t rate_ppm;
};

struct ContractSpec {
  static constexpr std::size_t kMaxTiers = 16;
  static constexpr std::int64_t kPowersOfTen[] = {
      1, 10, 100, 1'000, 10'000, 100'000, 1'000'000, 10'000'000, 100'000'000};

  std::int32_t price_scale;
  std::int32_t quantity_scale;
  std::int32_t maker_ppm;  // fee rates; the maker's may be negative
  std::int32_t taker_ppm;
  std::int32_t liquidation_ppm;  // fee on a forced trade, paid to the insurance fund
  std::uint32_t tier_count;
  std::int64_t min_notional;  // a liquidation leaves no smaller position
  std::array<MarginTier, kMaxTiers> tiers;

  // Stores the tiers and calculates their deductions. Floors and rates must rise, leverages must
  // fall, and the first floor must be 0. Otherwise it returns false and changes nothing.
  bool SetTiers(std::span<const MarginTier> sorted);
  [[nodiscard]] bool IsValid() const;

  // The functions below require a valid spec.
  [[nodiscard]] std::int64_t LotsPerUnit() const { return kPowersOfTen[quantity_scale]; }
  // The notional of one lot at a price of one tick.
  [[nodiscard]] std::int64_t NotionalUnit() const {
    return kPowersOfTen[8 - price_scale - quantity_scale];
  }
  // Requires a product of at most limits::kMaxAmount.
  [[nodiscard]] std::int64_t Notional(std::int64_t lots, std::int64_t price_ticks) const {
    return ToAmount(static_cast<Int128>(lots) * price_ticks * NotionalUnit());
  }
  // The value of the lots at this mark, with the sign of the lots.
  [[nodiscard]] std::int64_t Value(std::int64_t lots, std::int64_t mark) const {
    std::int64_t product = 0;
    if (!__builtin_mul_overflow(lots, mark, &product)) [[likely]] {
      return std::clamp(product / LotsPerUnit(), -limits::kMaxAmount, limits::kMaxAmount);
    }
    return ToAmount(static_cast<Int128>(lots) * mark / LotsPerUnit());
  }

  [[nodiscard]] const MarginTier& TierOf(std::int64_t notional) const;
  // The maintenance margin of a position with this value, long or short.
  [[nodiscard]] std::int64_t Maintenance(std::int64_t value) const;
  [[nodiscard]] std::int32_t MaxLeverage() const { return tiers[0].max_leverage; }
  [[nodiscard]] std::int32_t MaxRatePpm() const { return tiers[tier_count - 1].rate_ppm; }
};

}  // namespace lockstep
