// What applies to single accounts: the fees that they pay, the volume on which these depend, and their
// trade group. §17 of docs/matching.md has the rules.
//
// Shape: one row for each account, by its slot. Memory is used for those accounts only that have terms, or
// have traded while there were tiers.
// Units: amounts in the smallest unit of the asset in which volume counts, volumes in its whole units; days
// since 1970.
// Cost: constant. An account's first trade of a day costs some 60 additions more.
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

// Accounts that have traded this much pay no more than these fees.
struct FeeTier {
  std::int64_t volume;  // 0: there is no such tier
  FeeRates rates;
};
static_assert(sizeof(FeeTier) == 16);

struct AccountTerms {
  static constexpr std::uint32_t kDays = 30;

  std::int64_t traded;   // on `day`
  std::int64_t volume;   // of the 30 days before `day`
  std::uint32_t day;     // the last one on which the account has traded
  std::uint32_t series;  // the Currency::series in which it counts; 0: the account has not traded
  std::uint32_t days[kDays];   // the volumes of those 30 days, each at its number modulo 30
  FeeRates own;                // if has_own_fees
  std::uint32_t trade_group;   // 0: none
  std::uint32_t has_own_fees;  // 0 or 1
};
static_assert(sizeof(AccountTerms) == 160);

class AccountProfileTable {
 public:
  // Tiers 1 to 9. An account that reaches none pays the symbols' fees.
  static constexpr std::uint32_t kTiers = 9;
  static constexpr std::uint32_t kSecondsPerDay = 86'400;

  // The asset in which volume counts.
  struct Currency {
    std::uint32_t asset;  // slot; 0: there has never been a tier
    std::uint32_t
        series;  // grows with each change of the asset, after which older volumes do not count
    std::int64_t unit;  // how many of the smallest units are a whole one
  };

  static std::size_t ArenaBytes(std::uint32_t accounts) {
    return Arena::BytesFor<AccountTerms>(accounts + std::size_t{1});
  }
  AccountProfileTable(Arena& arena, std::uint32_t accounts)
      : rows_(arena.ArrayInTurn<AccountTerms>(accounts + std::size_t{1})) {}
  // Forgets everything. Requires that the arena has been cleared.
  void Reset();

  // Whether fees depend on the account.
  [[nodiscard]] bool HasFees() const { return has_fees_; }
  // Whether any account is in a trade group.
  [[nodiscard]] bool HasGroups() const { return groups_ != 0; }
  [[nodiscard]] bool AreInOneGroup(std::uint32_t a, std::uint32_t b) const {
    return rows_[a].trade_group != 0 && rows_[a].trade_group == rows_[b].trade_group;
  }

  [[nodiscard]] const AccountTerms& Of(std::uint32_t account) const { return rows_[account]; }
  // Replaces the terms that are not volume.
  void SetFees(std::uint32_t account, const FeeRates* own);
  void SetTradeGroup(std::uint32_t account, std::uint32_t group);

  [[nodiscard]] const Currency& currency() const { return currency_; }
  // `tier`: 1 to kTiers.
  [[nodiscard]] const FeeTier& Tier(std::uint32_t tier) const { return tiers_[tier - 1]; }
  void SetTier(std::uint32_t tier, const FeeTier& terms);
  // Another asset than before removes all tiers.
  void SetCurrency(std::uint32_t asset, std::int64_t unit);
  void LoadCurrency(const Currency& currency);

  // Adds to what the account has traded today.
  void Count(std::uint32_t account, std::uint32_t day, std::int64_t amount);
  // What it has traded in the 30 days before `day`.
  [[nodiscard]] std::int64_t VolumeBefore(std::uint32_t account, std::uint32_t day) const;
  // 0: it reaches none.
  [[nodiscard]] std::uint32_t TierOf(std::uint32_t account, std::uint32_t day) const;
  // `symbol`: the fees of the symbol.
  [[nodiscard]] FeeRates RatesOf(std::uint32_t account, std::uint32_t day,
                                 const FeeRates& symbol) const;

  // For snapshots: whether the account's row has more than zeros. Requires that a loaded row is valid.
  [[nodiscard]] bool IsUsed(std::uint32_t account) const;
  void Load(std::uint32_t account, const AccountTerms& row);

  [[nodiscard]] std::uint64_t digest() const { return digest_; }
  [[nodiscard]] std::uint64_t FullDigest(std::uint32_t accounts) const;

 private:
  [[nodiscard]] static std::uint64_t AmountKey(std::uint32_t account);
  // Of a row without the amount of the present day, which changes with each trade.
  [[nodiscard]] std::uint64_t RestDigest(std::uint32_t account) const;
  [[nodiscard]] std::uint64_t TiersDigest() const;
  // In whole units. No day counts for more than 4,294,967,295.
  [[nodiscard]] std::uint32_t VolumeOf(std::int64_t traded) const;
  void BeginDay(std::uint32_t account, std::uint32_t day);

  AccountTerms* rows_;
  FeeTier tiers_[kTiers] = {};
  Currency currency_{};
  std::uint32_t groups_ = 0;  // how many accounts are in one
  bool has_fees_ = false;
  std::uint64_t digest_ = 0;
};

}  // namespace lockstep
