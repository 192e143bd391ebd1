// Parses stream names.
//
// Binance's streams, with the symbol <s> in lower case:
// - <s>@trade, <s>@aggTrade, <s>@bookTicker, <s>@kline_<interval>, <s>@ticker, <s>@miniTicker,
//   <s>@avgPrice
// - <s>@depth[@100ms|@1000ms], <s>@depth5|10|20[@100ms|@1000ms]
// - !miniTicker@arr[@1000ms]
//
// A perpetual contract's symbol keeps its suffix (btcusdt.p). Contracts also have:
// - <s>@depth[5|10|20]@250ms|@500ms, <s>@markPrice[@1s], <s>@forceOrder
// - !markPrice@arr[@1s], !forceOrder@arr, !miniTicker.p@arr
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
  kTicker,
  kMiniTicker,
  kAllMiniTickers,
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
  CandleInterval interval = CandleInterval::k1s;  // only for kKline
  bool of_contracts = false;  // for an all-symbols stream: contracts instead of spot

  friend bool operator==(const StreamKey&, const StreamKey&) = default;
};

// Returns nothing if `name` is not a valid stream name.
[[nodiscard]] std::optional<StreamKey> ParseStreamName(std::string_view name);

}  // namespace lockstep
