// The data of the matching loop.
#pragma once

#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/state/order_table.h"

namespace lockstep {

// The incoming order, while it is being matched.
struct Taker {
  OrderSlot slot;
  Order* order;
  Symbol* symbol;
  AccountSlot account;
  std::int64_t budget = 0;  // the remaining quote units, if is_budget
  bool is_budget = false;   // a MARKET order that is sized by quote quantity
  std::int64_t quote_quantity = 0;
  bool is_attached = false;  // see OrderTable
  std::int64_t first_fill_price_ticks = 0;
  std::int64_t last_fill_price_ticks = 0;
  bool has_met_own_order = false;  // it has traded with an extended order of the same account
  bool done = false;               // the last fill has ended the order

  // An attached order that has a limit price and holds its lock.
  static Taker Attached(OrderTable& orders, Symbol& symbol, OrderSlot slot) {
    Order& order = orders.MutableTaker(slot);
    return {.slot = slot,
            .order = &order,
            .symbol = &symbol,
            .account = order.account,
            .is_attached = true};
  }
};

// The amounts of one fill.
struct Settlement {
  std::int64_t lots;
  std::int64_t base_units;
  std::int64_t cost;        // quote units that the buyer pays
  std::int64_t proceeds;    // quote units that the seller receives before the fee
  std::int64_t buyer_fee;   // in the base asset
  std::int64_t seller_fee;  // in the quote asset
  // Since rules 8 no fee is negative. Instead, one side may receive part of the other side's fee.
  std::int64_t rebate = 0;
  std::uint8_t rebate_side = 0;
  // For orders that round once.
  bool is_unit_withheld = false;  // the fee account was empty, so `proceeds` is one unit short
  std::int64_t released = 0;      // of the buyer's lock
  std::int64_t buyer_carry = 0;
  std::int64_t seller_carry = 0;
};

}  // namespace lockstep
