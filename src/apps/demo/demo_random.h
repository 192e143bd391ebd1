// The simulation's random numbers. With one standard library, a seed always gives the same ones.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <random>

namespace lockstep {

class DemoRandom {
 public:
  explicit DemoRandom(std::uint64_t seed) : generator_(seed) {}

  double Uniform() { return std::uniform_real_distribution<double>()(generator_); }
  bool Chance(double probability) { return Uniform() < probability; }
  double Normal() { return normal_(generator_); }
  int Poisson(double mean) { return std::poisson_distribution<int>(mean)(generator_); }
  // A log-normal factor with a mean of about 1, capped at three standard deviations.
  double Factor(double sigma) {
    return std::exp(sigma * std::min(Normal(), 3.0) - sigma * sigma / 2);
  }
  // The size of a taker order relative to the mean: most are small, and a few take several levels.
  double OrderSize() { return Factor(1.4); }

 private:
  std::mt19937_64 generator_;
  std::normal_distribution<double> normal_;
};

}  // namespace lockstep
