#include "engine/perpetual/pricing/funding_rate.h"

#include <algorithm>

#include "base/assert.h"
#include "base/int128.h"
#include "base/power_of_ten.h"

namespace lockstep {
namespace {

constexpr std::int64_t kPriceDecimals = 8;
constexpr std::int64_t kHoursADay = 24;
// Rates are published for this many hours.
constexpr std::int64_t kRateHours = 8;
// How far the interest may pull the rate from the mean premium.
constexpr std::int64_t kMaxPull = 50'000;
constexpr std::int64_t kImpactNotional = 200;  // whole units of the quote asset
constexpr std::int64_t kMaxLeverage = 1'000;

// All samples of the longest period fit into an int64.
static_assert(kMaxPremium <= INT64_MAX / (kNsPerDay / kPremiumSampleNs));

}  // namespace

bool FundingSpec::IsValid() const {
  return hours >= 1 && hours <= kHoursADay && kHoursADay % hours == 0 && cap >= 0 &&
         cap <= kMaxFundingRate && interest >= -cap && interest <= cap && max_leverage >= 1 &&
         max_leverage <= kMaxLeverage;
}

ImpactPrice::ImpactPrice(std::int64_t max_leverage, int price_scale, int quantity_scale)
    : units_per_tick_(PowerOfTen(kPriceDecimals - price_scale)),
      wanted_(kImpactNotional * max_leverage * PowerOfTen(price_scale + quantity_scale)),
      left_(wanted_) {
  LOCKSTEP_ASSERT(price_scale >= 0 && quantity_scale >= 0 &&
                  price_scale + quantity_scale <= kPriceDecimals);
}

bool ImpactPrice::Add(std::int64_t price_ticks, std::int64_t lots) {
  const Int128 notional = static_cast<Int128>(price_ticks) * lots;
  if (notional < left_) {
    left_ -= static_cast<std::int64_t>(notional);
    lots_ += lots;
    return false;
  }
  // Only left_ / price_ticks lots of the last level trade. Numerator and denominator are multiplied
  // by price_ticks, so that nothing is rounded before the end.
  const Int128 numerator = static_cast<Int128>(wanted_) * price_ticks * units_per_tick_;
  const Int128 denominator = static_cast<Int128>(lots_) * price_ticks + left_;
  price_ = static_cast<std::int64_t>(numerator / denominator);
  return true;
}

std::int64_t PremiumOf(std::int64_t index, std::int64_t impact_bid, std::int64_t impact_ask) {
  const std::int64_t above = std::max<std::int64_t>(0, impact_bid - index);
  const std::int64_t below = impact_ask == 0 ? 0 : std::max<std::int64_t>(0, index - impact_ask);
  const Int128 premium = static_cast<Int128>(above - below) * kWholeRate / index;
  return static_cast<std::int64_t>(std::min<Int128>(premium, kMaxPremium));
}

std::int64_t FundingRateOf(std::int64_t sum, std::int64_t count, const FundingSpec& spec,
                           std::int64_t hours) {
  const std::int64_t mean = sum / count;
  const std::int64_t pull = std::clamp(spec.interest - mean, -kMaxPull, kMaxPull);
  return std::clamp((mean + pull) * hours / kRateHours, -spec.cap, spec.cap);
}

void FundingPeriod::Open(const FundingSpec& spec, std::int64_t now_ns) {
  LOCKSTEP_ASSERT(spec.IsValid());
  const std::int64_t interval_ns = spec.hours * kNsPerHour;
  spec_ = spec;
  next_spec_ = spec;
  begins_ns_ = now_ns / interval_ns * interval_ns;
  ends_ns_ = begins_ns_ + interval_ns;
  sum_ = 0;
  count_ = 0;
  last_rate_ = 0;
}

void FundingPeriod::AddSample(std::int64_t premium) {
  sum_ += premium;
  ++count_;
}

std::int64_t FundingPeriod::RateWith(std::int64_t still_possible) const {
  const std::int64_t all = (ends_ns_ - begins_ns_) / kPremiumSampleNs;
  return count_ == 0 || 2 * (count_ + still_possible) < all
             ? 0
             : FundingRateOf(sum_, count_, spec_, (ends_ns_ - begins_ns_) / kNsPerHour);
}

std::int64_t FundingPeriod::End(std::int64_t now_ns, std::int64_t cap) {
  LOCKSTEP_ASSERT(IsDue(now_ns));
  const std::int64_t rate = std::clamp(RateWith(0), -cap, cap);
  const std::int64_t ended_ns = ends_ns_;
  Open(next_spec_, now_ns);
  // After the interval has been lengthened, the first period may be shorter than the interval.
  begins_ns_ = std::max(begins_ns_, ended_ns);
  last_rate_ = rate;
  return rate;
}

std::int64_t FundingPeriod::EstimatedRate(std::int64_t now_ns) const {
  return RateWith(std::max<std::int64_t>(0, ends_ns_ - 1 - now_ns) / kPremiumSampleNs);
}

}  // namespace lockstep
