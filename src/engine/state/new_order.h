// A new order as a command requests it, before validation.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/state/list_table.h"
#include "protocol/order_attributes.h"

namespace lockstep {

// The account and the symbol of an order.
struct OrderParties {
  AccountSlot account = kNoAccount;
  SymbolSlot symbol = kNoSymbol;
  std::uint32_t pair = 0;  // slot of their AccountSymbol; 0: the account has had no order there
};

// One order of a NewOrder, CancelReplace or PlaceOrderList. The enum fields may have any value.
struct OrderRequest {
  std::int64_t price_ticks;  // validation sets it for a pegged order or a stop without a limit
  std::int64_t quantity_lots;
  std::int64_t quote_quantity;
  std::uint8_t side;
  std::uint8_t type;
  std::uint8_t time_in_force;
  std::uint8_t self_trade_prevention;
  std::string_view client_id;
  OrderAttributes attributes{};  // only the fields that the active rules know

  // The remainder of an open order, without its client order id and attributes.
  static OrderRequest From(const Order& order) {
    return {.price_ticks = order.price_ticks,
            .quantity_lots = order.leaves_lots,
            .quote_quantity = 0,
            .side = order.side,
            .type = order.type,
            .time_in_force = order.time_in_force,
            .self_trade_prevention = order.self_trade_prevention,
            .client_id = {}};
  }

  [[nodiscard]] bool HasTrigger() const { return type > kLimitMaker; }
  // Whether this is a MARKET order that is sized by quote quantity.
  [[nodiscard]] bool IsBudget() const { return type == kMarket && quote_quantity > 0; }
  [[nodiscard]] bool MayRest() const {
    return type >= kLimitMaker || (type == kLimit && time_in_force == kGoodTillCancel);
  }
  // Whether a spot order has attributes that affect its validation or matching.
  [[nodiscard]] bool IsExtended() const {
    return HasTrigger() || attributes.display_quantity != 0 || attributes.peg != 0;
  }
};

// The orders of a PlaceOrderList.
struct OrderListRequest {
  std::array<OrderRequest, kMaxListed> orders{};
  std::size_t count = 0;
  bool has_working = false;  // as in OrderList
  bool funds_legs = false;
  std::string_view client_id{};

  [[nodiscard]] std::span<OrderRequest> All() { return std::span(orders).first(count); }
  // All but the working order: an OCO pair, or the pending order of an OTO.
  [[nodiscard]] std::span<OrderRequest> Legs() { return All().subspan(has_working ? 1 : 0); }
  // The orders that do not wait for a working order.
  [[nodiscard]] std::span<OrderRequest> Immediate() { return All().first(has_working ? 1 : count); }
};

// The new values of an order that ReplaceOrder changes.
struct Replacement {
  std::int64_t price_ticks;
  std::int64_t quantity_lots;
  std::int64_t old_quantity_lots;  // including an iceberg's hidden lots
  std::string_view client_id{};    // empty: the order keeps its id
  // CheckReplacement sets the rest.
  std::int64_t leaves_lots = 0;
  std::int64_t extra_lock = 0;  // negative if the order releases funds
  bool crosses = false;
};

}  // namespace lockstep
