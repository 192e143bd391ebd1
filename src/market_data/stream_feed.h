// Market data as JSON text, with Binance's names for streams. feed.h is the same for the binary
// protocol.
//
// StreamPublisher (streams/) implements it on the EventsRouter's thread, from the same books. So
// the depth in an answer and the depth of a stream join without gap or repetition.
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

// The part of a numbered stream that a message covers: trade ids, or update ids of the book. Without
// a gap, `first` is the previous message's `last` + 1. 0: the stream has no such numbers.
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
  bool as_array = false;          // answer an array even for one symbol
  std::uint32_t limit = 100;      // kDepth: levels of each side, 1 to 5,000
  bool microseconds = false;      // times in microseconds instead of milliseconds
};

class StreamFeed {
 public:
  virtual ~StreamFeed() = default;

  // These may be called on any thread; the requests are handled on the feed's thread in the order
  // of the calls. A name that belongs to no known symbol is kept: its stream begins when the symbol
  // exists. A repeated subscription has no effect.
  virtual void SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) = 0;
  virtual void UnsubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) = 0;
  virtual void ForgetStreams(SubscriberId subscriber, StreamSink& sink) = 0;

  // Calls `answer` with the JSON text on the feed's thread. The answer includes all log entries
  // that are on the ring at the time of the call. Unknown symbols are left out; if the answer is
  // one object, it is then {}.
  virtual void Ask(MarketQuery query, std::function<void(std::string)> response) = 0;
};

}  // namespace lockstep
