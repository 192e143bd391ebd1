// The fair prices of the demo's markets: correlated random walks with calm and busy periods.
//
// The model looks the same in both directions of time, so it generates the past as well.
// `market` is an index into kDemoMarkets.
// Threads: one at a time.
#pragma once

#include <array>
#include <cstddef>

#include "apps/demo/demo_markets.h"
#include "apps/demo/demo_random.h"

namespace lockstep {

class PriceModel {
 public:
  // Starts at the prices of kDemoMarkets. `random` must outlive the model.
  explicit PriceModel(DemoRandom& random) : random_(random) {}

  void Advance(double seconds);
  // Has no effect on the perpetual, which follows its underlying.
  void SetPrice(std::size_t market, double price);

  [[nodiscard]] double Price(std::size_t market) const;
  // The current volatility and volume, relative to their normal levels.
  [[nodiscard]] double Activity() const;
  // The standard deviation of the market's return over `seconds`, at normal activity.
  [[nodiscard]] static double Volatility(std::size_t market, double seconds);

 private:
  // Advances a value with standard deviation `sigma` that reverts to 0 within about `memory_s`.
  void Revert(double& value, double sigma, double memory_s, double seconds);

  DemoRandom& random_;
  std::array<double, kDemoMarkets.size()> log_returns_{};  // relative to the prices of kDemoMarkets
  double burst_ = 0;                                       // log activity, over minutes
  double session_ = 0;                                     // over hours
  double regime_ = 0;                                      // over days
  double basis_ = 0;                                       // of the perpetual
};

}  // namespace lockstep
