// Perpetual contracts in the log: their commands, and the tables in SetContract and
// ContractDefinition.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "base/limits.h"
#include "lockstep_sbe/DelistContract.h"
#include "lockstep_sbe/SetContract.h"

namespace lockstep {

// As the quantity of an order with a trigger that may only reduce a holding: all that is held then.
inline constexpr std::int64_t kWholePosition = limits::kMaxAmount;

// Decimals of money, marks and rates.
inline constexpr int kContractScale = 8;

// Since rules 8: how far from the mark a MARKET order may trade.
inline constexpr std::int64_t kMarketBoundPpm = 50'000;

// Since rules 8: the largest funding rate, in 1e-8, is 3/4 of the first tier's maintenance rate.
constexpr std::int64_t MaxFundingRateOf(std::int32_t maintenance_ppm) {
  return std::int64_t{maintenance_ppm} * 100 * 3 / 4;
}

// Clients know an order with a trigger by one number, which has the ids of contract and order and fits
// into 53 bits.
inline constexpr std::uint32_t kHighestContractId = 9'000;

// Which of an account's orders in a contract CancelAll means.
enum class OrderGroup : std::uint8_t { kAll, kInBook, kWithTrigger };

constexpr bool IsContractCommand(std::uint16_t template_id) {
  return template_id >= sbe::SetContract::sbeTemplateId() &&
         template_id <= sbe::DelistContract::sbeTemplateId();
}

// From this notional on, a holding may have at most this leverage, and needs this maintenance margin.
struct TierRow {
  std::int64_t floor;             // in the quote asset's smallest unit
  std::int32_t highest_leverage;  // 0: there is no such tier
  std::int32_t maintenance_ppm;

  friend bool operator==(const TierRow&, const TierRow&) = default;
};
static_assert(sizeof(TierRow) == 16);

// One feed of the index.
struct FeedRow {
  std::uint32_t account;  // that posts its prices; 0: there is no such feed
  std::uint16_t weight;
  std::uint16_t is_own_market;

  friend bool operator==(const FeedRow&, const FeedRow&) = default;
};
static_assert(sizeof(FeedRow) == 8);

using TierRows = std::array<TierRow, 12>;
using FeedRows = std::array<FeedRow, 9>;

// A contract's symbol has the name of its pair and this ending, because a spot market may have the same
// pair. Clients of /fapi do not see the ending.
inline constexpr std::string_view kPerpetualEnding = ".P";
constexpr bool IsContractName(std::string_view name) { return name.ends_with(kPerpetualEnding); }
constexpr std::string_view ShownName(std::string_view name) {
  return IsContractName(name) ? name.substr(0, name.size() - kPerpetualEnding.size()) : name;
}

// Copies a table out of a message.
template <class Rows>
Rows RowsFrom(const char* table) {
  Rows rows{};
  std::memcpy(rows.data(), table, sizeof(rows));
  return rows;
}

}  // namespace lockstep
