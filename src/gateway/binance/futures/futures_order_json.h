// The answers of /fapi, as clients of Binance's USD-M futures read them.
//
// Units: as in AccountPositions and in StoredOrder.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "gateway/binance/futures/account_positions.h"
#include "history/api/history.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

// In 1e-8; 0 without lots.
[[nodiscard]] std::int64_t AveragePriceOf(std::int64_t notional, std::int64_t lots,
                                          const SymbolInfo& symbol);
// Type and time in force of an order without a trigger.
[[nodiscard]] std::string_view FuturesTypeWord(const StoredOrder& order);
[[nodiscard]] std::string_view FuturesTimeWord(const StoredOrder& order);

// An order with a trigger. `placed`: the order that it has become; null: none.
void WriteAlgoOrder(JsonWriter& json, const StoredOrder& order, const StoredOrder* placed,
                    const SymbolInfo& symbol);
// A closing without an order, shown as a filled one with the id 0.
[[nodiscard]] StoredOrder OrderOf(const StoredClosing& closing, std::string_view client_order_id);
inline constexpr std::string_view kTakeoverName = "autoclose-";
inline constexpr std::string_view kDeleveragingName = "adl_autoclose";
// `with_time`: queries show when the order was placed.
void WriteFuturesOrder(JsonWriter& json, const StoredOrder& order, const SymbolInfo& symbol,
                       bool with_time);
void WriteFuturesTrade(JsonWriter& json, const StoredFill& fill, const SymbolInfo& symbol);

// What positionRisk and account show of one holding. Version 2 shows all contracts, and more members.
void WritePositionRisk(JsonWriter& json, const AccountPosition& holding, const SymbolInfo& symbol,
                       int version, std::int64_t time_ns);
void WriteFuturesAccount(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, int version, std::int64_t time_ns);
void WriteFuturesBalance(JsonWriter& json, const AccountPositions& account,
                         const ReferenceData& reference, std::int64_t time_ns);

void WriteBrackets(JsonWriter& json, const SymbolInfo& symbol);
void WriteFuturesSymbol(JsonWriter& json, const SymbolInfo& symbol);

// The largest notional of a holding with this leverage, as text: clients take it for a number.
[[nodiscard]] std::string LargestNotional(const SymbolInfo& symbol, int leverage);

}  // namespace lockstep
