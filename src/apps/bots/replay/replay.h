// Runs a tape through a replay, and handles pacing, progress and the report.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "apps/bots/order_session.h"
#include "apps/bots/replay/tape.h"
#include "apps/bots/tape_market.h"
#include "base/status.h"
#include "base/tables/numbers.h"

namespace lockstep {

// The target of a tape's orders: two sessions and a symbol. The factors convert the tape's
// prices and quantities to those of the symbol.
struct ReplayMarket {
  OrderSession* maker = nullptr;
  OrderSession* taker = nullptr;
  std::uint32_t symbol = 0;
  std::int64_t price_factor = 1;
  std::int64_t quantity_factor = 1;

  // The accounts may also trade in other markets.
  [[nodiscard]] bool IsTradeHere(const OrderEvent& event) const {
    return event.kind == OrderEvent::Kind::kTrade && event.symbol == symbol;
  }
};

// Finds an event's order in a map keyed by tape id. The client order id is the tape id in decimal.
template <class Orders>
[[nodiscard]] auto FindOrder(Orders& orders, const OrderEvent& event) {
  std::int64_t id = 0;
  return ParseInteger(event.client_order_id, id) ? orders.find(static_cast<std::uint64_t>(id))
                                                 : orders.end();
}

struct ReplayReport {
  std::uint64_t rows = 0;
  std::uint64_t commands = 0;  // order commands sent on both sessions
  std::uint64_t trades = 0;
  // `known`: executions on the tape whose resting order appeared earlier on the tape.
  // `known_match`: known executions for which the exchange chose the same maker.
  // `queued`, `queued_match`: the same, but only where two or more orders rested at that price.
  std::uint64_t known = 0;
  std::uint64_t known_match = 0;
  std::uint64_t queued = 0;
  std::uint64_t queued_match = 0;
  std::uint64_t levels_reentered = 0;  // after the exchange chose another maker
  // Changes and cancels of orders that the exchange had already filled.
  std::uint64_t already_filled = 0;
  std::uint64_t unknown_orders = 0;  // changes and cancels of orders older than the tape
  std::uint64_t unexpected_rejects = 0;
  std::string first_reject;  // as text; empty if there was none
  double seconds = 0;
  std::int64_t position = 0;  // log position at the end
  std::uint64_t digest = 0;   // of the exchange's state at `position`

  [[nodiscard]] std::string ToJson() const;
  [[nodiscard]] std::string ToText() const;
};

// Sends the events of one tape format to the exchange.
class Replay {
 public:
  virtual ~Replay() = default;

  [[nodiscard]] virtual Status OnEvent(const TapeEvent& event) = 0;
  // Called at the end of the tape. Waits for the last responses.
  [[nodiscard]] virtual Status Finish() = 0;
  virtual void Report(ReplayReport& report) const = 0;
};

struct ReplayOptions {
  double speed = 0;            // multiple of the tape's speed; 0: as fast as possible
  std::uint64_t max_rows = 0;  // 0: all
  // Called regularly with the tape's progress (0 to 1) and the number of rows so far.
  std::function<void(double, std::uint64_t)> on_progress = nullptr;
};

struct TapeSummary {
  std::uint64_t rows = 0;
  std::int64_t highest_price_ticks = 0;
  std::int64_t highest_quantity_lots = 0;
};

// Reads the part of the tape that a replay would, so that a corrupt tape is rejected before any
// order is sent. Passes on the reader's errors.
[[nodiscard]] Result<TapeSummary> ReadAhead(TapeReader& tape, const ReplayOptions& options);

// Fills in the whole report except position and digest.
[[nodiscard]] Result<ReplayReport> RunReplay(TapeReader& tape, Replay& replay,
                                             const ReplayMarket& market,
                                             const ReplayOptions& options);

}  // namespace lockstep
