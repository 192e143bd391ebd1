// /topic/market/auction/S: an auction's indicative result in each second of the call phase, then
// its final result.
#pragma once

#include "market_data/streams/stream.h"

namespace lockstep {

class AuctionStream final : public Stream {
 public:
  AuctionStream(const SymbolMarket& market, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), market_(market) {}

  void OnEntry(const MarketEntry& /*entry*/) override {}
  void OnAuction(const AuctionTick& auction) override;

 private:
  const SymbolMarket& market_;
};

}  // namespace lockstep
