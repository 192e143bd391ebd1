// Converts between the schema's enums and their names in the Binance API.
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

[[nodiscard]] std::optional<sbe::Side::Value> ParseSide(std::string_view text);
[[nodiscard]] std::optional<sbe::OrderType::Value> ParseOrderType(std::string_view text);
[[nodiscard]] std::optional<sbe::TimeInForce::Value> ParseTimeInForce(std::string_view text);
[[nodiscard]] std::optional<sbe::SelfTradePrevention::Value> ParseSelfTradePrevention(
    std::string_view text);
// Returns the error text for an order type that older rules (protocol/rules.h) lack; empty for all
// other types.
[[nodiscard]] std::string_view UnsupportedOrderType(std::string_view text);

[[nodiscard]] std::string_view ApiName(sbe::Side::Value side);
[[nodiscard]] std::string_view ApiName(sbe::OrderType::Value type);
// A MARKET order shows GTC, as on Binance, although it never rests.
[[nodiscard]] std::string_view ApiName(sbe::TimeInForce::Value time_in_force,
                                       sbe::OrderType::Value type);
[[nodiscard]] std::string_view ApiName(sbe::SelfTradePrevention::Value mode);
[[nodiscard]] std::string_view ApiName(sbe::OrderStatus::Value status);
[[nodiscard]] std::string_view ApiName(sbe::HoldingSide::Value side);
[[nodiscard]] std::string_view ApiName(sbe::ExecType::Value type);
[[nodiscard]] std::string_view ApiName(sbe::ContingencyType::Value type);
// The status fields of an order list.
[[nodiscard]] constexpr std::string_view ListStatusType(bool is_done) {
  return is_done ? "ALL_DONE" : "EXEC_STARTED";
}
[[nodiscard]] constexpr std::string_view ListOrderStatus(bool is_done) {
  return is_done ? "ALL_DONE" : "EXECUTING";
}
// TRADING, HALT or BREAK, the only statuses that clients know.
[[nodiscard]] std::string_view ApiName(sbe::TradingStatus::Value status);
[[nodiscard]] std::string_view ApiName(const Peg& peg);
// The only supported unit for a peg offset.
inline constexpr std::string_view kPegOffsetType = "PRICE_LEVEL";

// Returns why an order is EXPIRED; empty if it is not, or if Binance has no name for the reason.
[[nodiscard]] std::string_view ExpiryReason(sbe::OrderStatus::Value status,
                                            sbe::EndReason::Value reason,
                                            sbe::OrderType::Value type);

}  // namespace lockstep
