// One stream while it has subscribers. It sees every entry that moves its symbol, and sends
// messages at once or when its period ends.
//
// Created for the first subscriber and destroyed after the last one; anything that must live longer
// is in SymbolMarket. A stream begins between entries, so it sees only whole entries.
// Threads: the router's.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "lockstep_sbe/AuctionState.h"
#include "market_data/depth_fold.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/stream_name.h"
#include "market_data/streams/stream_outbox.h"
#include "market_data/streams/stream_timers.h"

namespace lockstep {

// Used by all streams.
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

// What an auction would give, or has given.
struct AuctionTick {
  std::int64_t timestamp_ns;  // engine time
  sbe::AuctionState::Value state;
  std::int64_t price_ticks;  // 0: nothing would trade
  std::int64_t quantity_lots;
  std::int64_t surplus_lots;  // of the buyers; below 0: of the sellers
  std::int64_t earliest_end_ns;
};

// An order of a liquidation that has ended and has traded, or a takeover.
struct ForcedTick {
  std::int64_t timestamp_ns;  // engine time
  bool is_buy;
  std::int64_t price_ticks;  // its limit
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

  // A subscriber was added, the first or a further one.
  virtual void OnSubscriber() {}

  // An entry that moved the symbol is complete.
  virtual void OnEntry(const MarketEntry& entry) = 0;

  // Something has happened in a call, or a second of it has passed.
  virtual void OnAuction(const AuctionTick& /*auction*/) {}

  // Of a perpetual contract: its market has a new mark; a liquidation has traded.
  virtual void OnMark() {}
  virtual void OnForced(const SymbolMarket& /*market*/, const ForcedTick& /*order*/) {}

  // The next trade, at `time_ns`, is in a later second than the last one; the symbol's candles do
  // not contain it yet.
  virtual void OnNextSecond(std::int64_t /*time_ns*/) {}

  // The time set with WakeAt has come.
  virtual void OnTimer() {}

  // The symbol migrates, so another cluster may send the next message. Sends what is still pending.
  virtual void OnFreeze() {}

  // The book has moved to `symbol_sequence` without anything to publish: by a replayed entry or an
  // image.
  virtual void OnUnseen(std::uint64_t /*symbol_sequence*/) {}

 protected:
  [[nodiscard]] const StreamTopic& topic() const { return topic_; }
  [[nodiscard]] const Moment& now() const { return context_.now; }
  [[nodiscard]] std::string& Begin() { return context_.outbox.Begin(); }
  void Send(StreamRange range = {}) { context_.outbox.Send(topic_, range); }
  void WakeAt(std::int64_t monotonic_ns) { context_.timers.WakeAt(*this, monotonic_ns); }
  void WakeWhenPeriodEnds(std::int64_t period_ns) { WakeAt(now().NextPeriodNs(period_ns)); }
  void WakeWhenWallIs(std::int64_t time_ns) { WakeAt(now().WhenWallIs(time_ns)); }

 private:
  friend class StreamTimers;

  const StreamTopic& topic_;
  StreamContext& context_;
  std::int64_t due_ns_ = INT64_MAX;  // used only by StreamTimers
};

// Creates the stream for `key`. Only for streams of one symbol.
[[nodiscard]] std::unique_ptr<Stream> MakeSymbolStream(const StreamKey& key, SymbolMarket& market,
                                                       const StreamTopic& topic,
                                                       StreamContext& context);
// The same for a key without a symbol. `markets` must outlive the stream.
[[nodiscard]] std::unique_ptr<Stream> MakeStreamOfAll(const StreamKey& key,
                                                      const std::vector<SymbolMarket*>& markets,
                                                      const StreamTopic& topic,
                                                      StreamContext& context);

}  // namespace lockstep
