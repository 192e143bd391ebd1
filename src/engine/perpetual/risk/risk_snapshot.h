// Saves the state of perpetual futures to a snapshot, and restores it. The restored state behaves
// exactly like the saved one: risk thresholds and the margin check queue are saved too.
//
// The records come in this order. Each sequence ends with a record whose first field is kSavedEnd.
//
//   SavedFutures         once, with no end record. Since version 3, SavedSolvency follows
//   SavedContract        by number. Since version 3, each is followed by its SavedSettlement
//   SavedFuturesAccount  accounts with a balance, a contract account or a setting, by number; then
//                        the insurance funds. Each is followed by its SavedContractAccounts,
//                        oldest first. Since version 4, each of those by its fee credit, an int64
//   SavedPosition        for each SavedContract, its positions in opening order. Since version 2,
//                        each is followed by its SavedTotals
//   SavedMarginCheck     the queued margin groups, in the order of MarginGroupQueue::kLists
//   SavedUnsettledTrade  since version 5: the rows of UnsettledTrades, in their order
//
// The records are the file format, so they never change: a new field needs a new version. The slots
// of contract accounts are not saved.
// Shape: little-endian, without padding between fields; reserved fields are 0.
#pragma once

#include <array>
#include <cstdint>

#include "base/state_machine.h"
#include "base/status.h"
#include "engine/perpetual/risk/margin_group_queue.h"
#include "engine/perpetual/risk/risk_state.h"

namespace lockstep {

inline constexpr std::uint32_t kFuturesVersion = 1;
inline constexpr std::uint32_t kFuturesVersionWithTotals = 2;  // FuturesState::counts_realised
inline constexpr std::uint32_t kFuturesVersionWithSafeguards = 3;
inline constexpr std::uint32_t kFuturesVersionWithFeeCredit = 4;
inline constexpr std::uint32_t kFuturesVersionWithGains = 5;
inline constexpr std::uint32_t kSavedEnd = UINT32_MAX;

// A 128-bit number, the lower half first.
using SavedWide = std::array<std::uint64_t, 2>;

struct SavedFutures {
  std::uint32_t version;
  std::uint32_t next_threshold_contract;
  std::uint64_t opened;
  SavedWide fees;
  SavedWide paid_in;
};
static_assert(sizeof(SavedFutures) == 48);

struct SavedSolvency {
  std::uint64_t is_settled;
  SavedWide fee_floor;
};

struct SavedSettlement {
  std::int64_t settled_mark;
  std::int64_t old_debt;
};

struct SavedTier {
  std::int64_t floor;
  std::int32_t max_leverage;
  std::int32_t rate_ppm;
};

struct SavedContract {
  std::uint32_t contract;
  std::int32_t price_scale;
  std::int32_t quantity_scale;
  std::int32_t maker_ppm;
  std::int32_t taker_ppm;
  std::int32_t liquidation_ppm;
  std::uint32_t tier_count;
  std::uint8_t is_stale;
  std::uint8_t is_reduce_only;
  std::uint8_t is_closing;
  std::uint8_t is_reviewing;
  std::int64_t min_notional;
  std::array<SavedTier, 16> tiers;
  std::int64_t mark;
  std::int64_t pot;
  SavedWide funding_index;
};
static_assert(sizeof(SavedContract) == 328);

struct SavedFuturesAccount {
  std::uint32_t account;
  std::uint16_t contract_accounts;
  std::uint8_t is_hedged;
  MarginStatus margin_status;
  std::int64_t wallet;
};
static_assert(sizeof(SavedFuturesAccount) == 16);

struct SavedContractAccount {
  std::uint32_t contract;
  std::int32_t leverage;
  std::uint8_t is_isolated;
  std::array<MarginStatus, 2> margin_statuses;
  std::array<std::uint8_t, 5> reserved;
  std::array<std::int64_t, 2> open_buys;  // of the first and of the short position
  std::array<std::int64_t, 2> open_sells;
  std::array<std::int64_t, 2> lows;   // risk thresholds; 0: none
  std::array<std::int64_t, 2> highs;  // INT64_MAX: none
};
static_assert(sizeof(SavedContractAccount) == 80);

struct SavedPosition {
  std::uint32_t account;
  std::uint16_t is_short;       // the short position in hedge mode
  std::uint16_t is_next_visit;  // of funding or a review
  std::int64_t lots;
  std::int64_t cost;
  std::int64_t isolated;
  std::uint64_t number;
  SavedWide funding_index;
};
static_assert(sizeof(SavedPosition) == 56);

struct SavedTotals {
  std::int64_t realised;
};

struct SavedMarginCheck {
  std::uint32_t account;
  std::uint32_t contract;  // 0: the cross positions
  std::uint8_t is_short;
  MarginGroupQueue::List list;
  std::array<std::uint8_t, 6> reserved;
};
static_assert(sizeof(SavedMarginCheck) == 16);

struct SavedUnsettledTrade {
  std::uint32_t account;
  std::uint32_t contract;
  std::int64_t gain;
  std::int64_t carried;
  std::int64_t early;
  std::uint8_t settlements;
  std::uint8_t is_short;
  std::uint8_t is_isolated;
  std::array<std::uint8_t, 5> reserved;
};
static_assert(sizeof(SavedUnsettledTrade) == 40);

// Returns false if the writer failed. Allocates nothing.
[[nodiscard]] bool WriteFutures(const FuturesState& state, SnapshotWriter& writer);

// Requires an empty state. Returns kCorruption if a record is invalid or exceeds this state's
// sizes; the state is then undefined.
[[nodiscard]] Status ReadFutures(FuturesState& state, SnapshotReader& reader);

}  // namespace lockstep
