#include "apps/demo/price_model.h"

#include <cmath>

namespace lockstep {
namespace {

constexpr double kHourS = 3'600;
constexpr double kDayS = 24 * kHourS;
constexpr double kCorrelation = 0.65;  // between BTC and each other coin
// A weak pull toward the first price keeps a long run within the bots' funds.
constexpr double kPriceMemoryS = 60 * kDayS;

}  // namespace

void PriceModel::Advance(double seconds) {
  Revert(burst_, 0.35, kHourS / 6, seconds);
  Revert(session_, 0.25, 5 * kHourS, seconds);
  Revert(regime_, 0.2, 6 * kDayS, seconds);
  Revert(basis_, 0.00006, kHourS / 12, seconds);
  const double activity = Activity();
  const double common = random_.Normal();
  for (std::size_t market = 0; market < kDemoMarkets.size(); ++market) {
    const double shared = market == kDemoUnderlying ? 1 : kCorrelation;
    const double shock = shared * common + std::sqrt(1 - shared * shared) * random_.Normal();
    log_returns_[market] += activity * Volatility(market, seconds) * shock -
                            log_returns_[market] * seconds / kPriceMemoryS;
  }
}

void PriceModel::SetPrice(std::size_t market, double price) {
  log_returns_[market] = std::log(price / kDemoMarkets[market].price);
}

double PriceModel::Price(std::size_t market) const {
  return market == kDemoPerpetual ? Price(kDemoUnderlying) * (1 + basis_)
                                  : kDemoMarkets[market].price * std::exp(log_returns_[market]);
}

double PriceModel::Activity() const { return std::exp(burst_ + session_ + regime_); }

double PriceModel::Volatility(std::size_t market, double seconds) {
  return kDemoMarkets[market].daily_volatility * std::sqrt(seconds / kDayS);
}

void PriceModel::Revert(double& value, double sigma, double memory_s, double seconds) {
  const double kept = std::exp(-seconds / memory_s);
  value = kept * value + sigma * std::sqrt(1 - kept * kept) * random_.Normal();
}

}  // namespace lockstep
