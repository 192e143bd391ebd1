// Takes each REST or WebSocket API request through authorization, deduplication and routing to its
// handler. Each trading loop has one ApiCore; see owner_loops.h.
//
// Threads: its trading loop.
#pragma once

#include <optional>

#include "gateway/api/api_call.h"
#include "gateway/api/authorization.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/signed_text.h"
#include "gateway/api/symbol_router.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/binance/endpoint_handlers.h"
#include "gateway/binance/owner_loops.h"
#include "gateway/binance/paced_calls.h"
#include "gateway/rate_limit/address_guard.h"

namespace lockstep {

class ApiCore {
 public:
  struct Parts {
    GatewayState& state;
    const Authorization& authorization;
    OrderSubmitter& submitter;
    EndpointHandlers& handlers;
    LeaderRouter& leader_router;
    SymbolRouter& symbol_router;
    AddressGuard& guard;
    const OwnerLoops& owner_loops;
    IoThread& loop;
  };
  explicit ApiCore(const Parts& parts)
      : parts_(parts),
        paced_(parts.loop, parts.state.clock, [this](const ApiCall& call, Parameters& parameters) {
          RunAdmitted(call, parameters);
        }) {}

  // Sets call.identity, or returns the error. A rejected key, signature or token counts against the
  // address's rate limit.
  [[nodiscard]] std::optional<ApiError> Authorize(ApiCall& call, ParameterReader& reader,
                                                  const SignedText& text,
                                                  const CredentialHeaders& headers);

  // Responds to `call`, now or later. The WebSocket session handles its own methods.
  void Run(ApiCall& call, Parameters& parameters, const SignedText& text,
           const CredentialHeaders& headers);

  [[nodiscard]] bool HasPacedCalls() const { return !paced_.empty(); }
  [[nodiscard]] AddressGuard& guard() { return parts_.guard; }
  [[nodiscard]] LeaderRouter& leader_router() { return parts_.leader_router; }
  [[nodiscard]] const SymbolRouter& symbol_router() const { return parts_.symbol_router; }
  [[nodiscard]] GatewayState& state() { return parts_.state; }
  [[nodiscard]] const Authorization& authorization() const { return parts_.authorization; }

 private:
  // Continues Run once the customer's share has admitted the request.
  void RunAdmitted(const ApiCall& call, Parameters& parameters);
  // Continues Run after authorization. A command runs on the account's owner loop.
  void RunAuthorized(const ApiCall& call, Parameters& parameters);
  // Passes an authorized request to the account's owner loop.
  void Forward(const ApiCall& call, const Parameters& parameters, const OwnerLoops::Owner& owner);
  // Redirects `call` to the leader, or holds it until this node can serve it.
  void Divert(const ApiCall& call, LeaderRouter::Need need, const Parameters& parameters);
  void Dispatch(const ApiCall& call, Parameters& parameters) const;

  Parts parts_;
  PacedCalls paced_;
};

}  // namespace lockstep
