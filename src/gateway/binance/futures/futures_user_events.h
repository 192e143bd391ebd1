// Events of the user data stream of perpetual contracts, as clients of Binance's USD-M futures read them.
#pragma once

#include <cstdint>
#include <string_view>

#include "gateway/binance/common/gateway_state.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// ORDER_TRADE_UPDATE, or ALGO_UPDATE for an order with a trigger. `now_ns`: the time of sending ("E").
void WriteOrderUpdate(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                      std::int64_t now_ns);
// ORDER_TRADE_UPDATE for a holding that was closed without an order; its order id is 0.
void WriteClosing(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state);

// Binance has no event for a new position mode.
[[nodiscard]] constexpr bool IsShownToUser(sbe::HoldingChange::Value change) {
  return change != sbe::HoldingChange::POSITION_MODE;
}
// ACCOUNT_UPDATE, or ACCOUNT_CONFIG_UPDATE for a new leverage.
void WriteAccountUpdate(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state);

// MARGIN_CALL, with one holding.
void WriteMarginCall(JsonWriter& json, sbe::MarginCall& call, const GatewayState& state);

void WriteListenKeyExpired(JsonWriter& json, std::string_view key, std::int64_t now_ns);

}  // namespace lockstep
