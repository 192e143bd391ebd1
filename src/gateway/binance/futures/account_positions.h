// What the engine says of an account's perpetual contracts: its futures wallet, and each holding at the
// present mark.
//
// Units: money and prices in 1e-8 of the contracts' quote asset, quantities in lots.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "base/strong_id.h"
#include "lockstep_sbe/HoldingSide.h"

namespace lockstep {

struct AccountPosition {
  SymbolId symbol;
  sbe::HoldingSide::Value side = sbe::HoldingSide::BOTH;
  std::int64_t quantity = 0;  // below 0: short
  std::int64_t cost = 0;
  std::int64_t average_price = 0;
  std::int64_t isolated_margin = 0;
  std::int64_t mark = 0;
  std::int64_t value = 0;   // at the mark; below 0: short
  std::int64_t profit = 0;  // not realised
  std::int64_t initial_margin = 0;
  std::int64_t order_margin = 0;
  std::int64_t maintenance_margin = 0;
  std::int64_t liquidation_price = 0;  // 0: there is none
  std::int64_t open_buys = 0;
  std::int64_t open_sells = 0;
  int leverage = 0;
  bool is_isolated = false;
  int deleveraging_rank = 0;  // 0 to 4

  [[nodiscard]] bool IsUsed() const { return quantity != 0 || open_buys != 0 || open_sells != 0; }
};

struct AccountPositions {
  AssetId asset;            // of all contracts; none: there is no contract
  std::int64_t wallet = 0;  // without isolated margins
  std::int64_t available = 0;
  std::int64_t withdrawable = 0;
  bool is_hedged = false;
  std::vector<AccountPosition> rows;

  // Reads a FuturesWalletRow or a HoldingRow. False: the event is neither.
  bool Add(std::uint16_t template_id, std::span<const std::byte> event);
};

}  // namespace lockstep
