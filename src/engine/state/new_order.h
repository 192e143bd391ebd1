// A new order before its checks.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/book/records.h"
#include "engine/perpetual/risk/risk_records.h"

namespace lockstep {

// A new order as NewOrder, CancelReplace or PlaceOrderList requests it. The enums are not yet checked: they may
// have any value.
struct OrderRequest {
  std::int64_t price_ticks;
  std::int64_t quantity_lots;
  std::int64_t quote_quantity;
  std::uint8_t side;
  std::uint8_t type;
  std::uint8_t time_in_force;
  std::uint8_t self_trade_prevention;
  std::string_view client_id;
  std::int64_t stop_ticks = 0;
  std::uint32_t trailing_delta = 0;
  std::int64_t display_lots = 0;                  // of an iceberg
  HoldingSide holding_side = HoldingSide::kBoth;  // these three only for a perpetual contract
  bool is_reduce_only = false;
  bool is_on_mark = false;
  std::uint8_t peg = 0;          // Peg::Byte. Then the checks set the price
  std::int64_t named_ticks = 0;  // of a pegged order: the price that the command has; 0: none

  [[nodiscard]] bool HasTrigger() const { return type > kLimitMaker; }
  [[nodiscard]] bool IsBudget() const { return type == kMarket && quote_quantity > 0; }
  [[nodiscard]] bool MayRest() const {
    return type >= kLimitMaker || (type == kLimit && time_in_force == kGoodTillCancel);
  }
};

}  // namespace lockstep
