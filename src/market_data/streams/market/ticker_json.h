// Writes the fields of a ticker in the Binance API's JSON, each with a leading comma.
#pragma once

#include <cstdint>
#include <string>

#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/ticker_statistics.h"

namespace lockstep {

class TickerJson {
 public:
  // The arguments must outlive this object.
  TickerJson(std::string& out, const SymbolText& symbol, bool microseconds)
      : out_(out), symbol_(symbol), microseconds_(microseconds) {}

  // Opens the object and writes the symbol.
  void Name();
  void Price(const char* key, std::int64_t price_ticks);
  void Quantity(const char* key, std::int64_t quantity_lots);
  void Time(const char* key, std::int64_t time_ns);
  // Change and average price.
  void Change(const TickerStatistics& statistics);
  // Open, high and low.
  void Range(const TickerStatistics& statistics);
  // Volumes, times and trades. Closes the object.
  void Totals(const TickerStatistics& statistics);

  // Writes a window's complete ticker. `is_mini` omits the change and the average price.
  void Window(const TickerStatistics& statistics, bool is_mini);

 private:
  std::string& out_;
  const SymbolText& symbol_;
  bool microseconds_;
};

}  // namespace lockstep
