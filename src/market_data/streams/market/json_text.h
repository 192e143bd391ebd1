// Writes JSON text in Binance's form into a string that is reused: numbers as decimal strings with
// eight places, ids and times as integers.
// Threads: any, each with its own string.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "base/int128.h"
#include "market_data/depth_fold.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

void AppendInteger(std::string& out, std::int64_t value);
void AppendInteger(std::string& out, std::uint64_t value);

inline void AppendMs(std::string& out, std::int64_t time_ns) {
  AppendInteger(out, time_ns / 1'000'000);
}
inline void AppendUs(std::string& out, std::int64_t time_ns) {
  AppendInteger(out, time_ns / 1'000);
}
inline void AppendBool(std::string& out, bool value) { out += value ? "true" : "false"; }

// Appends `units` of 10^-scale in quotes, as "1.50000000", and truncates further decimals. `scale`
// ranges from 0 to limits::kMaxPriceScale + limits::kMaxScale.
void AppendWideDecimal(std::string& out, Int128 units, int scale);

// Appends thousandths in quotes, as "-0.740".
void AppendThousandths(std::string& out, std::int64_t value);

// Formats one symbol's name, prices and quantities.
class SymbolText {
 public:
  SymbolText() = default;
  SymbolText(std::string_view name, int price_scale, int quantity_scale)
      : name_(JsonString(name)), price_scale_(price_scale), quantity_scale_(quantity_scale) {}

  [[nodiscard]] int price_scale() const { return price_scale_; }
  [[nodiscard]] int quantity_scale() const { return quantity_scale_; }

  // These write their value in quotes.
  void AppendName(std::string& out) const { out += name_; }
  void AppendPrice(std::string& out, std::int64_t price_ticks) const;
  // `average` is a result of AveragePriceOf.
  void AppendAverage(std::string& out, Int128 average) const;
  void AppendQuantity(std::string& out, std::int64_t quantity_lots) const;
  // `quote` is in units of price × quantity, like Candle's quote volumes.
  void AppendQuote(std::string& out, Int128 quote) const;

  // ["price","quantity"]
  void AppendLevel(std::string& out, std::int64_t price_ticks, std::int64_t quantity_lots) const;
  // Appends [[…],…] with the levels of `side`, which may be anywhere in `changes`.
  void AppendChanges(std::string& out, std::span<const DepthFold::Change> changes,
                     BookSide side) const;
  // Appends [[…],…] with the best `limit` levels.
  void AppendBest(std::string& out, const PriceLevels<DepthLevel>& levels, std::size_t limit) const;

 private:
  std::string name_ = JsonString("");  // in quotes
  int price_scale_ = 0;
  int quantity_scale_ = 0;
};

}  // namespace lockstep
