#include "market_data/streams/ticker_streams.h"

#include <algorithm>

#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/stream_outbox.h"
#include "protocol/decimal.h"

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

void AppendMiniTicker(std::string& out, const SymbolText& text, const TickerStatistics& statistics,
                      std::int64_t time_ns) {
  out += R"({"e":"24hrMiniTicker","E":)";
  AppendMs(out, time_ns);
  out += R"(,"s":)";
  text.AppendName(out);
  AppendPriceField(out, R"(,"c":)", text, statistics.last);
  AppendRange(out, text, statistics);
  out += '}';
}

}  // namespace

// ---- <s>@ticker ----

TickerStream::TickerStream(SymbolMarket& market, std::int64_t period_ns, const StreamTopic& topic,
                           StreamContext& context)
    : WindowStream(period_ns, topic, context), market_(market), sent_best_(market.Best()) {
  const TickerStatistics statistics = market_.Statistics(now().wall_ns);
  sent_ = TickerVersion(market_, statistics);
  WakeAtWallTime(statistics.next_change_ns);
}

void TickerStream::OnEntry(const MarketEntry& entry) {
  if (!entry.trades.empty() || !entry.changes.empty()) {
    WakeWhenPeriodEnds(period_ns());
  }
}

void TickerStream::OnTimer() {
  const TickerStatistics statistics = market_.Statistics(now().wall_ns);
  const TickerVersion version(market_, statistics);
  const BestPrices best = market_.Best();
  if (version != sent_ || best != sent_best_) {
    sent_ = version;
    sent_best_ = best;
    Append(Begin(), statistics, best);
    Send();
  }
  WakeAtWallTime(statistics.next_change_ns);
}

void TickerStream::OnSubscriber() {
  Append(Begin(), market_.Statistics(now().wall_ns), market_.Best());
  Send();
}

void TickerStream::Append(std::string& out, const TickerStatistics& statistics,
                          const BestPrices& best) const {
  const SymbolText& text = market_.text();
  out += R"({"e":"24hrTicker","E":)";
  AppendMs(out, now().wall_ns);
  out += R"(,"s":)";
  text.AppendName(out);
  AppendPriceField(out, R"(,"p":)", text, statistics.change);
  out += R"(,"P":)";
  AppendThousandths(out, statistics.change_thousandths_percent);
  out += R"(,"w":)";
  AppendWideDecimal(out, statistics.average, kTextDecimals);
  AppendPriceField(out, R"(,"x":)", text, statistics.previous_close);
  AppendPriceField(out, R"(,"c":)", text, statistics.last);
  AppendQuantityField(out, R"(,"Q":)", text, statistics.last_quantity);
  AppendPriceField(out, R"(,"b":)", text, best.bid_ticks);
  AppendQuantityField(out, R"(,"B":)", text, best.bid_lots);
  AppendPriceField(out, R"(,"a":)", text, best.ask_ticks);
  AppendQuantityField(out, R"(,"A":)", text, best.ask_lots);
  AppendRange(out, text, statistics);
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
  out += '}';
}

// ---- <s>@miniTicker ----

MiniTickerStream::MiniTickerStream(SymbolMarket& market, std::int64_t period_ns,
                                   const StreamTopic& topic, StreamContext& context)
    : WindowStream(period_ns, topic, context), market_(market) {
  const TickerStatistics statistics = market_.Statistics(now().wall_ns);
  sent_ = TickerVersion(market_, statistics);
  WakeAtWallTime(statistics.next_change_ns);
}

void MiniTickerStream::OnTimer() {
  const TickerStatistics statistics = market_.Statistics(now().wall_ns);
  const TickerVersion version(market_, statistics);
  if (version != sent_) {
    sent_ = version;
    AppendMiniTicker(Begin(), market_.text(), statistics, now().wall_ns);
    Send();
  }
  WakeAtWallTime(statistics.next_change_ns);
}

void MiniTickerStream::OnSubscriber() {
  AppendMiniTicker(Begin(), market_.text(), market_.Statistics(now().wall_ns), now().wall_ns);
  Send();
}

// ---- !miniTicker@arr ----

AllMiniTickersStream::AllMiniTickersStream(const std::vector<SymbolMarket*>& markets,
                                           std::int64_t period_ns, const StreamTopic& topic,
                                           StreamContext& context)
    : WindowStream(period_ns, topic, context), markets_(markets) {
  std::int64_t next_change_ns = INT64_MAX;
  for (SymbolMarket* market : markets_) {
    const TickerStatistics statistics = market->Statistics(now().wall_ns);
    sent_[market] = TickerVersion(*market, statistics);
    next_change_ns = std::min(next_change_ns, statistics.next_change_ns);
  }
  WakeAtWallTime(next_change_ns);
}

void AllMiniTickersStream::OnTimer() {
  std::int64_t next_change_ns = INT64_MAX;
  std::string& out = Begin();
  out += '[';
  for (SymbolMarket* market : markets_) {
    const TickerStatistics statistics = market->Statistics(now().wall_ns);
    next_change_ns = std::min(next_change_ns, statistics.next_change_ns);
    const TickerVersion version(*market, statistics);
    TickerVersion& sent = sent_[market];
    if (version == sent) {
      continue;
    }
    sent = version;
    if (out.back() != '[') {
      out += ',';
    }
    AppendMiniTicker(out, market->text(), statistics, now().wall_ns);
  }
  out += ']';
  if (out != "[]") {
    Send();
    value_.clear();
  }
  WakeAtWallTime(next_change_ns);
}

void AllMiniTickersStream::OnSubscriber() {
  if (markets_.empty()) {
    return;
  }
  if (value_.empty() || now().monotonic_ns - value_ns_ >= period_ns()) {
    value_.clear();
    value_ns_ = now().monotonic_ns;
    for (SymbolMarket* market : markets_) {
      value_ += value_.empty() ? '[' : ',';
      AppendMiniTicker(value_, market->text(), market->Statistics(now().wall_ns), now().wall_ns);
    }
    value_ += ']';
  }
  Begin() += value_;
  Send();
}

// ---- <s>@avgPrice ----

AveragePriceStream::AveragePriceStream(SymbolMarket& market, std::int64_t period_ns,
                                       const StreamTopic& topic, StreamContext& context)
    : WindowStream(period_ns, topic, context), market_(market) {
  const AveragePrice average = market_.Average(now().wall_ns);
  sent_price_ = average.price;
  sent_trade_ns_ = average.last_trade_ns;
  WakeAtWallTime(average.next_change_ns);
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
  AppendWideDecimal(out, average.price, kTextDecimals);
  out += R"(,"T":)";
  AppendMs(out, average.last_trade_ns);
  out += '}';
}

}  // namespace lockstep
