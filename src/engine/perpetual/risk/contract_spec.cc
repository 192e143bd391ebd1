#include "engine/perpetual/risk/contract_spec.h"

#include <algorithm>
#include <cstdlib>

namespace lockstep {
namespace {

bool AreInOrder(std::span<const MarginTier> tiers) {
  if (tiers.empty() || tiers.size() > ContractSpec::kMaxTiers || tiers[0].floor != 0) {
    return false;
  }
  for (std::size_t i = 0; i < tiers.size(); ++i) {
    const MarginTier& tier = tiers[i];
    if (tier.max_leverage < 1 || tier.rate_ppm < 1 || tier.rate_ppm > limits::kPpm ||
        tier.floor > limits::kMaxAmount) {
      return false;
    }
    if (i > 0 && (tier.floor <= tiers[i - 1].floor || tier.rate_ppm <= tiers[i - 1].rate_ppm ||
                  tier.max_leverage >= tiers[i - 1].max_leverage)) {
      return false;
    }
  }
  return true;
}

}  // namespace

bool ContractSpec::SetTiers(std::span<const MarginTier> sorted) {
  if (!AreInOrder(sorted)) {
    return false;
  }
  std::int64_t deduction = 0;
  std::int32_t last_rate = 0;
  tiers = {};
  for (std::size_t i = 0; i < sorted.size(); ++i) {
    deduction += ToAmount(static_cast<Int128>(sorted[i].floor) * (sorted[i].rate_ppm - last_rate) /
                          limits::kPpm);
    last_rate = sorted[i].rate_ppm;
    tiers[i] = sorted[i];
    tiers[i].deduction = deduction;
  }
  tier_count = static_cast<std::uint32_t>(sorted.size());
  return true;
}

bool ContractSpec::IsValid() const {
  const auto is_fee = [](std::int32_t ppm) {
    return ppm >= -limits::kMaxFeePpm && ppm <= limits::kMaxFeePpm;
  };
  return price_scale >= 0 && quantity_scale >= 0 && price_scale + quantity_scale <= 8 &&
         is_fee(maker_ppm) && is_fee(taker_ppm) && liquidation_ppm >= 0 &&
         is_fee(liquidation_ppm) && min_notional >= 0 && min_notional <= limits::kMaxAmount &&
         tier_count <= kMaxTiers && AreInOrder(std::span(tiers).first(tier_count));
}

const MarginTier& ContractSpec::TierOf(std::int64_t notional) const {
  std::size_t i = tier_count - 1;
  while (i > 0 && tiers[i].floor > notional) {
    --i;
  }
  return tiers[i];
}

std::int64_t ContractSpec::Maintenance(std::int64_t value) const {
  const std::int64_t notional = std::abs(value);
  const MarginTier& tier = TierOf(notional);
  return std::max<std::int64_t>(0, ShareOf(notional, tier.rate_ppm, limits::kPpm) - tier.deduction);
}

}  // namespace lockstep
