// Statistics of the last 24 hours (<s>@ticker, <s>@miniTicker, !miniTicker@arr) and of the last
// five minutes (<s>@avgPrice). Each is sent once per period if it changed, through a trade or
// because old trades left the window. The ticker is also sent if the best prices changed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "market_data/streams/stream.h"

namespace lockstep {

// If two versions of a symbol's ticker are equal, its statistics differ only in the time.
struct TickerVersion {
  std::uint64_t last_trade_id = 0;
  std::uint64_t trade_count = 0;

  TickerVersion() = default;
  TickerVersion(const SymbolMarket& market, const TickerStatistics& statistics)
      : last_trade_id(market.last().trade_id), trade_count(statistics.trade_count) {}

  friend bool operator==(const TickerVersion&, const TickerVersion&) = default;
};

// A statistic over a rolling window. It changes with each trade, and when old trades expire.
class WindowStream : public Stream {
 public:
  WindowStream(std::int64_t period_ns, const StreamTopic& topic, StreamContext& context)
      : Stream(topic, context), period_ns_(period_ns) {}

  void OnEntry(const MarketEntry& entry) override {
    if (!entry.trades.empty()) {
      WakeWhenPeriodEnds(period_ns_);
    }
  }

 protected:
  [[nodiscard]] std::int64_t period_ns() const { return period_ns_; }

 private:
  const std::int64_t period_ns_;
};

class TickerStream final : public WindowStream {
 public:
  TickerStream(SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
               StreamContext& context);

  void OnSubscriber() override;
  void OnEntry(const MarketEntry& entry) override;
  void OnTimer() override;

 private:
  void Append(std::string& out, const TickerStatistics& statistics, const BestPrices& best) const;

  SymbolMarket& market_;
  TickerVersion sent_;
  BestPrices sent_best_;
};

class MiniTickerStream final : public WindowStream {
 public:
  MiniTickerStream(SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
                   StreamContext& context);

  void OnSubscriber() override;
  void OnTimer() override;

 private:
  SymbolMarket& market_;
  TickerVersion sent_;
};

// Sends an array of the symbols whose statistics changed; a subscription's first message has all
// symbols. OnEntry is called for the entries of every symbol.
class AllMiniTickersStream final : public WindowStream {
 public:
  // `markets` always lists all symbols, and must outlive the stream.
  AllMiniTickersStream(const std::vector<SymbolMarket*>& markets, std::int64_t period_ns,
                       const StreamTopic& topic, StreamContext& context);

  void OnSubscriber() override;
  void OnTimer() override;

 private:
  const std::vector<SymbolMarket*>& markets_;
  std::map<const SymbolMarket*, TickerVersion> sent_;
  // The cached message for new subscribers, if any. It may be long, so it is reused within a period
  // until the next update.
  std::string value_;
  std::int64_t value_ns_ = 0;  // monotonic
};

class AveragePriceStream final : public WindowStream {
 public:
  AveragePriceStream(SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
                     StreamContext& context);

  void OnSubscriber() override;
  void OnTimer() override;

 private:
  void Append(std::string& out, const AveragePrice& average) const;

  const SymbolMarket& market_;
  Int128 sent_price_ = 0;
  std::int64_t sent_trade_ns_ = 0;
};

}  // namespace lockstep
