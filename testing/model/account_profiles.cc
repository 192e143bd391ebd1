// docs/reference/matching.md §17.
#include <algorithm>

#include "base/limits.h"
#include "lockstep_sbe/AccountTerm.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/SetFeeTier.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {
namespace {

constexpr int kHighestTier = 9;
constexpr std::int64_t kVolumeDays = 30;
constexpr std::int64_t kDayNs = 86'400'000'000'000;

bool IsValidFee(std::int32_t ppm) {
  return ppm >= -limits::kMaxFeePpm && ppm <= limits::kMaxFeePpm;
}

}  // namespace

void ModelEngine::SetFeeTier(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetFeeTier>(command);
  if (!assets_.contains(codec.asset())) {
    return Reject(sbe::RejectReason::UNKNOWN_ASSET);
  }
  const FeeTier tier{codec.volume(), {codec.makerFeePpm(), codec.takerFeePpm()}};
  if (codec.tier() == 0 || codec.tier() > kHighestTier || tier.volume < 0 ||
      tier.volume > limits::kMaxAmount || !IsValidFee(tier.fees.maker_ppm) ||
      !IsValidFee(tier.fees.taker_ppm)) {
    return Reject(sbe::RejectReason::INVALID_DEFINITION);
  }
  if (codec.asset() != fee_asset_) {
    fee_asset_ = codec.asset();
    fee_tiers_.clear();
    for (auto& [id, account] : accounts_) {
      account.traded.clear();
    }
  }
  fee_tiers_.erase(codec.tier());
  if (tier.volume != 0) {
    fee_tiers_[codec.tier()] = tier;
  }
  events_.FeeTierDefinition(ResponseAddress(), fee_asset_, codec.tier(), tier, false);
}

void ModelEngine::SetAccountProfile(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetAccountTerms>(command);
  const auto account = accounts_.find(codec.targetAccount());
  if (account == accounts_.end()) {
    return Reject(sbe::RejectReason::UNKNOWN_ACCOUNT);
  }
  const Fees fees{codec.makerFeePpm(), codec.takerFeePpm()};
  const bool are_valid = IsValidFee(fees.maker_ppm) && IsValidFee(fees.taker_ppm);
  if (codec.termRaw() == sbe::AccountTerm::FEES && are_valid) {
    account->second.own_fees = fees;
  } else if (codec.termRaw() == sbe::AccountTerm::NO_FEES) {
    account->second.own_fees.reset();
  } else if (codec.termRaw() == sbe::AccountTerm::TRADE_GROUP) {
    account->second.trade_group = codec.tradeGroup();
  } else if (rules_ >= 9 && codec.termRaw() == sbe::AccountTerm::FUTURES_FEES && are_valid) {
    account->second.futures_fees = fees;
  } else if (rules_ >= 9 && codec.termRaw() == sbe::AccountTerm::NO_FUTURES_FEES) {
    account->second.futures_fees.reset();
  } else {
    return Reject(sbe::RejectReason::INVALID_DEFINITION);
  }
  account->second.has_dated_terms = rules_ >= 9;
  ReportProfile(codec.targetAccount());
}

std::int64_t ModelEngine::VolumeOf(const Account& account) const {
  const std::int64_t today = now_ns_ / kDayNs;
  Wide unit = 1;
  for (int i = 0; fee_asset_ != 0 && i < assets_.at(fee_asset_).scale; ++i) {
    unit *= 10;
  }
  Wide volume = 0;
  for (const auto& [day, amount] : account.traded) {
    if (day < today && day >= today - kVolumeDays) {
      volume += std::min<Wide>(amount / unit, UINT32_MAX);
    }
  }
  return static_cast<std::int64_t>(volume);
}

int ModelEngine::TierOf(const Account& account) const {
  int qualified = 0;
  for (const auto& [number, tier] : fee_tiers_) {
    qualified = VolumeOf(account) >= tier.volume ? number : qualified;
  }
  return qualified;
}

Fees ModelEngine::FeesOf(const Account& account, const Symbol& symbol) const {
  const int tier = TierOf(account);
  const auto& custom = symbol.is_contract && rules_ >= 9 ? account.futures_fees : account.own_fees;
  if (custom) {
    return *custom;
  }
  const Fees standard{symbol.maker_fee_ppm, symbol.taker_fee_ppm};
  const Fees fees = account.own_fees.value_or(tier == 0 ? standard : fee_tiers_.at(tier).fees);
  return {std::min(symbol.maker_fee_ppm, fees.maker_ppm),
          std::min(symbol.taker_fee_ppm, fees.taker_ppm)};
}

void ModelEngine::CountVolume(const Symbol& symbol, const Order& maker, const Order& taker,
                              Wide quote, Wide base_units) {
  const Wide amount = symbol.quote_asset == fee_asset_  ? quote
                      : symbol.base_asset == fee_asset_ ? base_units
                                                        : Wide{0};
  if (amount == 0 || maker.account == taker.account) {
    return;
  }
  for (const std::uint64_t id : {maker.account, taker.account}) {
    accounts_.at(id).traded[now_ns_ / kDayNs] += amount;
    accounts_.at(id).has_volume = true;
  }
}

void ModelEngine::ReportProfile(std::uint64_t id) {
  const Account& account = accounts_.at(id);
  const int tier = TierOf(account);
  const Fees fees = account.own_fees.value_or(tier == 0 ? Fees{} : fee_tiers_.at(tier).fees);
  events_.ProfileReport(ResponseAddress(), id, account, VolumeOf(account), tier, fees);
}

}  // namespace lockstep::model
