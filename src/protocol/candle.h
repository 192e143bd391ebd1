// Candles (OHLCV) and their intervals, with Binance's names and alignment.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "base/int128.h"

namespace lockstep {

enum class CandleInterval : std::uint8_t {
  k1s,
  k1m,
  k3m,
  k5m,
  k15m,
  k30m,
  k1h,
  k2h,
  k4h,
  k6h,
  k8h,
  k12h,
  k1d,
  k3d,
  k1w,
  k1M,
};
inline constexpr int kCandleIntervals = 16;

// Parses "1m", "1M", …; returns nullopt for any other text.
[[nodiscard]] std::optional<CandleInterval> ParseCandleInterval(std::string_view text);
[[nodiscard]] std::string_view CandleIntervalText(CandleInterval interval);

// Start of the candle that contains `time_ns` (UTC, >= 0). Weeks begin on Monday, months on the
// first day; candles of three days are counted from 1970-01-01.
[[nodiscard]] std::int64_t CandleOpenNs(CandleInterval interval, std::int64_t time_ns);
// Start of the candle after the one that begins at `open_ns`.
[[nodiscard]] std::int64_t NextCandleOpenNs(CandleInterval interval, std::int64_t open_ns);

// A volume in lots stops at this value. The same funds can be traded again and again, so no
// balance bounds a volume.
inline constexpr std::int64_t kMaxVolume = INT64_MAX;
[[nodiscard]] constexpr std::int64_t SumOfVolumes(std::int64_t one, std::int64_t other) {
  std::int64_t sum = 0;
  return __builtin_add_overflow(one, other, &sum) ? kMaxVolume : sum;
}

// The trades of one interval. Prices are in ticks, base volumes in lots. Quote volumes are in units
// of 10^-(price_scale + quantity_scale) of the quote asset; 128 bits are enough for any number of
// trades.
struct Candle {
  std::int64_t open_ns = 0;
  std::int64_t open = 0;
  std::int64_t high = 0;
  std::int64_t low = 0;
  std::int64_t close = 0;
  std::int64_t volume = 0;
  Int128 quote_volume = 0;
  std::int64_t taker_buy_volume = 0;
  Int128 taker_buy_quote_volume = 0;
  std::uint64_t trade_count = 0;
  std::uint64_t first_trade_id = 0;
  std::uint64_t last_trade_id = 0;

  // Adds one trade, which must be in this candle's interval.
  void Add(std::int64_t price_ticks, std::int64_t quantity_lots, bool taker_is_buyer,
           std::uint64_t trade_id);
  // Merges the next candle of the same longer interval into this one.
  void Merge(const Candle& later);
};

}  // namespace lockstep
