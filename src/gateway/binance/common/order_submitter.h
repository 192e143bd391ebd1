// Orders, cancels and amends on their way to the engine, and the answers made of its events.
//
// Shape: one answer for each request, however often it is sent (signed_requests.h). The engine does
// nothing twice: when it says that it has seen the command before, the answer is made again from
// history. A command that has no events when this node stops leading or its storage fails meets one
// of the fates of commands_in_flight.h: if it never happened, it is a new request at a node that
// does not lead (leader_router.h); if its outcome is unknown, the answer is kTimeout.
//
// Threads: the trading loop alone.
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
#include "gateway/binance/common/order_request.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"

namespace lockstep {

// Turns what the engine did into the answer. Called once, on the trading loop.
using ResponseBuilder = std::function<ApiResponse(const CommandOutcome&)>;

// Finds the outcome of a command whose events came in an earlier life of this process.
class OutcomeRebuilder {
 public:
  virtual ~OutcomeRebuilder() = default;
  virtual void Rebuild(AccountId account, SymbolId symbol, const Replayed& replayed,
                       std::function<void(CommandOutcome)> done) = 0;
};

struct OrderSubmitterLimits {
  std::size_t response_bytes = std::size_t{128} << 20U;
  std::size_t max_in_flight = 65'536;
};

// Everything that is needed to send a request again.
struct OrderAgain {
  ApiCall call;
  CommandBytes command;
};

struct OrderInFlight : SignedRequest {
  ResponseBuilder build_response;
  CommandOutcome outcome;
  SymbolId symbol;
  LogStamps log;
  std::unique_ptr<OrderAgain> again;  // null on a node that is alone in the only cluster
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

  // A request with this signature is about to be checked, and AnswerKnown then asked.
  void Expect(std::string_view signature) const;

  // Answers a request that is known here: at once, or together with the first. False: it is new.
  [[nodiscard]] bool AnswerKnown(const ApiCall& call) { return orders_.AnswerKnown(call); }

  // Sends a new request to the engine. False: that was not possible, so the request has been
  // answered (kBusy, kShuttingDown) or left to the gate. Requires !AnswerKnown(call).
  bool Submit(const ApiCall& call, SymbolId symbol, CommandBytes command,
              ResponseBuilder build_response);

  // Answers a new request that the engine need not see; repeats get the same answer. Requires
  // !AnswerKnown(call) and a final answer.
  void Settle(const ApiCall& call, const ApiResponse& response) { orders_.Settle(call, response); }

  // From now on new requests are answered with `error`. Nothing: they are accepted again.
  void SetRefusal(std::optional<ErrorKind> error) { refusal_ = error; }
  [[nodiscard]] const std::optional<ErrorKind>& refusal() const { return refusal_; }

  // A few times a second.
  void OnTick() {
    orders_.ForgetOldResponses();
    ReviewMigrating();
  }
  // Serves, redirects or refuses the requests whose symbol was moving, as things stand now. To be
  // called when a symbol has been opened or has left.
  void ReviewMigrating();

  [[nodiscard]] std::size_t in_flight() const { return orders_.in_flight(); }

  void OnPrivateEvent(const PrivateEvent& event) override;
  void FlushEvents() override;

 private:
  using Orders = SignedRequests<OrderInFlight>;

  void Complete(Orders::Place order);
  void Answer(Orders::Place order, const CommandOutcome& outcome);
  // The engine has refused the order because its symbol is moving: it is held, and then is a new
  // request, here or at the other cluster.
  void HoldMigrating(Orders::Place order);
  void OnResolution(Resolution resolution, Orders::Table::Commands& orders) override;
  void PassToLeaderRouter(const ApiCall& call, SymbolId symbol, const CommandBytes& command,
                          ResponseBuilder build_response, std::int64_t until_ns);

  SessionId session_;
  OrderSubmitterLimits limits_;
  IngressAdapter& ingress_;
  EgressPublisher& egress_;
  OutcomeRebuilder& rebuilder_;
  GatewayCounters& counters_;
  CommandsInFlight& in_flight_;
  LeaderRouter& gate_;
  SymbolRouter& symbol_router_;
  const Clock& clock_;
  struct Moving {
    ApiCall call;
    SymbolId symbol;
    CommandBytes command;
    ResponseBuilder build_response;
    std::int64_t until_ns;
  };
  std::vector<Moving> moving_;
  std::optional<ErrorKind> refusal_;
  Orders orders_;
  std::vector<Orders::Place> touched_;  // got their events since the last flush
};

}  // namespace lockstep
