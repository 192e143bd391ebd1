// The base class of all streams. A stream sees every entry that changes its symbol, and sends
// messages either immediately or when its period ends.
//
// A stream is created for its first subscriber and destroyed after the last one leaves;
// longer-lived state is in SymbolMarket. It starts between entries, so it sees only whole entries.
// Threads: the router thread.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "lockstep_sbe/AuctionState.h"
#include "market_data/depth_fold.h"
#include "market_data/stream_name.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/stream_outbox.h"
#include "market_data/streams/stream_timers.h"

namespace lockstep {

// Shared by all streams.
struct StreamContext {
  StreamOutbox outbox;
  StreamTimers timers;
  Moment now;  // time of the router's current duty cycle
};

// What one log entry changed in one symbol.
struct MarketEntry {
  std::int64_t timestamp_ns;  // engine time
  std::span<const TradeTick> trades;
  std::span<const DepthFold::Change> changes;  // bids first, best price first
};

// An auction's indicative or final result.
struct AuctionTick {
  std::int64_t timestamp_ns;  // engine time
  sbe::AuctionState::Value state;
  std::int64_t price_ticks;  // 0: nothing would trade
  std::int64_t quantity_lots;
  std::int64_t surplus_lots;  // positive: buy surplus; negative: sell surplus
  std::int64_t earliest_end_ns;
};

// A completed liquidation order that has fills, or a takeover.
struct ForcedTick {
  std::int64_t timestamp_ns;  // engine time
  bool is_buy;
  std::int64_t price_ticks;  // the limit price
  std::int64_t quantity_lots;
  std::int64_t last_lots;
  std::int64_t filled_lots;
  std::int64_t filled_quote;  // in 1e-8
};

class Stream {
 public:
  Stream(const StreamTopic& topic, StreamContext& context) : topic_(topic), context_(context) {}
  virtual ~Stream() { context_.timers.Forget(*this); }
  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;

  // Called for every new subscriber, including the first.
  virtual void OnSubscriber() {}

  // An entry that changed the symbol is complete.
  virtual void OnEntry(const MarketEntry& entry) = 0;

  // An auction's state has changed, or another second of its call phase has passed.
  virtual void OnAuction(const AuctionTick& /*auction*/) {}

  // Perpetual contracts only: a new mark price, and a liquidation that has traded.
  virtual void OnMark() {}
  virtual void OnForced(const SymbolMarket& /*market*/, const ForcedTick& /*order*/) {}

  // The next trade, at `time_ns`, falls into a later second than the previous one. The symbol's
  // candles do not include it yet.
  virtual void OnNextSecond(std::int64_t /*time_ns*/) {}

  // The timer set with WakeAt has fired.
  virtual void OnTimer() {}

  // Flushes pending data, because the symbol is migrating and another cluster may send next.
  virtual void OnFreeze() {}

  // A replayed entry or an image has advanced the book to `symbol_sequence`. Nothing is published.
  virtual void OnSilentAdvance(std::uint64_t /*symbol_sequence*/) {}

 protected:
  [[nodiscard]] const StreamTopic& topic() const { return topic_; }
  [[nodiscard]] const Moment& now() const { return context_.now; }
  [[nodiscard]] std::string& Begin() { return context_.outbox.Begin(); }
  void Send(StreamRange range = {}) { context_.outbox.Send(topic_, range); }
  void SendKept(const std::shared_ptr<const StreamMessage>& message) {
    context_.outbox.SendKept(topic_, message);
  }
  void WakeAt(std::int64_t monotonic_ns) { context_.timers.WakeAt(*this, monotonic_ns); }
  void WakeWhenPeriodEnds(std::int64_t period_ns) { WakeAt(now().NextPeriodNs(period_ns)); }
  void WakeAtWallTime(std::int64_t time_ns) { WakeAt(now().ToMonotonicNs(time_ns)); }

 private:
  friend class StreamTimers;

  const StreamTopic& topic_;
  StreamContext& context_;
  std::int64_t due_ns_ = INT64_MAX;  // used only by StreamTimers
};

// Creates the stream for a `key` that names one symbol.
[[nodiscard]] std::unique_ptr<Stream> MakeSymbolStream(const StreamKey& key, SymbolMarket& market,
                                                       const StreamTopic& topic,
                                                       StreamContext& context);
// Creates the stream for a `key` that covers all symbols. `markets` must outlive the stream.
[[nodiscard]] std::unique_ptr<Stream> MakeAllSymbolsStream(
    const StreamKey& key, const std::vector<SymbolMarket*>& markets, const StreamTopic& topic,
    StreamContext& context);

}  // namespace lockstep
