#include "engine/perpetual/pricing/mark_price.h"

#include <algorithm>

#include "base/int128.h"
#include "base/limits.h"
#include "engine/perpetual/pricing/funding_rate.h"

namespace lockstep {
namespace {

constexpr std::int64_t kBasisLimitPpm = 50'000;

std::int64_t MedianOf(std::int64_t a, std::int64_t b, std::int64_t c) {
  return std::max(std::min(a, b), std::min(std::max(a, b), c));
}

}  // namespace

BookTop BookTop::FilledFrom(std::int64_t index) const {
  const std::int64_t last = last_trade != 0 ? last_trade : index;
  return {.bid = bid != 0 ? bid : last, .ask = ask != 0 ? ask : last, .last_trade = last};
}

std::int64_t BasisOf(std::int64_t index, const BookTop& book) {
  const BookTop filled = book.FilledFrom(index);
  return (filled.bid + filled.ask) / 2 - index;
}

std::int64_t MarkPrice(std::int64_t index, const UpcomingFunding& funding,
                       std::span<const std::int64_t> basis, const BookTop& book) {
  const Int128 funding_basis = static_cast<Int128>(index) * funding.last_rate * funding.left_s /
                               (static_cast<Int128>(funding.interval_s) * kWholeRate);
  const auto limit =
      static_cast<std::int64_t>(static_cast<Int128>(index) * kBasisLimitPpm / limits::kPpm);
  Int128 sum = 0;
  for (const std::int64_t sample : basis) {
    sum += std::clamp(sample, -limit, limit);
  }
  const Int128 mean = sum / static_cast<std::int64_t>(basis.size());
  const BookTop filled = book.FilledFrom(index);
  const std::int64_t mark = MedianOf(index + static_cast<std::int64_t>(funding_basis),
                                     index + static_cast<std::int64_t>(mean),
                                     MedianOf(filled.bid, filled.ask, filled.last_trade));
  return std::min(mark, limits::kMaxAmount);
}

}  // namespace lockstep
