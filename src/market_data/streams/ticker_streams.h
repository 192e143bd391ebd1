// Statistics of the last 24 hours (<s>@ticker, <s>@miniTicker), of a rolling window
// (<s>@ticker_1h) and of the last five minutes (<s>@avgPrice), and the tickers of all symbols
// (!ticker@arr). Each is sent once per period if it changed, through a trade or because old trades
// left the window. A ticker that shows the best prices is also sent if they changed.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "market_data/streams/stream.h"

namespace lockstep {

// Two ticker messages of a symbol with equal versions differ only in their time.
struct TickerVersion {
  std::uint64_t last_trade_id = 0;
  std::uint64_t trade_count = 0;
  BestPrices best;  // all 0 if the ticker does not show them

  friend bool operator==(const TickerVersion&, const TickerVersion&) = default;
};

// One kind of ticker: what it shows of a symbol, and its JSON.
class TickerFormat {
 public:
  struct Value {
    TickerStatistics statistics;
    TickerVersion version;
  };

  // The key's kind is kTicker, kMiniTicker, kWindowTicker or kBookTicker.
  explicit TickerFormat(const StreamKey& key)
      : kind_(key.kind), window_minutes_(key.window_minutes) {}

  [[nodiscard]] bool MayChangeWith(const MarketEntry& entry) const {
    return !entry.trades.empty() || (ShowsBestPrices() && !entry.changes.empty());
  }
  [[nodiscard]] Value Read(SymbolMarket& market, std::int64_t wall_ns) const;
  void Append(std::string& out, const SymbolMarket& market, const Value& value,
              std::int64_t wall_ns) const;

 private:
  [[nodiscard]] bool ShowsBestPrices() const {
    return kind_ == StreamKind::kTicker || kind_ == StreamKind::kBookTicker;
  }

  StreamKind kind_;
  std::int64_t window_minutes_;
};

class TickerStream final : public Stream {
 public:
  TickerStream(SymbolMarket& market, const StreamKey& key, const StreamTopic& topic,
               StreamContext& context);

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnTimer() override;

 private:
  SymbolMarket& market_;
  const TickerFormat format_;
  const std::int64_t period_ns_;
  TickerVersion sent_;
};

// Sends an array of the symbols whose ticker changed; a subscription's first message has all
// symbols. OnEntry is called for the entries of every symbol.
class AllTickersStream final : public Stream {
 public:
  // `markets` always lists all symbols, and must outlive the stream.
  AllTickersStream(const std::vector<SymbolMarket*>& markets, const StreamKey& key,
                   const StreamTopic& topic, StreamContext& context);

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnTimer() override;

 private:
  const std::vector<SymbolMarket*>& markets_;
  const TickerFormat format_;
  const std::int64_t period_ns_;
  std::map<const SymbolMarket*, TickerVersion> sent_;
  // The cached message for new subscribers, if any. It may be long, so it is reused within a period
  // until the next update.
  std::shared_ptr<const StreamMessage> value_;
  std::int64_t value_ns_ = 0;  // monotonic
};

class AveragePriceStream final : public Stream {
 public:
  AveragePriceStream(SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
                     StreamContext& context);

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnTimer() override;

 private:
  void Append(std::string& out, const AveragePrice& average) const;

  const SymbolMarket& market_;
  const std::int64_t period_ns_;
  Int128 sent_price_ = 0;
  std::int64_t sent_trade_ns_ = 0;
};

}  // namespace lockstep
