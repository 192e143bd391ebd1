// The safeguards of rules 8 to 10, which docs/internals/solvency.md explains under the same names.
// They ensure that nobody withdraws funds that were never deposited, at no cost to honest traders.
//
// A log has all safeguards of its rules. The code tests each one by name, so that the adversary in
// testing/solvency can disable a single safeguard and show that it is needed.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string_view>

#include "protocol/rules.h"

namespace lockstep {

enum class Safeguard : std::uint8_t {
  kIndexMark,
  kTwoFeeds,
  kHealthy,
  kIsolation,
  kDryRun,
  kReduceSum,
  kMarketBound,
  kEarlyTakeover,
  kFundingCap,
  kSettledShares,
  kFundLimit,
  kFundFunding,
  kAdlPrice,
  kAdlOrder,
  kAdlSecondPass,
  kDeficitsFirst,
  kHaltFreezes,
  kLiveLiquidation,
  kFrozenMargin,
  kFreePlace,
  kOrderAllowance,
  kRebateCap,
  kOwnFees,
  kNumbers,
  // Since rules 9.
  kBookFirst,
  kFeeCredit,
  kAdlScore,
  kFrozenClosing,
  kSureClosing,
  // Since rules 10.
  kHeldGains,
  kAdlGains,
  kHaircuts,
  kEarlyTrades,
  kOneMove,
  kPaidCredit,
};

// Indexed by Safeguard.
inline constexpr auto kSafeguardNames = std::to_array<std::string_view>(
    {"index_mark",      "two_feeds",    "healthy",          "isolation",     "dry_run",
     "reduce_sum",      "market_bound", "early_takeover",   "funding_cap",   "settled_shares",
     "fund_limit",      "fund_funding", "adl_price",        "adl_order",     "adl_second_pass",
     "deficits_first",  "halt_freezes", "live_liquidation", "frozen_margin", "free_place",
     "order_allowance", "rebate_cap",   "own_fees",         "numbers",       "book_first",
     "fee_credit",      "adl_score",    "frozen_closing",   "sure_closing",  "held_gains",
     "adl_gains",       "haircuts",     "early_trades",     "one_move",      "paid_credit"});
static_assert(kSafeguardNames.size() == static_cast<std::size_t>(Safeguard::kPaidCredit) + 1);

// A set of safeguards; empty by default.
class Safeguards {
 public:
  constexpr Safeguards() = default;
  constexpr explicit Safeguards(Safeguard one) : bits_(BitOf(one)) {}

  static constexpr Safeguards OfRules(std::uint32_t rules) {
    Safeguards all;
    all.bits_ = rules >= kRulesOfHeldGains     ? (std::uint64_t{1} << kSafeguardNames.size()) - 1
                : rules >= kRulesOfFairFutures ? BitOf(Safeguard::kHeldGains) - 1
                : rules >= kRulesOfSolvency    ? BitOf(Safeguard::kBookFirst) - 1
                                               : 0;
    return all;
  }

  [[nodiscard]] constexpr Safeguards Without(Safeguards others) const {
    Safeguards rest;
    rest.bits_ = bits_ & ~others.bits_;
    return rest;
  }
  [[nodiscard]] constexpr bool Has(Safeguard one) const { return (bits_ & BitOf(one)) != 0; }
  [[nodiscard]] constexpr bool HasAny() const { return bits_ != 0; }
  // Whether the engine must know what each trade has gained against the settled mark.
  [[nodiscard]] constexpr bool TracksGains() const { return bits_ >= BitOf(Safeguard::kHeldGains); }

 private:
  static constexpr std::uint64_t BitOf(Safeguard one) {
    return std::uint64_t{1} << static_cast<unsigned>(one);
  }

  std::uint64_t bits_ = 0;
};

}  // namespace lockstep
