#include "market_data/streams/market/ticker_statistics.h"

#include <algorithm>
#include <cstdint>

#include "base/int128.h"
#include "protocol/candle.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

Int128 TimesPowerOfTen(Int128 value, int exponent) {
  for (int i = 0; i < exponent; ++i) {
    value *= 10;
  }
  return value;
}

// `change` in thousandths of a percent of `open`.
std::int64_t PercentOf(std::int64_t change, std::int64_t open) {
  if (open == 0) {
    return 0;
  }
  const Int128 twice = Int128{change} * 200'000 / open;
  return static_cast<std::int64_t>((twice + (twice < 0 ? -1 : 1)) / 2);
}

}  // namespace

Int128 AveragePriceOf(Int128 quote_volume, std::int64_t volume, std::int64_t last_price_ticks,
                      int price_scale) {
  const int more_places = std::max(kTextDecimals - price_scale, 0);
  if (volume <= 0 || volume == kMaxVolume) {
    return TimesPowerOfTen(last_price_ticks, more_places);
  }
  // Whole ticks and the remainder are computed separately, so that nothing overflows 128 bits.
  return TimesPowerOfTen(quote_volume / volume, more_places) +
         TimesPowerOfTen(quote_volume % volume, more_places) / volume;
}

void TickerStatistics::Compare(int price_scale) {
  change = last - open;
  change_thousandths_percent = PercentOf(change, open);
  average = AveragePriceOf(quote_volume, volume, last, price_scale);
}

}  // namespace lockstep
