// The base class of all endpoint classes, with the steps that spot and futures endpoints share.
//
// Shape: a handler reads its parameters from `reader`, and responds to `call` now or later. The
// request is already authorized, and a command is known not to be a duplicate.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

#include "gateway/api/api_call.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/history_access.h"
#include "gateway/binance/common/order_quota_guard.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/shares/demand.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

using EndpointHandler = std::function<void(const ApiCall& call, ParameterReader& reader)>;

struct EndpointContext {
  GatewayState& state;
  OrderSubmitter& submitter;
  HistoryAccess& history;
  EngineQueries& queries;
};

class EndpointGroup {
 public:
  explicit EndpointGroup(const EndpointContext& context)
      : state_(context.state),
        submitter_(context.submitter),
        history_(context.history),
        queries_(context.queries) {}

 protected:
  // Counts `orders` new orders against the account's rate limit, submits their command, and settles
  // the count when `build(outcome)` has built the response. If the account is over the limit,
  // submits nothing and returns the 429 response.
  template <class Build>
  [[nodiscard]] std::optional<ApiResponse> TrySubmitOrders(const ApiCall& call, SymbolId symbol,
                                                           const CommandBytes& command,
                                                           std::size_t orders, Build&& build) {
    auto quota = std::make_shared<OrderQuotaGuard>(state_, call);
    if (auto over_limit = quota->Count(orders, ClaimsToClose(command.bytes()))) {
      return over_limit;
    }
    submitter_.Submit(call, symbol, command,
                      [quota = std::move(quota),
                       build = std::forward<Build>(build)](const CommandOutcome& outcome) {
                        ApiResponse response = build(outcome);
                        quota->Settle(outcome, response);
                        return response;
                      });
    return std::nullopt;
  }
  // The same, but sends the 429 response.
  template <class Build>
  void SubmitOrders(const ApiCall& call, SymbolId symbol, const CommandBytes& command,
                    std::size_t orders, Build&& build) {
    if (auto over_limit =
            TrySubmitOrders(call, symbol, command, orders, std::forward<Build>(build))) {
      call.reply->Send(std::move(*over_limit));
    }
  }

  // Lets the engine check the order without placing it. Calls `then` with the reason for which the
  // order would be rejected, or NONE. As on Binance, the check ignores a lack of funds or margin.
  void TestOrder(const ApiCall& call, const PlaceRequest& request,
                 std::function<void(sbe::RejectReason::Value)> then);

  // Reads symbol, orderId and a range of at most `max_hours`, and responds with the account's
  // trades.
  void RespondWithTrades(const ApiCall& call, ParameterReader& reader, int max_hours,
                         std::function<void(JsonWriter&, const StoredFill&)> write);

  // Queries the account's balances, and responds with the JSON that `write` produces from them.
  // `only_asset`, if set, names the one asset whose crossings an edge needs.
  void RespondWithBalances(const ApiCall& call,
                           std::function<void(JsonWriter&, const QueryResponse&)> write,
                           std::string only_asset = {});

  // Queries the account's profile, and responds with the JSON that `write` produces from it.
  void RespondWithProfile(const ApiCall& call,
                          std::function<void(JsonWriter&, const AccountProfileInfo&)> write);

  // The symbol must exist.
  [[nodiscard]] const SymbolInfo& SymbolById(SymbolId id) const {
    return *state_.reference.FindSymbol(id);
  }

  GatewayState& state_;
  OrderSubmitter& submitter_;
  HistoryAccess& history_;
  EngineQueries& queries_;
};

}  // namespace lockstep
