// The expected content of history, stored in the simplest way: everything is in memory, and every
// query is a full scan.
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

  // Accepts any event, with its message header. Ignores events that history does not store.
  void Apply(std::span<const std::byte> event);

  // Sorted by account, symbol and order id.
  [[nodiscard]] const std::map<OrderKey, StoredOrder>& orders() const { return orders_; }
  // In execution order.
  [[nodiscard]] const std::vector<StoredFill>& fills() const { return fills_; }
  // By account, symbol, log position and command index; sorted by order id.
  using CommandKey = std::tuple<AccountId, SymbolId, std::int64_t, std::uint16_t>;
  [[nodiscard]] const std::map<CommandKey, std::vector<StoredChange>>& changes() const {
    return changes_;
  }
  // By order, in execution order.
  [[nodiscard]] const std::map<OrderKey, std::vector<StoredAmendment>>& amendments() const {
    return amendments_;
  }
  // By order: all prevented self-trades, in the order of their reports.
  [[nodiscard]] const std::map<OrderKey, std::vector<StoredPrevention>>& preventions() const {
    return preventions_;
  }
  [[nodiscard]] const std::map<SymbolId, std::vector<StoredTrade>>& trades() const {
    return trades_;
  }
  [[nodiscard]] std::vector<StoredAggregateTrade> AggregateTrades(SymbolId symbol) const;
  // From the first trade's candle to the candle that contains `now_ns`.
  [[nodiscard]] std::vector<Candle> Candles(SymbolId symbol, CandleInterval interval,
                                            std::int64_t now_ns) const;
  // The log position of the newest complete entry.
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
