// Trades, sent after each entry.
// - <s>@trade, /topic/market/trade/S: each fill
// - <s>@aggTrade: one taker's fills at one price, aggregated
#pragma once

#include <span>

#include "market_data/streams/stream.h"

namespace lockstep {

class TradeStream final : public Stream {
 public:
  TradeStream(const SymbolMarket& market, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), market_(market) {}

  void OnEntry(const MarketEntry& entry) override;

 private:
  const SymbolMarket& market_;
};

// A taker's command never spans log entries, so each entry holds complete aggregates.
class AggregateTradeStream final : public Stream {
 public:
  AggregateTradeStream(const SymbolMarket& market, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), market_(market) {}

  void OnEntry(const MarketEntry& entry) override;

 private:
  // `fills` are all the fills with one aggregate trade id.
  void SendAggregate(const MarketEntry& entry, std::span<const TradeTick> fills);

  const SymbolMarket& market_;
};

}  // namespace lockstep
