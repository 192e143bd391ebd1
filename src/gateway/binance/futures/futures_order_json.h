// Futures orders as Binance JSON, for responses and stream events. Units are those of
// StoredOrder.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "gateway/binance/common/gateway_state.h"
#include "history/api/history.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// Returns units of 1e-8; 0 if `lots` is 0.
[[nodiscard]] std::int64_t AveragePriceOf(std::int64_t notional, std::int64_t lots,
                                          const SymbolInfo& symbol);

// Queries set `with_time`, which adds the order's creation time. A modification echoes its id.
void WriteFuturesOrder(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol,
                       bool with_time, std::optional<std::int64_t> modify_id = std::nullopt);
// `placed` is the order that the trigger created; null if there is none.
void WriteAlgoOrder(JsonWriter& json, const StoredOrder& order, const StoredOrder* placed,
                    const SymbolInfo& symbol);

// Opens a stream event's object. `now_ns` is the event time ("E"), `time_ns` the engine's ("T").
void BeginFuturesEvent(JsonWriter& json, std::string_view name, std::int64_t now_ns,
                       std::int64_t time_ns);
// ORDER_TRADE_UPDATE, or ALGO_UPDATE for a conditional order.
void WriteOrderUpdate(JsonWriter& json, sbe::ExecutionReport& report, const SymbolInfo& symbol,
                      std::int64_t now_ns);
// The two ORDER_TRADE_UPDATE events of a position that was closed without an order: the new order,
// with the execution type CALCULATED, and then its TRADE.
void WriteClosingOrder(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state);
void WriteClosing(JsonWriter& json, sbe::HoldingUpdate& update, const GatewayState& state);

}  // namespace lockstep
