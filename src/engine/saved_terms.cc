// Fees by volume and the terms of accounts, in a snapshot.
#include <algorithm>
#include <iterator>

#include "base/power_of_ten.h"
#include "engine/engine_core.h"
#include "engine/state/snapshot_io.h"
#include "engine/snapshot/snapshot_records.h"

namespace lockstep {

std::uint32_t MatchingEngine::Impl::AccountProfileCount() const {
  std::uint32_t count = 0;
  for (std::uint32_t slot = 1; slot <= account_count_ && rules_ >= kRulesOfAccountProfiles;
       ++slot) {
    count += terms_.IsUsed(slot) ? 1U : 0U;
  }
  return count;
}

bool MatchingEngine::Impl::WriteAccountTerms(SnapshotWriter& writer) const {
  if (terms_.currency().asset != 0) {
    for (std::uint32_t tier = 1; tier <= AccountProfileTable::kTiers; ++tier) {
      const FeeTier& terms = terms_.Tier(tier);
      if (!writer.Write(
              BytesOf(SavedFeeTier{terms.volume, terms.rates.maker_ppm, terms.rates.taker_ppm}))) {
        return false;
      }
    }
  }
  for (std::uint32_t slot = 1; slot <= account_count_ && rules_ >= kRulesOfAccountProfiles;
       ++slot) {
    if (!terms_.IsUsed(slot)) {
      continue;
    }
    const AccountTerms& terms = terms_.Of(slot);
    SavedAccountProfile saved{.traded = terms.traded,
                              .account = slot,
                              .day = terms.day,
                              .series = terms.series,
                              .days = {},
                              .maker_ppm = terms.own.maker_ppm,
                              .taker_ppm = terms.own.taker_ppm,
                              .trade_group = terms.trade_group,
                              .has_own_fees = terms.has_own_fees,
                              .reserved = 0};
    std::copy(std::begin(terms.days), std::end(terms.days), saved.days);
    if (!writer.Write(BytesOf(saved))) {
      return false;
    }
  }
  return true;
}

Status MatchingEngine::Impl::LoadAccountProfiles(const SnapshotHeader& header,
                                                 SnapshotReader& reader) {
  if (header.fee_asset > asset_count_) {
    return Corrupt("volume counts in an unknown asset");
  }
  if (header.fee_asset != 0) {
    terms_.LoadCurrency({.asset = header.fee_asset,
                         .series = header.fee_series,
                         .unit = PowerOfTen(assets_[header.fee_asset].scale)});
  }
  for (std::uint32_t tier = 1; tier <= AccountProfileTable::kTiers && header.fee_asset != 0;
       ++tier) {
    SavedFeeTier saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    const FeeTier terms{.volume = saved.volume, .rates = {saved.maker_ppm, saved.taker_ppm}};
    if (terms.volume < 0 || !AreValid(terms.rates)) {
      return Corrupt("invalid fees");
    }
    terms_.SetTier(tier, terms);
  }
  for (std::uint32_t i = 0; i < header.account_terms; ++i) {
    SavedAccountProfile saved{};
    if (Status status = ReadRecord(reader, saved); !status.ok()) {
      return status;
    }
    AccountTerms terms{.traded = saved.traded,
                       .volume = 0,
                       .day = saved.day,
                       .series = saved.series,
                       .days = {},
                       .own = {saved.maker_ppm, saved.taker_ppm},
                       .trade_group = saved.trade_group,
                       .has_own_fees = saved.has_own_fees};
    std::copy(std::begin(saved.days), std::end(saved.days), terms.days);
    if (saved.account == 0 || saved.account > account_count_ || terms_.IsUsed(saved.account) ||
        saved.traded < 0 || saved.series > header.fee_series || saved.has_own_fees > 1 ||
        !AreValid(terms.own)) {
      return Corrupt("invalid terms of an account");
    }
    terms_.Load(saved.account, terms);
  }
  return Status::Ok();
}

}  // namespace lockstep
