#include "engine/matching/spot_settlement.h"

#include <algorithm>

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
  const auto taker_pays = [&](std::uint32_t asset, std::int64_t paid) {
    if (taker.unit_lock != 0) {
      pay_from_lock(taker.account, asset, taker.unit_lock * s.lots, paid);
    } else {
      ledger.AddFree(taker.account, asset, -paid);
    }
  };
  if (taker_buys) {
    taker_pays(quote, s.cost);
    pay_from_lock(seller, base, s.base_units, s.base_units);
  } else {
    taker_pays(base, s.base_units);
    pay_from_lock(buyer, quote, symbol.Lock(kBuy, maker.price_ticks, s.lots), s.cost);
  }
  ledger.AddFree(buyer, base, s.base_units - s.buyer_fee);
  ledger.AddFree(seller, quote, s.proceeds - s.seller_fee);
  ledger.AddFee(base, s.buyer_fee);
  ledger.AddFee(quote, s.seller_fee + s.cost - s.proceeds);
}

}  // namespace lockstep
