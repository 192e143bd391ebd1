// The parts of tickers in the dialect's JSON, each with a comma before it.
#pragma once

#include <cstdint>
#include <string>

#include "market_data/streams/market/json_text.h"
#include "market_data/streams/market/ticker_statistics.h"

namespace lockstep {

class TickerJson {
 public:
  // All must outlive this object.
  TickerJson(std::string& out, const SymbolText& symbol, bool microseconds)
      : out_(out), symbol_(symbol), microseconds_(microseconds) {}

  // Begins the object.
  void Name();
  void Price(const char* key, std::int64_t price_ticks);
  void Quantity(const char* key, std::int64_t quantity_lots);
  void Time(const char* key, std::int64_t time_ns);
  // Change and average price.
  void Change(const TickerStatistics& statistics);
  // Open, high and low.
  void Range(const TickerStatistics& statistics);
  // Volumes, times and trades. Ends the object.
  void Totals(const TickerStatistics& statistics);

  // A whole ticker of a window. `is_mini`: without change and average.
  void Window(const TickerStatistics& statistics, bool is_mini);

 private:
  std::string& out_;
  const SymbolText& symbol_;
  bool microseconds_;
};

}  // namespace lockstep
