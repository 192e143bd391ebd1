// Computes aggregate trades from individual trades, for tests.
#pragma once

#include <vector>

#include "history/api/history.h"

namespace lockstep::testing_support {

// Adds a symbol's next trade to the last row, or starts a new row.
inline void AddToAggregates(const StoredTrade& trade, std::vector<StoredAggregateTrade>& rows) {
  if (rows.empty() || rows.back().aggregate_trade_id != trade.aggregate_trade_id) {
    rows.push_back({.aggregate_trade_id = trade.aggregate_trade_id,
                    .price = trade.price,
                    .quantity = 0,
                    .first_trade_id = trade.trade_id,
                    .last_trade_id = trade.trade_id,
                    .time_ns = trade.time_ns,
                    .taker_is_buyer = trade.taker_is_buyer});
  }
  rows.back().quantity += trade.quantity;
  rows.back().last_trade_id = trade.trade_id;
}

}  // namespace lockstep::testing_support
