// Reads lobster-flow: a table with the columns ts_ns, ev, order_id, side, price, quantity, flag,
// usually without a header.
// - ev: A add, R reduce, D delete, X execution, H hidden trade, T halt. Skips H and T.
// - side: B or S, of the resting order.
// - price in 1/10000 of a dollar, quantity in shares; flag 0: an event of the venue itself.
//
// A valid file only reduces, deletes or executes open orders. The reader checks this, so that the
// error can name the line.
#pragma once

#include <cstdint>
#include <memory>
#include <unordered_map>

#include "apps/bots/replay/tape.h"
#include "base/tables/line_reader.h"
#include "base/tables/table_reader.h"

namespace lockstep {

class LobsterFlowReader final : public TapeReader {
 public:
  explicit LobsterFlowReader(std::unique_ptr<LineReader> lines);

  [[nodiscard]] Result<bool> Next(TapeEvent& event) override;
  [[nodiscard]] std::uint8_t price_scale() const override { return 4; }
  [[nodiscard]] std::uint8_t quantity_scale() const override { return 0; }
  [[nodiscard]] double Progress() const override { return lines_->Progress(); }

 private:
  [[nodiscard]] Status ParseRow(std::size_t kind, TapeEvent& event);
  // Checks the event against all earlier ones. Returns the error, or "" if the event is valid.
  [[nodiscard]] const char* Track(const TapeEvent& event);

  std::unique_ptr<LineReader> lines_;
  TableReader table_;
  std::unordered_map<std::uint64_t, std::int64_t> open_;  // open quantities by order id
};

}  // namespace lockstep
