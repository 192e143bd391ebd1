// Converts orders, responses and events between the SDK's types and the protocol's messages.
//
// Threads: any; the functions have no state.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "lockstep/sdk.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/reference_data.h"

namespace lockstep {

// Converts `value` to the symbol's units. On failure, returns nullopt and sets `reason`, which
// calls the field `what`.
[[nodiscard]] std::optional<std::int64_t> ToUnits(const sdk::Decimal& value, int scale,
                                                  std::string_view what, std::string& reason);

// `order` must outlive the result. On failure, returns nullopt and sets `reason`.
[[nodiscard]] std::optional<NewOrderFields> ToFields(const sdk::NewOrder& order,
                                                     const SymbolInfo& symbol, std::string& reason);

// The same for an order list.
[[nodiscard]] std::optional<OrderListFields> ToFields(const sdk::OrderList& list,
                                                      const SymbolInfo& symbol,
                                                      std::string& reason);

// Whether the order always reaches a final status during matching.
[[nodiscard]] bool NeverRests(const sdk::NewOrder& order);

// Writes the outcome of an order command on `symbol` to `response`. `refusal`: why nodes refuse
// this client's connection; empty: unknown.
void ReadOutcome(Outcome outcome, std::span<const std::byte> message, const SymbolInfo& symbol,
                 const std::string& refusal, sdk::OrderResponse& response);

// The same for a query. `to` becomes kDone, or the outcome of a failure with its `reason`.
void ReadQueryOutcome(Outcome outcome, std::span<const std::byte> message,
                      const std::string& refusal, sdk::Outcome& to, std::string& reason);

[[nodiscard]] sdk::Execution ToExecution(sbe::ExecutionReport& report, const SymbolInfo& symbol);
[[nodiscard]] sdk::OpenOrder ToOpenOrder(sbe::ExecutionReport& report, const SymbolInfo& symbol);

}  // namespace lockstep
