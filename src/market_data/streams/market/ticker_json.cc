#include "market_data/streams/market/ticker_json.h"

#include <cstdint>

#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/ticker_statistics.h"

namespace lockstep {

void TickerJson::Name() {
  out_ += R"({"symbol":)";
  symbol_.AppendName(out_);
}

void TickerJson::Price(const char* key, std::int64_t price_ticks) {
  out_ += key;
  symbol_.AppendPrice(out_, price_ticks);
}

void TickerJson::Quantity(const char* key, std::int64_t quantity_lots) {
  out_ += key;
  symbol_.AppendQuantity(out_, quantity_lots);
}

void TickerJson::Time(const char* key, std::int64_t time_ns) {
  out_ += key;
  if (microseconds_) {
    AppendUs(out_, time_ns);
  } else {
    AppendMs(out_, time_ns);
  }
}

void TickerJson::Change(const TickerStatistics& statistics) {
  Price(R"(,"priceChange":)", statistics.change);
  out_ += R"(,"priceChangePercent":)";
  AppendThousandths(out_, statistics.change_thousandths_percent);
  out_ += R"(,"weightedAvgPrice":)";
  symbol_.AppendAverage(out_, statistics.average);
}

void TickerJson::Range(const TickerStatistics& statistics) {
  Price(R"(,"openPrice":)", statistics.open);
  Price(R"(,"highPrice":)", statistics.high);
  Price(R"(,"lowPrice":)", statistics.low);
}

void TickerJson::Totals(const TickerStatistics& statistics) {
  Quantity(R"(,"volume":)", statistics.volume);
  out_ += R"(,"quoteVolume":)";
  symbol_.AppendQuote(out_, statistics.quote_volume);
  Time(R"(,"openTime":)", statistics.open_time_ns);
  Time(R"(,"closeTime":)", statistics.close_time_ns);
  out_ += R"(,"firstId":)";
  AppendInteger(out_, statistics.first_trade_id);
  out_ += R"(,"lastId":)";
  AppendInteger(out_, statistics.last_trade_id);
  out_ += R"(,"count":)";
  AppendInteger(out_, statistics.trade_count);
  out_ += '}';
}

void TickerJson::Window(const TickerStatistics& statistics, bool is_mini) {
  Name();
  if (!is_mini) {
    Change(statistics);
  }
  Range(statistics);
  Price(R"(,"lastPrice":)", statistics.last);
  Totals(statistics);
}

}  // namespace lockstep
