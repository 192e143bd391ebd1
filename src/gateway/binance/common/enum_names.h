// The dialect's words for the schema's enums, in both directions.
#pragma once

#include <optional>
#include <string_view>

#include "lockstep_sbe/ContingencyType.h"
#include "lockstep_sbe/EndReason.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/HoldingSide.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/OrderType.h"
#include "lockstep_sbe/SelfTradePrevention.h"
#include "lockstep_sbe/Side.h"
#include "lockstep_sbe/TimeInForce.h"
#include "lockstep_sbe/TradingStatus.h"
#include "protocol/order_attributes.h"

namespace lockstep {

[[nodiscard]] std::optional<sbe::Side::Value> ParseSide(std::string_view word);
[[nodiscard]] std::optional<sbe::OrderType::Value> ParseOrderType(std::string_view word);
[[nodiscard]] std::optional<sbe::TimeInForce::Value> ParseTimeInForce(std::string_view word);
[[nodiscard]] std::optional<sbe::SelfTradePrevention::Value> ParseSelfTradePrevention(
    std::string_view word);
// The error text for an order type that needs newer rules (protocol/rules.h) than the log has; empty
// for all others.
[[nodiscard]] std::string_view UnsupportedOrderType(std::string_view word);

[[nodiscard]] std::string_view WordOf(sbe::Side::Value side);
[[nodiscard]] std::string_view WordOf(sbe::OrderType::Value type);
// A MARKET order shows GTC, as on Binance, although it never rests.
[[nodiscard]] std::string_view WordOf(sbe::TimeInForce::Value time_in_force,
                                      sbe::OrderType::Value type);
[[nodiscard]] std::string_view WordOf(sbe::SelfTradePrevention::Value mode);
[[nodiscard]] std::string_view WordOf(sbe::OrderStatus::Value status);
[[nodiscard]] std::string_view WordOf(sbe::HoldingSide::Value side);
[[nodiscard]] std::string_view WordOf(sbe::ExecType::Value type);
[[nodiscard]] std::string_view WordOf(sbe::ContingencyType::Value type);
// Of a list of orders.
[[nodiscard]] constexpr std::string_view ListStatusType(bool is_done) {
  return is_done ? "ALL_DONE" : "EXEC_STARTED";
}
[[nodiscard]] constexpr std::string_view ListOrderStatus(bool is_done) {
  return is_done ? "ALL_DONE" : "EXECUTING";
}
// TRADING, HALT or BREAK: clients know no others.
[[nodiscard]] std::string_view WordOf(sbe::TradingStatus::Value status);
[[nodiscard]] std::string_view WordOf(const Peg& peg);
// The only way to count an offset from the pegged price.
inline constexpr std::string_view kPegOffsetType = "PRICE_LEVEL";

// Why an order is EXPIRED; empty: it is not, or there is no word for the reason.
[[nodiscard]] std::string_view ExpiryReason(sbe::OrderStatus::Value status,
                                            sbe::EndReason::Value reason,
                                            sbe::OrderType::Value type);

}  // namespace lockstep
