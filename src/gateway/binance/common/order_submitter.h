// Submits commands to the engine, and builds each response from the command's events.
//
// Shape: each request has one response, however often it is sent (signed_requests.h). The engine
// executes nothing twice: when it reports a duplicate, the response is rebuilt from history. If
// this node loses leadership or its storage fails, a command without events gets a resolution
// (commands_in_flight.h). One that was never logged goes to leader_router.h as a new request; one
// with an unknown outcome gets kTimeout. A command that lacks funds is sent again once the account's
// other clusters have been searched (gateway/funding/funds_wait.h). Later requests overtake it.
//
// Threads: the trading loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "gateway/api/api_call.h"
#include "gateway/api/command_outcome.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/signed_requests.h"
#include "gateway/api/symbol_router.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/funding/funds_wait.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"

namespace lockstep {

// Builds the response from the command's outcome. Called once, on the trading loop. For a CancelAll,
// it is called with each part, and only the response to the part that EndsCancelAll is sent.
using ResponseBuilder = std::function<ApiResponse(const CommandOutcome&)>;

// Rebuilds the outcome of a command that executed earlier, for example before a restart.
class OutcomeRebuilder {
 public:
  virtual ~OutcomeRebuilder() = default;
  virtual void Rebuild(AccountId account, SymbolId symbol, const ReplayedRequest& replayed,
                       std::function<void(CommandOutcome)> done) = 0;
};

struct OrderSubmitterLimits {
  std::size_t response_bytes = std::size_t{128} << 20U;
  std::size_t max_in_flight = 65'536;
};

struct OrderRetry {
  ApiCall call;
  CommandBytes command;
};

struct OrderInFlight : SignedRequest {
  ResponseBuilder build_response;
  CommandOutcome outcome;
  SymbolId symbol;
  bool is_cancel_all = false;
  bool is_touched = false;  // has had events that are not an earlier part of a CancelAll
  LogTimestamps log;
  std::unique_ptr<OrderRetry> retry;  // null on a standalone node without a Coordinator
  std::unique_ptr<FundsWait> funds;   // null until the command has lacked funds
  bool awaits_funds = false;
};

class OrderSubmitter final : public EgressSession, private CommandTable<OrderInFlight>::User {
 public:
  OrderSubmitter(SessionId session, const OrderSubmitterLimits& limits, IngressAdapter& ingress,
                 EgressPublisher& egress, OutcomeRebuilder& rebuilder, const Clock& clock,
                 GatewayCounters& counters, CommandsInFlight& in_flight, LeaderRouter& gate,
                 SymbolRouter& symbol_router);
  ~OrderSubmitter() override;
  OrderSubmitter(const OrderSubmitter&) = delete;
  OrderSubmitter& operator=(const OrderSubmitter&) = delete;

  // Prefetches the cache slot for a request that is about to be authorized.
  void Prefetch(std::string_view signature) const;

  // See SignedRequests. Returns false if the request is new.
  [[nodiscard]] bool RespondIfDuplicate(const ApiCall& call) {
    return orders_.RespondIfDuplicate(call);
  }

  // Sends a new request's command to the engine. If that is not possible, rejects the request
  // (kBusy, kShuttingDown) or passes it to the leader router.
  void Submit(const ApiCall& call, SymbolId symbol, CommandBytes command,
              ResponseBuilder build_response);

  // Sends a final response to a new request without involving the engine, and caches it.
  void RespondLocally(const ApiCall& call, const ApiResponse& response) {
    orders_.RespondLocally(call, response);
  }

  // Rejects new requests with `error`, or accepts them again if it is empty.
  void SetRefusal(std::optional<ErrorKind> error) { refusal_ = error; }
  [[nodiscard]] const std::optional<ErrorKind>& refusal() const { return refusal_; }

  // Call a few times a second.
  void OnTick() {
    orders_.EvictExpiredResponses();
    orders_.PrefaultResponses();
    ReviewMigrating();
    ReviewUnfunded();
  }
  // Resends the commands whose wait for funds is over. Call it when a fetch ends.
  void ReviewUnfunded();
  // Serves, redirects or rejects the requests that are held for a migration. Call it when a symbol
  // reopens here or leaves this cluster.
  void ReviewMigrating();

  [[nodiscard]] std::size_t in_flight() const { return orders_.in_flight(); }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  using Orders = SignedRequests<OrderInFlight>;

  [[nodiscard]] CommandsInFlight::Written Write(WrittenCommand& record, const ApiCall& call,
                                                CommandBytes& command, bool may_wait,
                                                std::int64_t received_ns);
  void Complete(Orders::Place order);
  // Returns whether the order still waits.
  [[nodiscard]] bool AwaitFunds(Orders::Place order);
  void Respond(Orders::Place order, const CommandOutcome& outcome);
  // Holds an order that the engine rejected because its symbol is migrating. The order later
  // becomes a new request, here or on the other cluster.
  void HoldMigrating(Orders::Place order);
  void OnResolution(Resolution resolution, Orders::Table::Commands& orders) override;
  void PassWaiters(OrderInFlight& order, std::int64_t until_ns);
  void PassToLeaderRouter(const ApiCall& call, SymbolId symbol, const CommandBytes& command,
                          ResponseBuilder build_response, std::int64_t until_ns);

  SessionId session_;
  OrderSubmitterLimits limits_;
  IngressAdapter& ingress_;
  EgressPublisher& egress_;
  OutcomeRebuilder& rebuilder_;
  GatewayCounters& counters_;
  CommandsInFlight& in_flight_;
  LeaderRouter& leader_router_;
  SymbolRouter& symbol_router_;
  const Clock& clock_;
  struct MigratingOrder {
    ApiCall call;
    SymbolId symbol;
    CommandBytes command;
    ResponseBuilder build_response;
    std::int64_t until_ns;
  };
  std::vector<MigratingOrder> migrating_;
  std::vector<RequestKey> unfunded_;
  std::optional<ErrorKind> refusal_;
  Orders orders_;
  std::vector<Orders::Place> touched_;  // received events since the last flush
};

}  // namespace lockstep
