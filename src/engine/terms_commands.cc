// Fees by volume, and what applies to single accounts: §17 of docs/matching.md.
#include <algorithm>

#include "base/power_of_ten.h"
#include "engine/engine_core.h"

namespace lockstep {

RejectReason MatchingEngine::Impl::SetFeeTier(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetFeeTier>(command);
  const std::uint32_t asset = FindAsset(codec.asset());
  if (asset == 0) {
    return RejectReason::UNKNOWN_ASSET;
  }
  const FeeTier terms{.volume = codec.volume(),
                      .rates = {codec.makerFeePpm(), codec.takerFeePpm()}};
  if (codec.tier() == 0 || codec.tier() > AccountProfileTable::kTiers || terms.volume < 0 ||
      terms.volume > limits::kMaxAmount || !AreValid(terms.rates)) {
    return RejectReason::INVALID_DEFINITION;
  }
  terms_.SetCurrency(asset, PowerOfTen(assets_[asset].scale));
  terms_.SetTier(codec.tier(), terms);
  events_.WriteFeeTier(codec.tier(), terms, assets_[asset].id);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::SetAccountTerms(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetAccountTerms>(command);
  const std::uint32_t account = FindAccount(codec.targetAccount());
  if (account == 0) {
    return RejectReason::UNKNOWN_ACCOUNT;
  }
  const FeeRates rates{codec.makerFeePpm(), codec.takerFeePpm()};
  switch (codec.termRaw()) {
    case sbe::AccountTerm::FEES:
      if (!AreValid(rates)) {
        return RejectReason::INVALID_DEFINITION;
      }
      terms_.SetFees(account, &rates);
      break;
    case sbe::AccountTerm::NO_FEES:
      terms_.SetFees(account, nullptr);
      break;
    case sbe::AccountTerm::TRADE_GROUP:
      terms_.SetTradeGroup(account, codec.tradeGroup());
      break;
    default:
      return RejectReason::INVALID_DEFINITION;
  }
  ReportTerms(account);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::ReportTerms(std::uint32_t account) {
  const AccountTerms& terms = terms_.Of(account);
  const std::uint32_t tier = terms_.TierOf(account, Today());
  const FeeRates rates = terms.has_own_fees != 0 ? terms.own
                         : tier != 0             ? terms_.Tier(tier).rates
                                                 : FeeRates{};
  events_.WriteAccountTerms(accounts_[account].id, terms, terms_.VolumeBefore(account, Today()),
                            tier, rates);
}

void MatchingEngine::Impl::ChargeAccounts(const Taker& taker, const Order& maker, Settlement& s) {
  if (taker.symbol->is_contract) {
    return;  // these have fees of their own
  }
  const SymbolRecord& record = taker.symbol->record;
  const FeeRates symbol{record.maker_fee_ppm, record.taker_fee_ppm};
  const std::int32_t maker_ppm = terms_.RatesOf(maker.account, Today(), symbol).maker_ppm;
  const std::int32_t taker_ppm = terms_.RatesOf(taker.account, Today(), symbol).taker_ppm;
  const bool taker_buys = taker.order->side == kBuy;
  s.buyer_fee = FeeOf(s.base_units, taker_buys ? taker_ppm : maker_ppm);
  s.seller_fee = FeeOf(s.proceeds, taker_buys ? maker_ppm : taker_ppm);
  if ((maker_ppm | taker_ppm) < 0 && safeguards().Has(Safeguard::kRebateCap)) {
    PayRebate(taker, maker, {maker_ppm, taker_ppm}, s);
  }

  const std::uint32_t counted = terms_.currency().asset;
  const std::int64_t amount = counted == record.quote_asset  ? s.proceeds
                              : counted == record.base_asset ? s.base_units
                                                             : 0;
  if (amount != 0 && maker.account != taker.account) {
    terms_.Count(maker.account, Today(), amount);
    terms_.Count(taker.account, Today(), amount);
  }
}

// The rebate comes out of the other side's fee, in that asset. So no price can make it worth more.
void MatchingEngine::Impl::PayRebate(const Taker& taker, const Order& maker, const FeeRates& rates,
                                     Settlement& s) {
  s.buyer_fee = std::max<std::int64_t>(0, s.buyer_fee);
  s.seller_fee = std::max<std::int64_t>(0, s.seller_fee);
  const Order& rebated = rates.maker_ppm < 0 ? maker : *taker.order;
  const std::int32_t rebate_ppm = rates.maker_ppm < 0 ? -rates.maker_ppm : -rates.taker_ppm;
  const bool buys = rebated.side == kBuy;
  const std::uint32_t asset =
      buys ? taker.symbol->record.quote_asset : taker.symbol->record.base_asset;
  s.rebate = buys ? std::min(s.seller_fee, FeeOf(s.proceeds, rebate_ppm))
                  : std::min(s.buyer_fee, FeeOf(s.base_units, rebate_ppm));
  s.rebate_side = rebated.side;
  ledger_.AddFree(rebated.account, asset, s.rebate);
  ledger_.AddFee(asset, -s.rebate);
}

void MatchingEngine::Impl::NameRebate(const Symbol& symbol, const Order& order, const Settlement& s,
                                      OrderReport& report) const {
  if (order.side == s.rebate_side) {
    report.fee = -s.rebate;
    report.fee_asset =
        assets_[order.side == kBuy ? symbol.record.quote_asset : symbol.record.base_asset].id;
  }
}

}  // namespace lockstep
