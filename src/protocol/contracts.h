// Perpetual contracts in the log: their commands, and the tables in SetContract and
// ContractDefinition.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "base/limits.h"
#include "lockstep_sbe/SetContract.h"

namespace lockstep {

// Order quantity that makes a reduce-only conditional order close the whole position when it
// triggers.
inline constexpr std::int64_t kWholePosition = limits::kMaxAmount;

// Decimal places of margin amounts, mark prices and rates.
inline constexpr int kContractScale = 8;

// Since rules 8: how far from the mark price a MARKET order may trade.
inline constexpr std::int64_t kMarketBoundPpm = 50'000;

// Since rules 8: the funding rate cap, in 1e-8, is 3/4 of the first tier's maintenance margin rate.
constexpr std::int64_t MaxFundingRateOf(std::int32_t maintenance_ppm) {
  return std::int64_t{maintenance_ppm} * 100 * 3 / 4;
}

// Clients identify a conditional order by one number that combines the contract id and the order
// id, and must fit in 53 bits.
inline constexpr std::uint32_t kMaxContractId = 9'000;

// Selects which of an account's orders in a contract CancelAll cancels.
enum class OrderGroup : std::uint8_t { kAll, kInBook, kWithTrigger };

// A margin tier: the max leverage and maintenance margin rate for a position notional of at least
// `floor`.
struct TierRow {
  std::int64_t floor;         // in the quote asset's smallest unit
  std::int32_t max_leverage;  // 0: unused row
  std::int32_t maintenance_ppm;

  friend bool operator==(const TierRow&, const TierRow&) = default;
};
static_assert(sizeof(TierRow) == 16);

// One price feed of the index.
struct FeedRow {
  std::uint32_t account;  // the account that posts the prices; 0: unused row
  std::uint16_t weight;
  std::uint16_t is_own_market;

  friend bool operator==(const FeedRow&, const FeedRow&) = default;
};
static_assert(sizeof(FeedRow) == 8);

using TierRows = std::array<TierRow, 12>;
using FeedRows = std::array<FeedRow, 9>;

// A contract's symbol is the name of its pair plus this suffix, because a spot market may trade the
// same pair. Clients of /fapi do not see the suffix.
inline constexpr std::string_view kPerpetualSuffix = ".P";
constexpr bool IsContractName(std::string_view name) { return name.ends_with(kPerpetualSuffix); }
constexpr std::string_view DisplayName(std::string_view name) {
  return IsContractName(name) ? name.substr(0, name.size() - kPerpetualSuffix.size()) : name;
}

template <class Rows>
Rows RowsFrom(const char* table) {
  Rows rows{};
  std::memcpy(rows.data(), table, sizeof(rows));
  return rows;
}

// An account's futures fee rates, which follow the AccountTerms block as a TrailingRecord.
struct FuturesFees {
  std::int64_t maker_ppm = 0;
  std::int64_t taker_ppm = 0;
  std::int64_t is_set = 0;  // 0 or 1
};

// Appends the rates to an otherwise complete AccountTerms.
template <class Codec>
void PutFuturesFees(Codec& terms, std::int32_t maker_ppm, std::int32_t taker_ppm) {
  const FuturesFees fees{.maker_ppm = maker_ppm, .taker_ppm = taker_ppm, .is_set = 1};
  terms.putFuturesFees(reinterpret_cast<const char*>(&fees), sizeof(fees));
}

}  // namespace lockstep
