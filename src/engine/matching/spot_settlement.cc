#include "engine/matching/spot_settlement.h"

#include <algorithm>

#include "engine/state/order_locks.h"

namespace lockstep {
namespace {

// The rebate comes out of the other side's fee, in that fee's asset, so no price can make the
// rebate worth more than the fee.
void PayRebate(Ledger& ledger, const Taker& taker, const Order& maker, const FeeRates& rates,
               Settlement& s) {
  s.buyer_fee = std::max<std::int64_t>(0, s.buyer_fee);
  s.seller_fee = std::max<std::int64_t>(0, s.seller_fee);
  const Order& rebated = rates.maker_ppm < 0 ? maker : *taker.order;
  const std::int32_t rebate_ppm = rates.maker_ppm < 0 ? -rates.maker_ppm : -rates.taker_ppm;
  const std::uint32_t asset = taker.symbol->LockedAsset(rebated.side);
  s.rebate = rebated.side == kBuy ? std::min(s.seller_fee, FeeOf(s.proceeds, rebate_ppm))
                                  : std::min(s.buyer_fee, FeeOf(s.base_units, rebate_ppm));
  s.rebate_side = rebated.side;
  ledger.AddFree(rebated.account, asset, s.rebate);
  ledger.AddFee(asset, -s.rebate);
}

}  // namespace

Settlement PriceRoundedFill(const EngineState& state, const Taker& taker, OrderSlot maker,
                            std::int64_t price_ticks, std::int64_t lots) {
  const OrderTable& orders = state.orders;
  const Symbol& symbol = *taker.symbol;
  const OrderSlot buyer = taker.order->side == kBuy ? taker.slot : maker;
  const OrderSlot seller = taker.order->side == kBuy ? maker : taker.slot;
  const Rounded paid = symbol.RoundOnce(kBuy, price_ticks, lots, orders.carries.Of(buyer));
  const Rounded owed = symbol.RoundOnce(kSell, price_ticks, lots, orders.carries.Of(seller));
  // The seller may be owed one unit more than the buyer pays. Earlier fills have left that unit in
  // the fee account, unless the operator has collected it or the symbol has migrated since.
  const bool is_unit_withheld =
      owed.quote > paid.quote && state.ledger.Totals(symbol.record.quote_asset).fees <= 0;
  Settlement s{.lots = lots,
               .base_units = symbol.base_units_per_lot * lots,
               .cost = static_cast<std::int64_t>(paid.quote),
               .proceeds = static_cast<std::int64_t>(is_unit_withheld ? paid.quote : owed.quote),
               .buyer_fee = 0,
               .seller_fee = 0,
               .is_unit_withheld = is_unit_withheld,
               .buyer_carry = paid.carry,
               .seller_carry = owed.carry};
  if (orders[buyer].rounds_once) {
    const std::int64_t open = orders.OpenLots(buyer);
    const Rounded kept = symbol.RoundOnce(kBuy, orders[buyer].price_ticks, open - lots, paid.carry);
    s.released = LockFor(orders, symbol, buyer, open) - static_cast<std::int64_t>(kept.quote);
  }
  return s;
}

void ChargeAccounts(EngineState& state, const Taker& taker, const Order& maker, Settlement& s) {
  AccountProfileTable& profiles = state.profiles;
  const SymbolRecord& record = taker.symbol->record;
  const std::uint32_t today = state.clock.Today();
  const FeeRates standard{record.maker_fee_ppm, record.taker_fee_ppm};
  const FeeRates rates{profiles.RatesOf(maker.account, today, standard).maker_ppm,
                       profiles.RatesOf(taker.account, today, standard).taker_ppm};
  SetFees(rates, taker.order->side == kBuy, s);
  if ((rates.maker_ppm | rates.taker_ppm) < 0 && state.safeguards().Has(Safeguard::kRebateCap)) {
    PayRebate(state.ledger, taker, maker, rates, s);
  }

  const std::uint32_t volume_asset = profiles.currency().asset;
  const std::int64_t volume = volume_asset == record.quote_asset  ? s.proceeds
                              : volume_asset == record.base_asset ? s.base_units
                                                                  : 0;
  if (volume != 0 && maker.account != taker.account) {
    profiles.AddVolume(maker.account, today, volume);
    profiles.AddVolume(taker.account, today, volume);
  }
}

void SettleSpot(Ledger& ledger, const Taker& taker, const Order& maker, const Settlement& s) {
  const Symbol& symbol = *taker.symbol;
  const std::uint32_t base = symbol.record.base_asset;
  const std::uint32_t quote = symbol.record.quote_asset;
  const bool taker_buys = taker.order->side == kBuy;
  const AccountSlot buyer = taker_buys ? taker.account : maker.account;
  const AccountSlot seller = taker_buys ? maker.account : taker.account;

  const auto pay_from_lock = [&](AccountSlot account, std::uint32_t asset, std::int64_t released,
                                 std::int64_t paid) {
    ledger.AddLocked(account, asset, -released);
    if (released != paid) {
      ledger.AddFree(account, asset, released - paid);
    }
  };
  // A MARKET order has no price, and locks nothing.
  const Order& buy = taker_buys ? *taker.order : maker;
  const Order& sell = taker_buys ? maker : *taker.order;
  pay_from_lock(buyer, quote,
                buy.rounds_once ? s.released : symbol.LockByLot(kBuy, buy.price_ticks, s.lots),
                s.cost);
  pay_from_lock(seller, base, sell.price_ticks != 0 ? s.base_units : 0, s.base_units);
  ledger.AddFree(buyer, base, s.base_units - s.buyer_fee);
  ledger.AddFree(seller, quote, s.proceeds - s.seller_fee);
  ledger.AddFee(base, s.buyer_fee);
  ledger.AddFee(quote, s.seller_fee + s.cost - s.proceeds);
}

}  // namespace lockstep
