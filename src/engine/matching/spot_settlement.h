// The amounts and fees of a spot fill, and their booking in the ledger: §§5 and 17 of
// docs/reference/matching.md.
#pragma once

#include <cstdint>

#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/book/symbol.h"
#include "engine/matching/taker.h"
#include "engine/state/account_profiles.h"
#include "engine/state/engine_state.h"
#include "engine/state/ledger.h"

namespace lockstep {

// Rounds toward zero. A negative fee is a rebate.
inline std::int64_t FeeOf(std::int64_t amount, std::int32_t fee_ppm) {
  std::int64_t product = 0;
  if (!__builtin_mul_overflow(amount, std::int64_t{fee_ppm}, &product)) {
    return product / limits::kPpm;
  }
  return static_cast<std::int64_t>(static_cast<Int128>(amount) * fee_ppm / limits::kPpm);
}

// PriceFill for a symbol that rounds. An order from before rules 9 rounds each fill by itself.
[[gnu::noinline]] Settlement PriceRoundedFill(const EngineState& state, const Taker& taker,
                                              OrderSlot maker, std::int64_t price_ticks,
                                              std::int64_t lots);

// The amounts of a fill, without fees. Requires that both orders still have the fill's lots.
inline Settlement PriceFill(const EngineState& state, const Taker& taker, OrderSlot maker,
                            std::int64_t price_ticks, std::int64_t lots) {
  const Symbol& symbol = *taker.symbol;
  if (!symbol.IsExact()) [[unlikely]] {
    return PriceRoundedFill(state, taker, maker, price_ticks, lots);
  }
  const std::int64_t notional = symbol.FloorNotional(price_ticks, lots);
  return {.lots = lots,
          .base_units = symbol.base_units_per_lot * lots,
          .cost = notional,
          .proceeds = notional,
          .buyer_fee = 0,
          .seller_fee = 0};
}

// Stores the orders' new carries. Their locks then match the lots that remain after the fill.
inline void KeepCarries(OrderTable& orders, const Taker& taker, OrderSlot maker,
                        const Settlement& s) {
  for (const OrderSlot slot : {taker.slot, maker}) {
    if (orders[slot].rounds_once) {
      orders.carries.Set(slot, orders[slot].side == kBuy ? s.buyer_carry : s.seller_carry);
    }
  }
}

inline void SetFees(const FeeRates& rates, bool taker_buys, Settlement& s) {
  s.buyer_fee = FeeOf(s.base_units, taker_buys ? rates.taker_ppm : rates.maker_ppm);
  s.seller_fee = FeeOf(s.proceeds, taker_buys ? rates.maker_ppm : rates.taker_ppm);
}

// Sets the fees from the two accounts' own rates, and adds the trade to their volumes. Since rules
// 8 it also pays any rebate.
[[gnu::cold, gnu::noinline]] void ChargeAccounts(EngineState& state, const Taker& taker,
                                                 const Order& maker, Settlement& s);

// Moves the assets between the two accounts and the fee account.
void SettleSpot(Ledger& ledger, const Taker& taker, const Order& maker, const Settlement& s);

}  // namespace lockstep
