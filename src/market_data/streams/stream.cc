#include "market_data/streams/stream.h"

#include "base/assert.h"
#include "market_data/streams/auction_stream.h"
#include "market_data/streams/book_streams.h"
#include "market_data/streams/contract_streams.h"
#include "market_data/streams/diff_depth_streams.h"
#include "market_data/streams/kline_stream.h"
#include "market_data/streams/ticker_streams.h"
#include "market_data/streams/trade_streams.h"

namespace lockstep {

std::unique_ptr<Stream> MakeSymbolStream(const StreamKey& key, SymbolMarket& market,
                                         const StreamTopic& topic, StreamContext& context) {
  switch (key.kind) {
    case StreamKind::kTrade:
      return std::make_unique<TradeStream>(market, topic, context);
    case StreamKind::kAggregateTrade:
      return std::make_unique<AggregateTradeStream>(market, topic, context);
    case StreamKind::kDiffDepth:
      if (key.period_ns == 0) {
        return std::make_unique<EntryDepthStream>(market, topic, context);
      }
      return std::make_unique<DiffDepthStream>(market, key.period_ns, topic, context);
    case StreamKind::kPartialDepth:
      return std::make_unique<PartialDepthStream>(market, key, topic, context);
    case StreamKind::kBookTicker:
      return std::make_unique<BookTickerStream>(market, topic, context);
    case StreamKind::kKline:
    case StreamKind::kContinuousKline:
      return std::make_unique<KlineStream>(market, key, topic, context);
    case StreamKind::kTicker:
    case StreamKind::kMiniTicker:
    case StreamKind::kWindowTicker:
      return std::make_unique<TickerStream>(market, key, topic, context);
    case StreamKind::kAveragePrice:
      return std::make_unique<AveragePriceStream>(market, key.period_ns, topic, context);
    case StreamKind::kAuction:
      return std::make_unique<AuctionStream>(market, topic, context);
    case StreamKind::kMark:
      return std::make_unique<MarkStream>(market, key.period_ns, topic, context);
    case StreamKind::kForcedOrder:
      return std::make_unique<ForcedOrderStream>(key.period_ns, topic, context);
  }
  LOCKSTEP_ASSERT(false && "unknown stream kind");
  return nullptr;
}

std::unique_ptr<Stream> MakeAllSymbolsStream(const StreamKey& key,
                                             const std::vector<SymbolMarket*>& markets,
                                             const StreamTopic& topic, StreamContext& context) {
  if (key.kind == StreamKind::kMark) {
    return std::make_unique<AllMarksStream>(markets, key.period_ns, topic, context);
  }
  if (key.kind == StreamKind::kForcedOrder) {
    return std::make_unique<ForcedOrderStream>(key.period_ns, topic, context);
  }
  return std::make_unique<AllTickersStream>(markets, key, topic, context);
}

}  // namespace lockstep
