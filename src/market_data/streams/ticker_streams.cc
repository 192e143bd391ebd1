#include "market_data/streams/ticker_streams.h"

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "market_data/stream_feed.h"
#include "market_data/stream_name.h"
#include "market_data/streams/book_streams.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/market/ticker_statistics.h"
#include "market_data/streams/market/ticker_window.h"
#include "market_data/streams/stream.h"
#include "market_data/streams/stream_outbox.h"

namespace lockstep {
namespace {

void AppendPriceField(std::string& out, const char* key, const SymbolText& text,
                      std::int64_t price_ticks) {
  out += key;
  text.AppendPrice(out, price_ticks);
}

void AppendQuantityField(std::string& out, const char* key, const SymbolText& text,
                         std::int64_t quantity_lots) {
  out += key;
  text.AppendQuantity(out, quantity_lots);
}

void AppendRange(std::string& out, const SymbolText& text, const TickerStatistics& statistics) {
  AppendPriceField(out, R"(,"o":)", text, statistics.open);
  AppendPriceField(out, R"(,"h":)", text, statistics.high);
  AppendPriceField(out, R"(,"l":)", text, statistics.low);
  AppendQuantityField(out, R"(,"v":)", text, statistics.volume);
  out += R"(,"q":)";
  text.AppendQuote(out, statistics.quote_volume);
}

void BeginTicker(std::string& out, std::string_view event, const SymbolText& text,
                 std::int64_t time_ns) {
  out.append(R"({"e":")").append(event).append(R"(","E":)");
  AppendMs(out, time_ns);
  out += R"(,"s":)";
  text.AppendName(out);
}

void AppendChange(std::string& out, const SymbolText& text, const TickerStatistics& statistics) {
  AppendPriceField(out, R"(,"p":)", text, statistics.change);
  out += R"(,"P":)";
  AppendThousandths(out, statistics.change_thousandths_percent);
  out += R"(,"w":)";
  text.AppendAverage(out, statistics.average);
}

// Writes the window's times and trade ids.
void AppendWindow(std::string& out, const TickerStatistics& statistics) {
  out += R"(,"O":)";
  AppendMs(out, statistics.open_time_ns);
  out += R"(,"C":)";
  AppendMs(out, statistics.close_time_ns);
  out += R"(,"F":)";
  AppendInteger(out, statistics.first_trade_id);
  out += R"(,"L":)";
  AppendInteger(out, statistics.last_trade_id);
  out += R"(,"n":)";
  AppendInteger(out, statistics.trade_count);
}

std::string WindowEventName(std::int64_t minutes) {
  return minutes == TickerWindow::kWindowMinutes ? "1dTicker"
                                                 : std::to_string(minutes / 60) + "hTicker";
}

}  // namespace

TickerFormat::Value TickerFormat::Read(SymbolMarket& market, std::int64_t wall_ns) const {
  Value value;
  if (kind_ != StreamKind::kBookTicker) {
    value.statistics = kind_ == StreamKind::kWindowTicker
                           ? market.Statistics(wall_ns, window_minutes_)
                           : market.Statistics(wall_ns);
    value.version.last_trade_id = market.last().trade_id;
    value.version.trade_count = value.statistics.trade_count;
  }
  if (ShowsBestPrices()) {
    value.version.best = market.Best();
  }
  return value;
}

void TickerFormat::Append(std::string& out, const SymbolMarket& market, const Value& value,
                          std::int64_t wall_ns) const {
  const SymbolText& text = market.text();
  const TickerStatistics& statistics = value.statistics;
  const BestPrices& best = value.version.best;
  if (kind_ == StreamKind::kBookTicker) {
    return AppendBookTicker(out, market, best, wall_ns);
  }
  if (kind_ == StreamKind::kMiniTicker) {
    BeginTicker(out, "24hrMiniTicker", text, wall_ns);
    AppendPriceField(out, R"(,"c":)", text, statistics.last);
    AppendRange(out, text, statistics);
  } else if (kind_ == StreamKind::kWindowTicker) {
    BeginTicker(out, WindowEventName(window_minutes_), text, wall_ns);
    AppendChange(out, text, statistics);
    AppendPriceField(out, R"(,"c":)", text, statistics.last);
    AppendRange(out, text, statistics);
    AppendWindow(out, statistics);
  } else {
    BeginTicker(out, "24hrTicker", text, wall_ns);
    AppendChange(out, text, statistics);
    AppendPriceField(out, R"(,"x":)", text, statistics.previous_close);
    AppendPriceField(out, R"(,"c":)", text, statistics.last);
    AppendQuantityField(out, R"(,"Q":)", text, statistics.last_quantity);
    AppendPriceField(out, R"(,"b":)", text, best.bid_ticks);
    AppendQuantityField(out, R"(,"B":)", text, best.bid_lots);
    AppendPriceField(out, R"(,"a":)", text, best.ask_ticks);
    AppendQuantityField(out, R"(,"A":)", text, best.ask_lots);
    AppendRange(out, text, statistics);
    AppendWindow(out, statistics);
  }
  out += '}';
}

// ---- one symbol ----

TickerStream::TickerStream(SymbolMarket& market, const StreamKey& key, const StreamTopic& topic,
                           StreamContext& context)
    : Stream(topic, context), market_(market), format_(key), period_ns_(key.period_ns) {
  const TickerFormat::Value value = format_.Read(market_, now().wall_ns);
  sent_ = value.version;
  WakeAtWallTime(value.statistics.next_change_ns);
}

void TickerStream::OnEntry(const MarketEntry& entry) {
  if (format_.MayChangeWith(entry)) {
    WakeWhenPeriodEnds(period_ns_);
  }
}

void TickerStream::OnTimer() {
  const TickerFormat::Value value = format_.Read(market_, now().wall_ns);
  if (value.version != sent_) {
    sent_ = value.version;
    format_.Append(Begin(), market_, value, now().wall_ns);
    Send();
  }
  WakeAtWallTime(value.statistics.next_change_ns);
}

void TickerStream::OnSubscriber() {
  format_.Append(Begin(), market_, format_.Read(market_, now().wall_ns), now().wall_ns);
  Send();
}

// ---- all symbols ----

AllTickersStream::AllTickersStream(const std::vector<SymbolMarket*>& markets, const StreamKey& key,
                                   const StreamTopic& topic, StreamContext& context)
    : Stream(topic, context), markets_(markets), format_(key), period_ns_(key.period_ns) {
  std::int64_t next_change_ns = INT64_MAX;
  for (SymbolMarket* market : markets_) {
    const TickerFormat::Value value = format_.Read(*market, now().wall_ns);
    sent_[market] = value.version;
    next_change_ns = std::min(next_change_ns, value.statistics.next_change_ns);
  }
  WakeAtWallTime(next_change_ns);
}

void AllTickersStream::OnEntry(const MarketEntry& entry) {
  if (format_.MayChangeWith(entry)) {
    WakeWhenPeriodEnds(period_ns_);
  }
}

void AllTickersStream::OnTimer() {
  std::int64_t next_change_ns = INT64_MAX;
  std::string& out = Begin();
  for (SymbolMarket* market : markets_) {
    const TickerFormat::Value value = format_.Read(*market, now().wall_ns);
    next_change_ns = std::min(next_change_ns, value.statistics.next_change_ns);
    if (std::exchange(sent_[market], value.version) != value.version) {
      out += out.empty() ? '[' : ',';
      format_.Append(out, *market, value, now().wall_ns);
    }
  }
  if (!out.empty()) {
    out += ']';
    Send();
    value_.reset();
  }
  WakeAtWallTime(next_change_ns);
}

void AllTickersStream::OnSubscriber() {
  if (markets_.empty()) {
    return;
  }
  if (value_ == nullptr || now().monotonic_ns - value_ns_ >= period_ns_) {
    std::string& out = Begin();
    for (SymbolMarket* market : markets_) {
      out += out.empty() ? '[' : ',';
      format_.Append(out, *market, format_.Read(*market, now().wall_ns), now().wall_ns);
    }
    out += ']';
    value_ = std::make_shared<const StreamMessage>(
        StreamMessage{.stream = topic().name, .payload = out});
    value_ns_ = now().monotonic_ns;
  }
  SendKept(value_);
}

// ---- <s>@avgPrice ----

AveragePriceStream::AveragePriceStream(SymbolMarket& market, std::int64_t period_ns,
                                       const StreamTopic& topic, StreamContext& context)
    : Stream(topic, context), market_(market), period_ns_(period_ns) {
  const AveragePrice average = market_.Average(now().wall_ns);
  sent_price_ = average.price;
  sent_trade_ns_ = average.last_trade_ns;
  WakeAtWallTime(average.next_change_ns);
}

void AveragePriceStream::OnEntry(const MarketEntry& entry) {
  if (!entry.trades.empty()) {
    WakeWhenPeriodEnds(period_ns_);
  }
}

void AveragePriceStream::OnTimer() {
  const AveragePrice average = market_.Average(now().wall_ns);
  if (average.price != sent_price_ || average.last_trade_ns != sent_trade_ns_) {
    sent_price_ = average.price;
    sent_trade_ns_ = average.last_trade_ns;
    Append(Begin(), average);
    Send();
  }
  WakeAtWallTime(average.next_change_ns);
}

void AveragePriceStream::OnSubscriber() {
  Append(Begin(), market_.Average(now().wall_ns));
  Send();
}

void AveragePriceStream::Append(std::string& out, const AveragePrice& average) const {
  out += R"({"e":"avgPrice","E":)";
  AppendMs(out, now().wall_ns);
  out += R"(,"s":)";
  market_.text().AppendName(out);
  out += R"(,"i":"5m","w":)";
  market_.text().AppendAverage(out, average.price);
  out += R"(,"T":)";
  AppendMs(out, average.last_trade_ns);
  out += '}';
}

}  // namespace lockstep
