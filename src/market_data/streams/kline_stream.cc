#include "market_data/streams/kline_stream.h"

#include <algorithm>

#include "market_data/stream_name.h"
#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/streams/stream_outbox.h"
#include "protocol/candle.h"

namespace lockstep {

KlineStream::KlineStream(const SymbolMarket& market, const StreamKey& key, const StreamTopic& topic,
                         StreamContext& context)
    : Stream(topic, context),
      market_(market),
      is_continuous_(key.kind == StreamKind::kContinuousKline),
      interval_(key.interval),
      period_ns_(key.period_ns) {
  const Candle candle = market_.CurrentCandle(interval_);
  if (candle.trade_count == 0) {
    return;
  }
  if (now().wall_ns >= EndNs(candle) + kGraceNs) {
    closed_open_ns_ = candle.open_ns;
  } else {
    WakeAtWallTime(EndNs(candle) + kGraceNs);
  }
}

void KlineStream::OnEntry(const MarketEntry& entry) {
  if (!entry.trades.empty()) {
    changed_ = true;
    WakeWhenPeriodEnds(period_ns_);
  }
}

void KlineStream::OnNextSecond(std::int64_t time_ns) {
  const Candle candle = market_.CurrentCandle(interval_);
  if (candle.trade_count == 0 || time_ns < EndNs(candle)) {
    return;
  }
  if (changed_ || candle.open_ns != closed_open_ns_) {
    SendCandle(candle, time_ns, true);
  }
}

void KlineStream::OnTimer() {
  const Candle candle = market_.CurrentCandle(interval_);
  if (candle.trade_count == 0) {
    return;
  }
  const std::int64_t close_ns = EndNs(candle) + kGraceNs;
  const bool is_closed = now().wall_ns >= close_ns;
  if (changed_ || (is_closed && candle.open_ns != closed_open_ns_)) {
    SendCandle(candle, now().wall_ns, is_closed);
  }
  if (!is_closed) {
    WakeAtWallTime(close_ns);
  }
}

void KlineStream::OnSubscriber() {
  Candle candle = market_.CurrentCandle(interval_);
  if (candle.trade_count == 0) {
    return;
  }
  // Do not resend the closed candle, because clients act on a candle's close.
  if (candle.open_ns == closed_open_ns_) {
    // Take the max, because the clock may have been set back.
    const std::int64_t open_ns = std::max(CandleOpenNs(interval_, now().wall_ns), EndNs(candle));
    const std::int64_t price_ticks = candle.close;
    candle = {.open_ns = open_ns,
              .open = price_ticks,
              .high = price_ticks,
              .low = price_ticks,
              .close = price_ticks};
  }
  Append(Begin(), candle, now().wall_ns, false);
  Send();
}

void KlineStream::SendCandle(const Candle& candle, std::int64_t time_ns, bool is_closed) {
  changed_ = false;
  if (is_closed) {
    closed_open_ns_ = candle.open_ns;
  }
  Append(Begin(), candle, time_ns, is_closed);
  Send();
}

void KlineStream::Append(std::string& out, const Candle& candle, std::int64_t time_ns,
                         bool is_closed) const {
  const SymbolText& text = market_.text();
  out += is_continuous_ ? R"({"e":"continuous_kline","E":)" : R"({"e":"kline","E":)";
  AppendMs(out, time_ns);
  out += is_continuous_ ? R"(,"ps":)" : R"(,"s":)";
  text.AppendName(out);
  out += is_continuous_ ? R"(,"ct":"PERPETUAL","k":{"t":)" : R"(,"k":{"t":)";
  AppendMs(out, candle.open_ns);
  out += R"(,"T":)";
  AppendMs(out, EndNs(candle) - 1);
  if (!is_continuous_) {
    out += R"(,"s":)";
    text.AppendName(out);
  }
  out += R"(,"i":")";
  out += CandleIntervalText(interval_);
  if (candle.trade_count == 0) {
    out += R"(","f":-1,"L":-1)";
  } else {
    out += R"(","f":)";
    AppendInteger(out, candle.first_trade_id);
    out += R"(,"L":)";
    AppendInteger(out, candle.last_trade_id);
  }
  out += R"(,"o":)";
  text.AppendPrice(out, candle.open);
  out += R"(,"c":)";
  text.AppendPrice(out, candle.close);
  out += R"(,"h":)";
  text.AppendPrice(out, candle.high);
  out += R"(,"l":)";
  text.AppendPrice(out, candle.low);
  out += R"(,"v":)";
  text.AppendQuantity(out, candle.volume);
  out += R"(,"n":)";
  AppendInteger(out, candle.trade_count);
  out += R"(,"x":)";
  AppendBool(out, is_closed);
  out += R"(,"q":)";
  text.AppendQuote(out, candle.quote_volume);
  out += R"(,"V":)";
  text.AppendQuantity(out, candle.taker_buy_volume);
  out += R"(,"Q":)";
  text.AppendQuote(out, candle.taker_buy_quote_volume);
  out += R"(,"B":"0"}})";
}

}  // namespace lockstep
