// The records of accounts, positions and contracts in perpetual futures.
//
// A position is an account's exposure in one contract on one side. A contract account is an
// account's whole state in one contract: settings, positions and the notional of open orders.
//
// Units: amounts, notionals and prices in 1e-8 of the quote asset, quantities in lots.
#pragma once

#include <array>
#include <cstdint>

#include "base/int128.h"
#include "engine/perpetual/risk/contract_spec.h"
#include "lockstep_sbe/HoldingSide.h"

namespace lockstep {

// An account has one position per contract (kBoth) in one-way mode, and two in hedge mode.
enum class PositionSide : std::uint8_t {
  kBoth = sbe::HoldingSide::BOTH,
  kLong = sbe::HoldingSide::LONG,
  kShort = sbe::HoldingSide::SHORT,
};

// The unit of liquidation: one isolated position, or all cross positions of an account.
struct MarginGroup {
  std::uint32_t account;
  std::uint32_t contract;  // 0: all cross positions
  PositionSide side;       // of the isolated position, else kBoth

  friend bool operator==(const MarginGroup&, const MarginGroup&) = default;
};

// The result of the last margin check. Snapshots store these values.
enum class MarginStatus : std::uint8_t {
  kHealthy = 0,
  kLiquidated = 1,  // the group's orders are rejected
  kCalled = 2,      // the owner has received a margin call
};

struct Position {
  Int128 funding_index;    // of the contract, when funding was last settled
  std::int64_t lots;       // below 0: short
  std::int64_t cost;       // the entry notional; below 0 for a short position
  std::int64_t isolated;   // the isolated margin; 0 for a cross position
  std::int64_t open_buys;  // notional of the open orders that may open or increase a position
  std::int64_t open_sells;
  std::int64_t realised;   // PnL since opening; kept after closing until it reopens
  std::uint64_t number;    // market-wide sequence number of the opening
  std::uint32_t previous;  // neighbours in the contract's opening order
  std::uint32_t next;
};
static_assert(sizeof(Position) == 80);

struct ContractAccount {
  std::uint32_t account;
  std::uint32_t contract;
  std::uint32_t previous;  // neighbours in the account's list
  std::uint32_t next;
  std::int32_t leverage;
  bool is_isolated;
  std::array<MarginStatus, 2> margin_statuses;  // by position, if they are isolated
  std::uint8_t reserved;
  // Since rules 9: the fees that the open lots have paid. An insurance fund may give up this much
  // to sell the lots, because a colluding buyer then still gains nothing overall. Since rules 10,
  // the fee account pays this credit to the fund in a takeover.
  std::int64_t fee_credit;
  std::array<Position, 2> positions;  // kBoth or kLong, and kShort
};
static_assert(sizeof(ContractAccount) == 192);

struct FuturesAccount {
  std::int64_t wallet;  // excluding isolated margins
  std::uint32_t first_contract_account;
  std::uint16_t contract_accounts;
  bool is_hedged;              // the position mode
  MarginStatus margin_status;  // of its cross positions
};
static_assert(sizeof(FuturesAccount) == 16);

struct FuturesContract {
  ContractSpec spec;  // has no tiers if the contract does not exist
  std::int64_t mark;
  // Since rules 8: the mark of the last second in which all takeovers and deficits were handled.
  std::int64_t settled_mark;
  std::int64_t old_debt;   // the remainder of the insurance fund's debt from before rules 8
  std::int64_t pot;        // funding that has been paid but not yet received
  std::int64_t new_fees;   // that the insurance fund has received in this entry, for the ledger
  std::int64_t net_lots;   // of all positions: always 0 between commands
  std::int64_t long_lots;  // of all long positions: the open interest
  std::uint32_t first;     // the list of positions, in opening order
  std::uint32_t last;
  std::uint32_t next_visit;  // the next position to fund or review; 0: none
  bool is_stale;             // the index is stale, so the contract is frozen at its mark
  bool is_reduce_only;
  bool is_closing;       // delisted: all positions are being closed at the mark
  bool is_reviewing;     // the spec has changed: all positions are being rechecked
  Int128 funding_index;  // grows by mark · rate with each funding

  [[nodiscard]] bool Exists() const { return spec.tier_count != 0; }
};

}  // namespace lockstep
