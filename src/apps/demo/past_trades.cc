#include "apps/demo/past_trades.h"

#include <algorithm>
#include <cmath>
#include <cstddef>

#include "apps/demo/demo_random.h"
#include "apps/demo/price_model.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

struct Resolution {
  std::int64_t from_age_ns;
  std::int64_t candle_ns;
};
// Each interval of the chart gets several screens of full candles.
constexpr std::array<Resolution, 6> kResolutions = {{{0, kNsPerSecond},
                                                     {10 * kNsPerMinute, kNsPerMinute},
                                                     {kNsPerDay, 5 * kNsPerMinute},
                                                     {4 * kNsPerDay, 15 * kNsPerMinute},
                                                     {10 * kNsPerDay, kNsPerHour},
                                                     {30 * kNsPerDay, 4 * kNsPerHour}}};
constexpr std::size_t kTradesPerCandle = 4;
constexpr std::size_t kStepsPerCandle = 16;

using PricePath = std::array<double, kStepsPerCandle + 1>;
using CandleTrades = std::array<PastTrade, kTradesPerCandle>;

// The length of the candle that ends at `time_ns`. A longer candle must end on its own boundary.
std::int64_t CandleLengthNs(std::int64_t time_ns, std::int64_t age_ns) {
  std::int64_t length_ns = kNsPerSecond;
  for (const Resolution& resolution : kResolutions) {
    if (age_ns >= resolution.from_age_ns && time_ns % resolution.candle_ns == 0) {
      length_ns = resolution.candle_ns;
    }
  }
  return length_ns;
}

CandleTrades TradesAlong(const PricePath& path, std::size_t index, double seconds,
                         DemoRandom& random) {
  const DemoMarket& market = kDemoMarkets[index];
  const auto [low, high] = std::ranges::minmax_element(path);
  const std::array prices = {path.front(), *std::min(low, high), *std::max(low, high), path.back()};
  // Volume follows the candle's range, which averages about 1.4 standard deviations.
  const double range = std::log(*high / *low) / (1.4 * PriceModel::Volatility(index, seconds));
  const double orders = market.orders_per_second * seconds / kTradesPerCandle *
                        std::min(range, 5.0) * random.Factor(0.35);
  CandleTrades trades;
  for (std::size_t i = 0; i < trades.size(); ++i) {
    const double size = seconds > 1 ? orders * random.Factor(0.3) : random.OrderSize();
    const bool has_trade = seconds > 1 || random.Chance(orders);
    const bool is_flat = i == 0 || prices[i] == prices[i - 1];
    trades[i] = {
        .price_ticks = std::llround(market.Ticks(prices[i])),
        .quantity_lots = has_trade ? market.Lots(size * market.order_notional, prices[i]) : 0,
        .taker_buys = is_flat ? random.Chance(0.5) : prices[i] > prices[i - 1]};
  }
  return trades;
}

// Runs the model back through one candle, and returns each market's prices, oldest first.
std::array<PricePath, kDemoMarkets.size()> WalkBack(PriceModel& model, double seconds) {
  std::array<PricePath, kDemoMarkets.size()> paths{};
  for (std::size_t step = 0; step <= kStepsPerCandle; ++step) {
    if (step > 0) {
      model.Advance(seconds / kStepsPerCandle);
    }
    for (std::size_t market = 0; market < paths.size(); ++market) {
      paths[market][kStepsPerCandle - step] = model.Price(market);
    }
  }
  return paths;
}

}  // namespace

std::vector<PastMoment> GeneratePastTrades(std::int64_t end_ns, int days, std::uint64_t seed) {
  DemoRandom random(seed);
  PriceModel model(random);
  std::vector<PastMoment> moments;
  std::int64_t time_ns = end_ns - end_ns % kNsPerSecond;
  while (end_ns - time_ns < days * kNsPerDay) {
    const std::int64_t length_ns = CandleLengthNs(time_ns, end_ns - time_ns);
    const double seconds = static_cast<double>(length_ns) / kNsPerSecond;
    const std::int64_t gap_ns = length_ns / std::int64_t{kTradesPerCandle};
    time_ns -= length_ns;
    const auto paths = WalkBack(model, seconds);
    std::array<PastMoment, kTradesPerCandle> candle;
    for (std::size_t market = 0; market < paths.size(); ++market) {
      const CandleTrades trades = TradesAlong(paths[market], market, seconds, random);
      for (std::size_t i = 0; i < candle.size(); ++i) {
        candle[i].time_ns = time_ns + gap_ns / 2 + static_cast<std::int64_t>(i) * gap_ns;
        candle[i].trades[market] = trades[i];
      }
    }
    moments.insert(moments.end(), candle.rbegin(), candle.rend());
  }
  std::ranges::reverse(moments);
  return moments;
}

}  // namespace lockstep
