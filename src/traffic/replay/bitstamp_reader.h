// Reads bitstamp-l3 in any of its common forms:
//
//   table  id,timestamp,exchange.timestamp,price,volume,action,direction
//          Prices in dollars, volumes in satoshi, times in ms; direction "bid" is a buy order.
//   log    <ms> order_created|order_changed|order_deleted {"price": "236.47", "id": 1, …}
//          order_type 0 is a buy order. Amounts are strings or numbers; a number may have an exact
//          string beside it, such as "price_str".
//   feed   {"event": "order_created", "data": {…}, …}
//          The messages of the channel live_orders, with or without a time in front of them.
//
// Skips lines of a log about trades, book snapshots and subscriptions.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "traffic/replay/line_reader.h"
#include "traffic/replay/table_reader.h"
#include "traffic/replay/tape.h"

namespace lockstep {

class BitstampReader final : public TapeReader {
 public:
  explicit BitstampReader(std::unique_ptr<LineReader> lines);

  [[nodiscard]] Result<bool> Next(TapeEvent& event) override;
  [[nodiscard]] std::uint8_t price_scale() const override { return 2; }
  [[nodiscard]] std::uint8_t quantity_scale() const override { return 8; }
  [[nodiscard]] double Progress() const override { return lines_->Progress(); }

 private:
  enum class Form : std::uint8_t { kUnknown, kTable, kLog };

  [[nodiscard]] Status FindForm();
  [[nodiscard]] Status TakeRow(TapeEvent& event);
  // Returns the line's error; empty: none. `is_order`: whether the line is about an order.
  [[nodiscard]] static std::string TakeLine(std::string_view line, TapeEvent& event,
                                            bool& is_order);

  std::unique_ptr<LineReader> lines_;
  TableReader table_;
  Form form_ = Form::kUnknown;
};

}  // namespace lockstep
