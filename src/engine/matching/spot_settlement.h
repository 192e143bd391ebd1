// The data of the matching loop.
#pragma once

#include <cstdint>

#include "engine/book/records.h"
#include "engine/book/symbol.h"

namespace lockstep {

// The incoming order.
struct Taker {
  std::uint32_t slot;
  Order* order;
  Symbol* symbol;
  std::uint32_t account;  // slot
  std::int64_t budget;    // the remaining quote units, if is_budget
  bool is_budget;         // a MARKET order with a quote quantity
  std::int64_t quote_quantity;
  std::int64_t unit_lock;  // locked for each lot; 0: a MARKET order, which locks nothing
  bool attached = false;   // an order that is being replaced is in the indexes already
  std::int64_t first_fill_price_ticks = 0;
  std::int64_t last_fill_price_ticks = 0;
  bool done = false;  // the last fill has ended the order
};

// The amounts of one fill.
struct Settlement {
  std::int64_t lots;
  std::int64_t base_units;
  std::int64_t cost;        // quote units that the buyer pays, rounded up
  std::int64_t proceeds;    // quote units that the seller receives before the fee, rounded down
  std::int64_t buyer_fee;   // in base
  std::int64_t seller_fee;  // in quote
  // Since rules 8 no fee is below 0. Instead, one side may get a part of the other side's fee.
  std::int64_t rebate = 0;
  std::uint8_t rebate_side = 0;
};

// Rounded toward zero; a negative fee is a rebate.
inline std::int64_t FeeOf(std::int64_t amount, std::int32_t fee_ppm) {
  std::int64_t product = 0;
  if (!__builtin_mul_overflow(amount, std::int64_t{fee_ppm}, &product)) {
    return product / limits::kPpm;
  }
  return static_cast<std::int64_t>(static_cast<Int128>(amount) * fee_ppm / limits::kPpm);
}

inline Settlement SettlementOf(const Symbol& symbol, std::int64_t price_ticks, std::int64_t lots,
                               bool taker_buys) {
  Settlement s{.lots = lots,
               .base_units = symbol.base_units_per_lot * lots,
               .cost = symbol.CeilNotional(price_ticks, lots),
               .proceeds = symbol.FloorNotional(price_ticks, lots),
               .buyer_fee = 0,
               .seller_fee = 0};
  const SymbolRecord& record = symbol.record;
  s.buyer_fee = FeeOf(s.base_units, taker_buys ? record.taker_fee_ppm : record.maker_fee_ppm);
  s.seller_fee = FeeOf(s.proceeds, taker_buys ? record.maker_fee_ppm : record.taker_fee_ppm);
  return s;
}

}  // namespace lockstep
