// The expected content of history, stored in the simplest way: all events in memory, and every
// query searches all of them.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <tuple>
#include <vector>

#include "base/strong_id.h"
#include "history/api/history.h"

namespace lockstep {

class NaiveHistory {
 public:
  using OrderKey = std::tuple<AccountId, SymbolId, OrderId>;

  // Takes any event with its message header. Ignores events that history does not store.
  void Apply(std::span<const std::byte> event);

  // Sorted by account, symbol and order id.
  [[nodiscard]] const std::map<OrderKey, StoredOrder>& orders() const { return orders_; }
  // In the order of their execution.
  [[nodiscard]] const std::vector<StoredFill>& fills() const { return fills_; }
  // By account, symbol, position and index of the command; sorted by order id.
  using CommandKey = std::tuple<AccountId, SymbolId, std::int64_t, std::uint16_t>;
  [[nodiscard]] const std::map<CommandKey, std::vector<StoredChange>>& changes() const {
    return changes_;
  }
  // Of each order, in the order of their execution.
  [[nodiscard]] const std::map<OrderKey, std::vector<StoredAmendment>>& amendments() const {
    return amendments_;
  }
  // By order: all matches that self-trade prevention has stopped, in the order of their reports.
  [[nodiscard]] const std::map<OrderKey, std::vector<StoredPrevention>>& preventions() const {
    return preventions_;
  }
  [[nodiscard]] const std::map<SymbolId, std::vector<StoredTrade>>& trades() const {
    return trades_;
  }
  [[nodiscard]] std::vector<StoredAggregateTrade> AggregateTrades(SymbolId symbol) const;
  // From the candle of the first trade to that of `now_ns`.
  [[nodiscard]] std::vector<Candle> Candles(SymbolId symbol, CandleInterval interval,
                                            std::int64_t now_ns) const;
  // Position of the newest complete entry.
  [[nodiscard]] std::int64_t position() const { return position_; }

 private:
  std::map<OrderKey, StoredOrder> orders_;
  std::vector<StoredFill> fills_;
  std::map<CommandKey, std::vector<StoredChange>> changes_;
  std::map<OrderKey, std::vector<StoredAmendment>> amendments_;
  std::map<OrderKey, std::vector<StoredPrevention>> preventions_;
  std::map<SymbolId, std::vector<StoredTrade>> trades_;
  std::int64_t position_ = 0;
};

}  // namespace lockstep
