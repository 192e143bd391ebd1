// Market data as JSON, with Binance's stream names. feed.h is the binary protocol's counterpart.
//
// StreamPublisher (streams/) implements it on the router thread, from the router's books. A depth
// snapshot and a depth stream therefore join without gaps or duplicates.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "market_data/feed.h"

namespace lockstep {

// The ids that a message covers: trade ids, or the book's update ids. If there is no gap, `first`
// is the previous message's `last` + 1. Both are 0 for streams without ids.
struct StreamRange {
  std::uint64_t first = 0;
  std::uint64_t last = 0;
};

// One message of one stream, encoded once for all its subscribers.
struct StreamMessage {
  std::string stream;   // the name used in the subscription, e.g. "btcusdt@trade"
  std::string payload;  // one JSON value; a raw stream sends it alone
  StreamRange range{};
};

// Like MarketDataSink: never blocks. Join the feed's thread before destroying the sink.
class StreamSink {
 public:
  virtual ~StreamSink() = default;
  virtual void DeliverStream(std::span<const SubscriberId> subscribers,
                             std::shared_ptr<const StreamMessage> message) = 0;
};

enum class MarketQueryKind : std::uint8_t {
  kDepth,       // {"lastUpdateId":…,"bids":[[price,quantity]…],"asks":…}
  kTicker24h,   // GET /api/v3/ticker/24hr, type FULL
  kMiniTicker,  // …, type MINI
  kTickerPrice,
  kBookTicker,
  kAvgPrice,
};

struct MarketQuery {
  MarketQueryKind kind = MarketQueryKind::kDepth;
  std::vector<SymbolId> symbols;  // kDepth, kAvgPrice: exactly one; otherwise empty means all
  bool as_array = false;          // respond with an array even for one symbol
  std::uint32_t limit = 100;      // kDepth: levels of each side, 1 to 5,000
  bool microseconds = false;      // times in microseconds instead of milliseconds
};

class StreamFeed {
 public:
  virtual ~StreamFeed() = default;

  // Any thread may call these; the feed thread handles the requests in call order. A subscription
  // to an unknown symbol is kept, and its stream starts when the symbol is listed. Subscribing
  // twice has no effect.
  virtual void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) = 0;
  virtual void UnsubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) = 0;
  virtual void ForgetStreams(SubscriberId subscriber, StreamSink& sink) = 0;

  // Calls `response` with the JSON text on the feed thread. The result reflects all log entries
  // that are on the ring at the time of the call. Unknown symbols are omitted, so a single-object
  // result is then {}.
  virtual void Ask(MarketQuery query, std::function<void(std::string)> response) = 0;

  // Counts requests since the start, so that callers can hold back while the feed is behind.
  struct Progress {
    std::uint64_t handled = 0;
    std::uint64_t made = 0;  // at least `handled`
  };
  [[nodiscard]] virtual Progress RequestProgress() const { return {}; }
};

}  // namespace lockstep
