// Parses REST API responses.
//
// Amounts are exact, in units of 10^-8 of their asset (the quote asset for prices).
// Errors of each Parse*: kInvalidArgument with code and text for a rejection ({"code","msg"});
// kCorruption for a malformed response.
// Threads: any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/status.h"

namespace lockstep {

// {"code":-2011,"msg":"Unknown order sent."}
struct ApiRejection {
  int code = 0;
  std::string message;
};

struct SpotFill {
  std::uint64_t trade_id = 0;
  std::int64_t price_e8 = 0;
  std::int64_t quantity_e8 = 0;
  std::int64_t commission_e8 = 0;
  std::string commission_asset;
};

// An order in the response to a new order, a cancel or a query. Members that the response lacks are
// 0 or empty.
struct SpotOrder {
  std::uint64_t order_id = 0;
  std::string client_order_id;
  std::string original_client_order_id;  // in a cancel response: the order's own id
  std::string status;                    // "NEW", "PARTIALLY_FILLED", …
  std::string side;                      // "BUY", "SELL"
  std::int64_t price_e8 = 0;
  std::int64_t quantity_e8 = 0;
  std::int64_t executed_e8 = 0;
  std::int64_t executed_quote_e8 = 0;
  // When the command was executed; in a query response, when the order was placed.
  std::int64_t time_ms = 0;
  std::vector<SpotFill> fills;  // for a new order with newOrderRespType=FULL

  [[nodiscard]] bool IsOpen() const { return status == "NEW" || status == "PARTIALLY_FILLED"; }
};

// The two halves of a cancelReplace. A half that failed or was not attempted is missing.
struct SpotCancelReplace {
  std::optional<SpotOrder> cancelled;
  std::optional<SpotOrder> placed;
};

struct SpotTrade {
  std::uint64_t trade_id = 0;
  std::uint64_t order_id = 0;
  std::int64_t price_e8 = 0;
  std::int64_t quantity_e8 = 0;
  std::int64_t quote_e8 = 0;
  std::int64_t commission_e8 = 0;
  std::string commission_asset;
  bool is_buyer = false;
  bool is_maker = false;
};

struct SpotBalance {
  std::string asset;
  std::int64_t free_e8 = 0;
  std::int64_t locked_e8 = 0;
};

struct SpotDepth {
  using Level = std::pair<std::int64_t, std::int64_t>;  // price, quantity
  std::uint64_t last_update_id = 0;
  std::vector<Level> bids;  // best first
  std::vector<Level> asks;
};

// The rules for a symbol's orders, from exchangeInfo.
struct SpotSymbol {
  std::string name;
  std::string base_asset;
  std::string quote_asset;
  std::int64_t tick_e8 = 0;
  std::int64_t lot_e8 = 0;
};

// Returns nullopt if the body is not a rejection.
[[nodiscard]] std::optional<ApiRejection> ParseRejection(std::string_view body);

[[nodiscard]] Result<SpotOrder> ParseOrder(std::string_view body);
[[nodiscard]] Result<std::vector<SpotOrder>> ParseOrders(std::string_view body);
[[nodiscard]] Result<SpotOrder> ParseAmendedOrder(std::string_view body);
// Also accepts a cancelReplace in which one or both halves failed (-2021, -2022).
[[nodiscard]] Result<SpotCancelReplace> ParseCancelReplace(std::string_view body);
[[nodiscard]] Result<std::vector<SpotTrade>> ParseTrades(std::string_view body);
[[nodiscard]] Result<std::vector<SpotBalance>> ParseBalances(std::string_view body);
[[nodiscard]] Result<SpotDepth> ParseDepth(std::string_view body);
[[nodiscard]] Result<std::int64_t> ParseServerTimeMs(std::string_view body);
// The rules of the first symbol of an exchangeInfo.
[[nodiscard]] Result<SpotSymbol> ParseSymbol(std::string_view body);

// An "executionReport" of the user data stream: one order, with its last trade.
struct SpotReport {
  std::string execution_type;  // "NEW", "TRADE", "CANCELED", …
  SpotOrder order;
  std::int64_t last_price_e8 = 0;
  std::int64_t last_quantity_e8 = 0;
};
// Returns nullopt if the message is another event, or a response.
[[nodiscard]] Result<std::optional<SpotReport>> ParseReport(std::string_view message);

}  // namespace lockstep
