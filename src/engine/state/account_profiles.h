// The account profiles: each account's fee rates, the trading volume that decides its fee tier, and
// its trade group. §17 of docs/reference/matching.md has the rules.
//
// Shape: one row per account slot. A row takes memory only once the account has a profile, or has
// traded while fee tiers existed.
// Units: amounts are in the smallest unit of the volume asset, and volumes in its whole units. Days
// count from 1970.
// Cost: O(1). An account's first trade of a day costs about 60 extra additions.
#pragma once

#include <cstddef>
#include <cstdint>

#include "base/limits.h"
#include "engine/memory/arena.h"

namespace lockstep {

struct FeeRates {
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
};

constexpr bool AreValid(const FeeRates& rates) {
  return rates.maker_ppm >= -limits::kMaxFeePpm && rates.maker_ppm <= limits::kMaxFeePpm &&
         rates.taker_ppm >= -limits::kMaxFeePpm && rates.taker_ppm <= limits::kMaxFeePpm;
}

// Accounts with at least this volume pay at most these rates.
struct FeeTier {
  std::int64_t volume;  // 0: there is no such tier
  FeeRates rates;
};
static_assert(sizeof(FeeTier) == 16);

// The data that keeps an account's profile equal on all clusters. Zero before rules 9.
struct ProfileLink {
  enum Part : std::uint8_t { kFees, kFuturesFees, kTradeGroup, kStatus, kParts };

  std::int64_t changed_ns[kParts];
  std::int64_t other_volume;     // on all other clusters
  std::uint32_t other_series;    // the Currency::series of other_volume
  std::uint16_t is_placeholder;  // 1: a copy has added the account, and no CreateAccount yet
  std::uint16_t status;          // the AccountStatus that an operator set last

  friend bool operator==(const ProfileLink&, const ProfileLink&) = default;
};
static_assert(sizeof(ProfileLink) == 48);

struct AccountProfile {
  static constexpr std::uint32_t kDays = 30;

  std::int64_t traded;             // on `day`
  std::int64_t volume;             // of the 30 days before `day`
  std::uint32_t day;               // the day of the account's last trade
  std::uint32_t series;            // the Currency::series of these volumes; 0: no trades yet
  std::uint32_t days[kDays];       // the volumes of those 30 days, indexed by day modulo 30
  FeeRates own;                    // if has_own_fees
  FeeRates futures;                // if has_futures_fees
  std::uint32_t trade_group;       // 0: none
  std::uint16_t has_own_fees;      // 0 or 1
  std::uint16_t has_futures_fees;  // 0 or 1
  ProfileLink link;
};
static_assert(sizeof(AccountProfile) == 216);

class AccountProfileTable {
 public:
  // Tiers 1 to 9. An account that reaches none pays the symbols' fees.
  static constexpr std::uint32_t kTiers = 9;
  static constexpr std::uint32_t kSecondsPerDay = 86'400;

  // The asset in which volume is measured.
  struct Currency {
    std::uint32_t asset;   // slot; 0: there has never been a tier
    std::uint32_t series;  // grows when the asset changes, which voids older volumes
    std::int64_t unit;     // smallest units per whole unit
  };

  static std::size_t ArenaBytes(std::uint32_t accounts) {
    return Arena::BytesFor<AccountProfile>(accounts + std::size_t{1});
  }
  AccountProfileTable(Arena& arena, std::uint32_t accounts)
      : rows_(arena.ArrayInTurn<AccountProfile>(accounts + std::size_t{1})) {}
  // Empties the table. Requires that the arena has been cleared.
  void Reset();

  // Whether fees depend on the account.
  [[nodiscard]] bool HasFees() const { return has_fees_; }
  // Whether any account is in a trade group.
  [[nodiscard]] bool HasGroups() const { return groups_ != 0; }
  [[nodiscard]] bool AreInOneGroup(std::uint32_t a, std::uint32_t b) const {
    return rows_[a].trade_group != 0 && rows_[a].trade_group == rows_[b].trade_group;
  }

