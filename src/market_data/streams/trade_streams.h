// Trades, sent after each entry.
// - <s>@trade, /topic/market/trade/S: each fill. A position that is closed off the book takes a
//   trade id too. A placeholder of quantity 0 stands for it, so that the stream's ids have no gaps.
// - <s>@aggTrade: one taker's fills at one price, aggregated
#pragma once

#include <cstdint>
#include <span>

#include "market_data/streams/stream.h"

namespace lockstep {

class TradeStream final : public Stream {
 public:
  TradeStream(const SymbolMarket& market, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), market_(market) {}

  void OnEntry(const MarketEntry& entry) override;

 private:
  void SendTrade(const MarketEntry& entry, const TradeTick& trade);

  const SymbolMarket& market_;
  // The ids of the last trade sent; 0: none.
  std::uint64_t last_id_ = 0;
  std::uint64_t last_aggregate_id_ = 0;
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
