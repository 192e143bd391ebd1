#include "engine/state/account_profiles.h"

#include <algorithm>
#include <cstring>
#include <numeric>

#include "engine/memory/hash.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kKind = 8;  // distinguishes this table's terms in the digest

std::uint64_t Pack(const FeeRates& rates) {
  return std::uint64_t{static_cast<std::uint32_t>(rates.maker_ppm)} << 32 |
         static_cast<std::uint32_t>(rates.taker_ppm);
}

FeeRates LowerRates(const FeeRates& a, const FeeRates& b) {
  return {.maker_ppm = std::min(a.maker_ppm, b.maker_ppm),
          .taker_ppm = std::min(a.taker_ppm, b.taker_ppm)};
}

std::int64_t Sum(const AccountProfile& row) {
  return std::accumulate(row.days, row.days + AccountProfile::kDays, std::int64_t{0});
}

}  // namespace

void AccountProfileTable::Reset() {
  std::fill_n(tiers_, kTiers, FeeTier{});
  std::fill_n(tiers_changed_ns_, kTiers, 0);
  currency_ = {};
  groups_ = 0;
  has_fees_ = false;
  digest_ = 0;
  links_digest_ = 0;
}

void AccountProfileTable::SetFees(std::uint32_t account, const FeeRates* own) {
  AccountProfile& row = rows_[account];
  digest_ -= RestDigest(account);
  row.has_own_fees = own != nullptr ? 1 : 0;
  row.own = own != nullptr ? *own : FeeRates{};
  has_fees_ = has_fees_ || own != nullptr;
  digest_ += RestDigest(account);
}

void AccountProfileTable::SetFuturesFees(std::uint32_t account, const FeeRates* futures) {
  AccountProfile& row = rows_[account];
  digest_ -= RestDigest(account);
  row.has_futures_fees = futures != nullptr ? 1 : 0;
  row.futures = futures != nullptr ? *futures : FeeRates{};
  has_fees_ = has_fees_ || futures != nullptr;
  digest_ += RestDigest(account);
}

void AccountProfileTable::SetTradeGroup(std::uint32_t account, std::uint32_t group) {
  AccountProfile& row = rows_[account];
  digest_ -= RestDigest(account);
  groups_ += (group != 0 ? 1U : 0U) - (row.trade_group != 0 ? 1U : 0U);
  row.trade_group = group;
  digest_ += RestDigest(account);
}

void AccountProfileTable::SetLink(std::uint32_t account, const ProfileLink& link) {
  links_digest_ -= LinkDigest(account);
  rows_[account].link = link;
  links_digest_ += LinkDigest(account);
}

void AccountProfileTable::SetCurrency(std::uint32_t asset, std::int64_t unit) {
  if (asset != currency_.asset) {
    digest_ -= TiersDigest();
    std::fill_n(tiers_, kTiers, FeeTier{});
    std::fill_n(tiers_changed_ns_, kTiers, 0);
    currency_ = {.asset = asset, .series = currency_.series + 1, .unit = unit};
    digest_ += TiersDigest();
  }
}

void AccountProfileTable::LoadCurrency(const Currency& currency) {
  digest_ -= TiersDigest();
  currency_ = currency;
  has_fees_ = has_fees_ || currency.asset != 0;
  digest_ += TiersDigest();
}

void AccountProfileTable::SetTier(std::uint32_t tier, const FeeTier& fees) {
  digest_ -= TiersDigest();
  tiers_[tier - 1] = fees.volume == 0 ? FeeTier{} : fees;
  has_fees_ = true;
  digest_ += TiersDigest();
}

void AccountProfileTable::SetTierChangedNs(std::uint32_t tier, std::int64_t changed_ns) {
  digest_ -= TiersDigest();
  tiers_changed_ns_[tier - 1] = changed_ns;
  digest_ += TiersDigest();
}

std::uint32_t AccountProfileTable::VolumeOf(std::int64_t traded) const {
  return static_cast<std::uint32_t>(std::min<std::int64_t>(traded / currency_.unit, UINT32_MAX));
}

void AccountProfileTable::BeginDay(std::uint32_t account, std::uint32_t day) {
  AccountProfile& row = rows_[account];
  digest_ -= RestDigest(account) + static_cast<std::uint64_t>(row.traded) * AmountKey(account);
  if (row.series != currency_.series) {
    std::fill_n(row.days, AccountProfile::kDays, 0U);
  } else {
    row.days[row.day % AccountProfile::kDays] = VolumeOf(row.traded);
    // Clear the days without trades; at most 30 matter.
    const std::uint32_t end = std::min(day, row.day + AccountProfile::kDays + 1);
    for (std::uint32_t idle_day = row.day + 1; idle_day < end; ++idle_day) {
      row.days[idle_day % AccountProfile::kDays] = 0;
    }
  }
  row.series = currency_.series;
  row.day = day;
  row.traded = 0;
  row.volume = Sum(row);
  digest_ += RestDigest(account);
}

void AccountProfileTable::AddVolume(std::uint32_t account, std::uint32_t day, std::int64_t amount) {
  AccountProfile& row = rows_[account];
  if (row.day != day || row.series != currency_.series) {
    BeginDay(account, day);
  }
  const std::int64_t counted = std::min(amount, INT64_MAX - row.traded);
  row.traded += counted;
  digest_ += static_cast<std::uint64_t>(counted) * AmountKey(account);
}

