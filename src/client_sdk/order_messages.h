// Converts orders, answers and events between the SDK's types and the protocol's messages.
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
#include "lockstep/client.h"
#include "lockstep/decimal.h"
#include "lockstep/orders.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/reference_data.h"

namespace lockstep {

// `value` in the symbol's units. Nothing: `reason` says what is wrong with it; `what` names it
// there.
[[nodiscard]] std::optional<std::int64_t> ToUnits(const sdk::Decimal& value, int scale,
                                                  std::string_view what, std::string& reason);

// `order` must outlive the result. Nothing: `reason` says what is wrong.
[[nodiscard]] std::optional<NewOrderFields> ToFields(const sdk::NewOrder& order,
                                                     const SymbolInfo& symbol, std::string& reason);

// The same for a list of orders.
[[nodiscard]] std::optional<OrderListFields> ToFields(const sdk::OrderList& list,
                                                      const SymbolInfo& symbol,
                                                      std::string& reason);

// Whether an order always ends when it has been matched.
[[nodiscard]] bool NeverRests(const sdk::NewOrder& order);

// Writes the outcome of a command about orders of `symbol` to `answer`. `refusal`: why nodes refuse
// this client; empty: unknown.
void TakeOutcome(Outcome outcome, std::span<const std::byte> message, const SymbolInfo& symbol,
                 const std::string& refusal, sdk::OrderAnswer& response);

// The same for a query. `to` becomes kDone, or the outcome of a failure with its `reason`.
void TakeQueryOutcome(Outcome outcome, std::span<const std::byte> message,
                      const std::string& refusal, sdk::Outcome& to, std::string& reason);

[[nodiscard]] sdk::Execution ToExecution(sbe::ExecutionReport& report, const SymbolInfo& symbol);
[[nodiscard]] sdk::OpenOrder ToOpenOrder(sbe::ExecutionReport& report, const SymbolInfo& symbol);

}  // namespace lockstep
