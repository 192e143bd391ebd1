// What an account has in perpetual contracts, and what belongs to a contract.
//
// Words: a holding is what an account holds of a contract on one side. A stake is everything that an
// account has in one contract: its settings, its holdings, and the notional of its open orders.
//
// Units: money, notional and prices in 1e-8 of the quote asset, quantities in lots.
#pragma once

#include <array>
#include <cstdint>

#include "base/int128.h"
#include "engine/perpetual/risk/contract_spec.h"

namespace lockstep {

// In one-way mode, an account has one holding of a contract (kBoth); in hedge mode it may have a
// long one and a short one.
enum class HoldingSide : std::uint8_t { kBoth = 0, kLong = 1, kShort = 2 };

// What is liquidated together: one isolated holding, or all cross holdings of an account.
struct MarginGroup {
  std::uint32_t account;
  std::uint32_t contract;  // 0: all cross holdings
  HoldingSide side;        // of the isolated holding, else kBoth

  friend bool operator==(const MarginGroup&, const MarginGroup&) = default;
};

// What the last look has found. Snapshots contain these numbers.
enum class MarginStatus : std::uint8_t {
  kHealthy = 0,
  kLiquidated = 1,  // its orders are refused
  kCalled = 2,      // its owner has had a margin call
};

struct Position {
  Int128 funding_index;    // of the contract, when funding was last settled
  std::int64_t lots;       // below 0: short
  std::int64_t cost;       // what the lots were bought for, or sold for (below 0)
  std::int64_t isolated;   // the margin that only this holding uses; 0 if it is cross
  std::int64_t open_buys;  // notional of the open orders that may open or increase a holding
  std::int64_t open_sells;
  std::int64_t realised;   // profits since its opening; without lots: until its last closing
  std::uint64_t number;    // of its opening, for the whole market; grows
  std::uint32_t previous;  // neighbours in the order of opening (holdings of the contract)
  std::uint32_t next;
};
static_assert(sizeof(Position) == 80);

struct ContractAccount {
  std::uint32_t account;
  std::uint32_t contract;
  std::uint32_t previous;  // neighbours in the list of the account's stakes
  std::uint32_t next;
  std::int32_t leverage;
  bool is_isolated;
  std::array<MarginStatus, 2> standings;  // by holding, if they are isolated
  std::uint8_t reserved;
  std::uint64_t reserved2;
  std::array<Position, 2> positions;  // kBoth or kLong, and kShort
};
static_assert(sizeof(ContractAccount) == 192);

struct FuturesAccount {
  std::int64_t wallet;  // without the isolated margins
  std::uint32_t first_contract_account;
  std::uint16_t contract_accounts;
  bool is_hedged;              // the position mode
  MarginStatus margin_status;  // of its cross holdings
};
static_assert(sizeof(FuturesAccount) == 16);

struct FuturesContract {
  ContractSpec terms;  // no tiers: there is no such contract
  std::int64_t mark;
  // Since rules 8: the mark of the last second whose takeovers and deficits were all dealt with.
  std::int64_t settled_mark;
  std::int64_t old_debt;   // what is left of the debt that the fund had when rules 8 began
  std::int64_t pot;        // funding that some have paid and others have not received yet
  std::int64_t net_lots;   // of all holdings: always 0 between commands
  std::int64_t long_lots;  // of all long holdings: the open interest
  std::uint32_t first;     // holdings in the order of opening
  std::uint32_t last;
  std::uint32_t next_visit;  // the next holding that funding or a review visits; 0: none
  bool is_stale;             // the index is: the contract is frozen at its mark
  bool is_only_reducing;
  bool is_closing;       // delisted: all holdings are being closed at the mark
  bool is_reviewing;     // the terms have changed: all holdings are being looked at again
  Int128 funding_index;  // grows by mark · rate with each funding

  [[nodiscard]] bool Exists() const { return terms.tier_count != 0; }
};

}  // namespace lockstep