std::int64_t AccountProfileTable::OwnVolumeBefore(std::uint32_t account, std::uint32_t day) const {
  const AccountProfile& row = rows_[account];
  if (row.series != currency_.series || row.series == 0 || day > row.day + AccountProfile::kDays) {
    return 0;
  }
  if (day == row.day) {
    return row.volume;
  }
  std::int64_t volume = VolumeOf(row.traded);
  for (std::uint32_t back = AccountProfile::kDays - (day - row.day); back > 0; --back) {
    volume += row.days[(row.day + AccountProfile::kDays - back) % AccountProfile::kDays];
  }
  return volume;
}

std::int64_t AccountProfileTable::OtherVolume(std::uint32_t account) const {
  const ProfileLink& link = rows_[account].link;
  return link.other_series == currency_.series ? link.other_volume : 0;
}

std::int64_t AccountProfileTable::VolumeBefore(std::uint32_t account, std::uint32_t day) const {
  return OwnVolumeBefore(account, day) + OtherVolume(account);
}

std::uint32_t AccountProfileTable::TierOf(std::uint32_t account, std::uint32_t day) const {
  const std::int64_t volume = VolumeBefore(account, day);
  std::uint32_t tier = volume == 0 ? 0 : kTiers;
  while (tier != 0 && (tiers_[tier - 1].volume == 0 || tiers_[tier - 1].volume > volume)) {
    --tier;
  }
  return tier;
}

FeeRates AccountProfileTable::RatesOf(std::uint32_t account, std::uint32_t day,
                                      const FeeRates& symbol) const {
  if (rows_[account].has_own_fees != 0) {
    return rows_[account].own;
  }
  const std::uint32_t tier = TierOf(account, day);
  return tier == 0 ? symbol : LowerRates(symbol, tiers_[tier - 1].rates);
}

FeeRates AccountProfileTable::FuturesRatesOf(std::uint32_t account, std::uint32_t day,
                                             const FeeRates& contract) const {
  const AccountProfile& row = rows_[account];
  return row.has_futures_fees != 0 ? row.futures
                                   : LowerRates(contract, RatesOf(account, day, contract));
}

bool AccountProfileTable::IsUsed(std::uint32_t account) const {
  constexpr AccountProfile kUnused{};
  return std::memcmp(&rows_[account], &kUnused, sizeof(kUnused)) != 0;
}

void AccountProfileTable::Load(std::uint32_t account, const AccountProfile& row) {
  rows_[account] = row;
  rows_[account].volume = Sum(row);
  links_digest_ += LinkDigest(account);
  groups_ += row.trade_group != 0 ? 1U : 0U;
  has_fees_ = has_fees_ || row.has_own_fees != 0 || row.has_futures_fees != 0;
  digest_ += RestDigest(account) + static_cast<std::uint64_t>(row.traded) * AmountKey(account);
}

std::uint64_t AccountProfileTable::AmountKey(std::uint32_t account) {
  return Mix(account, kKind) | 1;
}

std::uint64_t AccountProfileTable::RestDigest(std::uint32_t account) const {
  const AccountProfile& row = rows_[account];
  std::uint64_t digest = 0;
  if (row.series != 0) {
    digest = Mix(account, std::uint64_t{row.day} << 32 | row.series, kKind);
    for (const std::uint32_t volume : row.days) {
      digest = Mix(digest, volume);
    }
  }
  if (row.has_own_fees != 0) {
    digest += Mix(account, Pack(row.own), kKind + 1);
  }
  if (row.trade_group != 0) {
    digest += Mix(account, row.trade_group, kKind + 2);
  }
  if (row.has_futures_fees != 0) {
    digest += Mix(account, Pack(row.futures), kKind + 3);
  }
  return digest;
}

std::uint64_t AccountProfileTable::LinkDigest(std::uint32_t account) const {
  const ProfileLink& link = rows_[account].link;
  if (link == ProfileLink{}) {
    return 0;
  }
  std::uint64_t digest = Mix(account,
                             std::uint64_t{link.other_series} << 32 |
                                 std::uint64_t{link.status} << 16 | link.is_placeholder,
                             kKind + 4);
  for (const std::int64_t changed_ns : link.changed_ns) {
    digest = Mix(digest, static_cast<std::uint64_t>(changed_ns));
  }
  return Mix(digest, static_cast<std::uint64_t>(link.other_volume));
}

std::uint64_t AccountProfileTable::TiersDigest() const {
  std::uint64_t digest = currency_.asset == 0 ? 0 : Mix(currency_.asset, currency_.series, kKind);
  for (std::uint32_t i = 0; i < kTiers; ++i) {
    if (tiers_changed_ns_[i] != 0) {
      digest += Mix(i, static_cast<std::uint64_t>(tiers_changed_ns_[i]), kKind + 5);
    }
    if (tiers_[i].volume != 0) {
      digest +=
          Mix(Mix(i, kKind), static_cast<std::uint64_t>(tiers_[i].volume), Pack(tiers_[i].rates));
    }
  }
  return digest;
}

std::uint64_t AccountProfileTable::FullDigest(std::uint32_t accounts) const {
  std::uint64_t digest = TiersDigest();
  for (std::uint32_t account = 1; account <= accounts; ++account) {
    digest += RestDigest(account) + LinkDigest(account) +
              static_cast<std::uint64_t>(rows_[account].traded) * AmountKey(account);
  }
  return digest;
}

}  // namespace lockstep
