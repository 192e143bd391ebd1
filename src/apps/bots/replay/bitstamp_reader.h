// Reads bitstamp-l3 in any of its common formats:
//
//   table  id,timestamp,exchange.timestamp,price,volume,action,direction
//          Prices in dollars, volumes in satoshi, times in ms; direction "bid" is a buy order.
//   log    <ms> order_created|order_changed|order_deleted {"price": "236.47", "id": 1, …}
//          order_type 0 is a buy order. Amounts are strings or numbers; a number may come with an
//          exact string, such as "price_str".
//   feed   {"event": "order_created", "data": {…}, …}
//          Messages from the live_orders channel, with or without a leading timestamp.
//
// Skips log lines about trades, book snapshots and subscriptions.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "apps/bots/replay/tape.h"
#include "base/tables/line_reader.h"
#include "base/tables/table_reader.h"

namespace lockstep {

class BitstampReader final : public TapeReader {
 public:
  explicit BitstampReader(std::unique_ptr<LineReader> lines);

  [[nodiscard]] Result<bool> Next(TapeEvent& event) override;
  [[nodiscard]] std::uint8_t price_scale() const override { return 2; }
  [[nodiscard]] std::uint8_t quantity_scale() const override { return 8; }
  [[nodiscard]] double Progress() const override { return lines_->Progress(); }

 private:
  enum class Format : std::uint8_t { kUnknown, kTable, kLog };

  [[nodiscard]] Status DetectFormat();
  [[nodiscard]] Status ParseRow(TapeEvent& event);
  // Returns the error, or "" if the line is valid. Sets `is_order` if the line is an order event.
  [[nodiscard]] static std::string ParseLine(std::string_view line, TapeEvent& event,
                                             bool& is_order);

  std::unique_ptr<LineReader> lines_;
  TableReader table_;
  Format format_ = Format::kUnknown;
};

}  // namespace lockstep
