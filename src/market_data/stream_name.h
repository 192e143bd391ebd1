// Parses the names of the JSON streams. A name that does not parse has no messages, so gateways
// reject it.
//
// Binance's streams, with the symbol <s> in lower case:
// - <s>@trade, <s>@aggTrade, <s>@bookTicker, <s>@ticker, <s>@miniTicker, <s>@avgPrice
// - <s>@ticker_1h|4h|1d
// - <s>@kline_<interval>[@+08:00], with the offset only if it leaves the candles unchanged
// - <s>@depth[@100ms|@1000ms], <s>@depth5|10|20[@100ms|@1000ms]
// - !miniTicker@arr[@1000ms|@3000ms], !ticker@arr, !ticker_1h|4h|1d@arr
//
// A perpetual contract's symbol keeps its suffix (btcusdt.p). Contracts also have:
// - <s>@depth[5|10|20]@0ms|@250ms|@500ms, with 250 ms as the default; <s>@rpiDepth@500ms
// - <s>@markPrice[@1s|@3s], <s>@forceOrder, <s>@continuousKline_<interval>
// - !markPrice@arr[@1s|@3s], !forceOrder@arr, !miniTicker.p@arr, !ticker.p@arr, !bookTicker.p@arr
//
// Lockstep's own streams, with the symbol in its original case:
// - /topic/market/trade/SYMBOL
// - /topic/market/depth/SYMBOL: the depth after every log entry
// - /topic/market/auction/SYMBOL: an auction's indicative result
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "protocol/candle.h"

namespace lockstep {

enum class StreamKind : std::uint8_t {
  kTrade,
  kAggregateTrade,
  kDiffDepth,
  kPartialDepth,
  kBookTicker,
  kKline,
  kContinuousKline,
  kTicker,
  kMiniTicker,
  kWindowTicker,
  kAveragePrice,
  kAuction,
  kMark,
  kForcedOrder,
};

struct StreamKey {
  StreamKind kind = StreamKind::kTrade;
  std::string symbol;                             // lower case; empty: a stream of all symbols
  std::int64_t period_ns = 0;                     // min time between messages; 0: real time
  std::uint32_t levels = 0;                       // only for kPartialDepth
  CandleInterval interval = CandleInterval::k1s;  // only for klines
  std::int64_t window_minutes = 0;                // only for kWindowTicker
  bool of_contracts = false;  // for an all-symbols stream: contracts instead of spot

  friend bool operator==(const StreamKey&, const StreamKey&) = default;
};

[[nodiscard]] std::optional<StreamKey> ParseStreamName(std::string_view name);

}  // namespace lockstep
