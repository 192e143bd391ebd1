#include "apps/demo/quote_ladder.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>

namespace lockstep {
namespace {

constexpr std::size_t kBands = 64;
constexpr double kFirstBand = 0.00003;  // its width as a fraction of the price, but at least a tick
constexpr double kBandGrowth = 0.055;
constexpr int kMaxQuotesInBand = 2;
// The chances in each update that a quote is withdrawn, and that a single empty band is refilled.
constexpr double kWithdrawChance = 0.003;
constexpr double kRefillChance = 0.1;

// Distances are in widths of the first band.
double DistanceOfBand(double band) { return std::expm1(band * kBandGrowth) / kBandGrowth; }
std::size_t BandAtDistance(double distance) {
  return static_cast<std::size_t>(std::log1p(distance * kBandGrowth) / kBandGrowth);
}

// Rounds up to one significant digit, as a person would.
std::int64_t RoundLots(std::int64_t lots) {
  std::int64_t unit = 1;
  while (lots / unit >= 10) {
    unit *= 10;
  }
  return (lots + unit - 1) / unit * unit;
}

}  // namespace

QuoteLadder::Changes QuoteLadder::Update(double fair_price, DemoRandom& random,
                                         std::uint64_t& next_id) {
  const double fair_ticks = market_.Ticks(fair_price);
  const double width_ticks = std::max(1.0, fair_ticks * kFirstBand);
  const std::int64_t best_ticks = static_cast<std::int64_t>(fair_ticks) + (is_buy_ ? 0 : 1);
  const std::int64_t outward = is_buy_ ? -1 : 1;
  Changes changes;
  std::array<int, kBands> counts{};
  for (const auto& [id, ticks] : price_ticks_) {
    const double distance = static_cast<double>((ticks - best_ticks) * outward) + 0.5;
    const std::size_t band = distance < 0 ? kBands : BandAtDistance(distance / width_ticks);
    if (band >= kBands || counts[band] == kMaxQuotesInBand || random.Chance(kWithdrawChance)) {
      changes.cancels.push_back(id);
    } else {
      ++counts[band];
    }
  }
  const bool is_first = price_ticks_.empty();
  for (std::size_t band = 0; band < kBands; ++band) {
    const bool is_needed = is_first || band == 0 || counts[band - 1] == 0;
    if (counts[band] > 0 || !(is_needed || random.Chance(kRefillChance))) {
      continue;
    }
    const double depth = static_cast<double>(band) + random.Uniform();
    const std::int64_t ticks =
        best_ticks + outward * static_cast<std::int64_t>(DistanceOfBand(depth) * width_ticks);
    if (ticks < 1) {
      break;
    }
    const double notional = market_.order_notional * (10 + depth) * random.Factor(1.1);
    const std::int64_t lots = market_.Lots(notional, market_.Price(ticks));
    changes.quotes.push_back({next_id, ticks, random.Chance(0.25) ? RoundLots(lots) : lots});
    price_ticks_[next_id++] = ticks;
    ++counts[band];
  }
  return changes;
}

}  // namespace lockstep