  [[nodiscard]] const AccountProfile& Of(std::uint32_t account) const { return rows_[account]; }
  // Sets the account's own fee rates; null removes them.
  void SetFees(std::uint32_t account, const FeeRates* own);
  void SetFuturesFees(std::uint32_t account, const FeeRates* futures);
  void SetTradeGroup(std::uint32_t account, std::uint32_t group);
  void SetLink(std::uint32_t account, const ProfileLink& link);

  [[nodiscard]] const Currency& currency() const { return currency_; }
  // `tier`: 1 to kTiers.
  [[nodiscard]] const FeeTier& Tier(std::uint32_t tier) const { return tiers_[tier - 1]; }
  void SetTier(std::uint32_t tier, const FeeTier& fees);
  [[nodiscard]] std::int64_t TierChangedNs(std::uint32_t tier) const {
    return tiers_changed_ns_[tier - 1];
  }
  void SetTierChangedNs(std::uint32_t tier, std::int64_t changed_ns);
  // Changing the asset removes all tiers, and their times.
  void SetCurrency(std::uint32_t asset, std::int64_t unit);
  void LoadCurrency(const Currency& currency);

  // Adds a trade's amount to the account's volume on `day`.
  void AddVolume(std::uint32_t account, std::uint32_t day, std::int64_t amount);
  // The account's volume in the 30 days before `day`: on this cluster, on the others, and on all.
  [[nodiscard]] std::int64_t OwnVolumeBefore(std::uint32_t account, std::uint32_t day) const;
  [[nodiscard]] std::int64_t OtherVolume(std::uint32_t account) const;
  [[nodiscard]] std::int64_t VolumeBefore(std::uint32_t account, std::uint32_t day) const;
  // Returns 0 if the account qualifies for no tier.
  [[nodiscard]] std::uint32_t TierOf(std::uint32_t account, std::uint32_t day) const;
  // The rates that the account pays on a symbol whose standard rates are `symbol`.
  [[nodiscard]] FeeRates RatesOf(std::uint32_t account, std::uint32_t day,
                                 const FeeRates& symbol) const;
  // The rates on a contract, since rules 9: the account's futures rates, or else the lower of the
  // contract's rates and RatesOf.
  [[nodiscard]] FeeRates FuturesRatesOf(std::uint32_t account, std::uint32_t day,
                                        const FeeRates& contract) const;

  // For snapshots. IsUsed tells whether the row is non-zero; Load requires a valid row.
  [[nodiscard]] bool IsUsed(std::uint32_t account) const;
  void Load(std::uint32_t account, const AccountProfile& row);

  // Changes with every tier and every ProfileLink, but not with trades.
  [[nodiscard]] std::uint64_t Revision() const { return links_digest_ + TiersDigest(); }
  [[nodiscard]] std::uint64_t digest() const { return digest_ + links_digest_; }
  [[nodiscard]] std::uint64_t FullDigest(std::uint32_t accounts) const;

 private:
  [[nodiscard]] static std::uint64_t AmountKey(std::uint32_t account);
  // The digest of a row, except for the current day's amount, which changes with each trade.
  [[nodiscard]] std::uint64_t RestDigest(std::uint32_t account) const;
  [[nodiscard]] std::uint64_t LinkDigest(std::uint32_t account) const;
  [[nodiscard]] std::uint64_t TiersDigest() const;
  // Converts to whole units. A day's volume is capped at 4,294,967,295.
  [[nodiscard]] std::uint32_t VolumeOf(std::int64_t traded) const;
  void BeginDay(std::uint32_t account, std::uint32_t day);

  AccountProfile* rows_;
  FeeTier tiers_[kTiers] = {};
  std::int64_t tiers_changed_ns_[kTiers] = {};
  Currency currency_{};
  std::uint32_t groups_ = 0;  // how many accounts are in a trade group
  bool has_fees_ = false;
  std::uint64_t digest_ = 0;
  std::uint64_t links_digest_ = 0;
};

}  // namespace lockstep
