// <s>@kline_<interval>: the current candle, once per period if it changed, and a final time, with x
// true, when it closes. A contract's continuousKline has the same candles in another format.
//
// A candle closes when a trade falls into a later candle (the message is sent before that trade is
// added), or kGraceNs after its end by the wall clock, which gives entries time to arrive. If a
// trade arrives even later, the candle is resent with x true.
// Intervals without trades produce no message. A subscription that starts in such an interval gets
// an open candle with the last price and no volume.
#pragma once

#include <cstdint>
#include <string>

#include "market_data/streams/stream.h"

namespace lockstep {

class KlineStream final : public Stream {
 public:
  static constexpr std::int64_t kGraceNs = 100'000'000;

  KlineStream(const SymbolMarket& market, const StreamKey& key, const StreamTopic& topic,
              StreamContext& context);

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnNextSecond(std::int64_t time_ns) override;
  void OnTimer() override;

 private:
  [[nodiscard]] std::int64_t EndNs(const Candle& candle) const {
    return NextCandleOpenNs(interval_, candle.open_ns);
  }
  void SendCandle(const Candle& candle, std::int64_t time_ns, bool is_closed);
  void Append(std::string& out, const Candle& candle, std::int64_t time_ns, bool is_closed) const;

  const SymbolMarket& market_;
  bool is_continuous_;
  CandleInterval interval_;
  std::int64_t period_ns_;
  bool changed_ = false;              // since the last message
  std::int64_t closed_open_ns_ = -1;  // open time of the last candle that was sent with x true
};

}  // namespace lockstep
