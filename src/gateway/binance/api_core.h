// The dialect's core: takes each request, from REST or the WebSocket API, through limits and
// authorization to its endpoint. Each trading loop has one; see owner_loops.h.
//
// Threads: its trading loop.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "gateway/api/api_call.h"
#include "gateway/api/authorization.h"
#include "gateway/api/leader_router.h"
#include "gateway/api/signed_text.h"
#include "gateway/api/symbol_router.h"
#include "gateway/binance/batch_endpoints.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/market_endpoints.h"
#include "gateway/binance/common/order_submitter.h"
#include "gateway/binance/futures/futures_endpoints.h"
#include "gateway/binance/owner_loops.h"
#include "gateway/binance/spot/account_endpoints.h"
#include "gateway/binance/spot/list_endpoints.h"
#include "gateway/binance/spot/trade_endpoints.h"
#include "gateway/binance/spot/transfer_endpoints.h"
#include "gateway/rate_limit/address_guard.h"

namespace lockstep {

class ApiCore {
 public:
  struct Parts {
    GatewayState& state;
    const Authorization& authorization;
    OrderSubmitter& desk;
    TradeEndpoints& trade;
    BatchEndpoints& batch;
    AccountEndpoints& account;
    FuturesEndpoints& futures;
    ListEndpoints& lists;
    TransferEndpoints& transfer;
    MarketEndpoints& market;
    LeaderRouter& gate;
    SymbolRouter& symbol_router;
    AddressGuard& guard;
    const OwnerLoops& homes;
    IoThread& loop;
  };
  explicit ApiCore(const Parts& parts) : parts_(parts) {}

  // Fills in call.identity, or returns the error. A refused key, signature or token counts against
  // the address.
  [[nodiscard]] std::optional<ApiError> Authorize(ApiCall& call, ParameterReader& reader,
                                                  const SignedText& text,
                                                  const SenderHeaders& headers);

  // Answers `call`, now or later. Not for the WebSocket API's own endpoints.
  void Run(ApiCall& call, Parameters& parameters, const SignedText& text,
           const SenderHeaders& headers);

  [[nodiscard]] AddressGuard& guard() { return parts_.guard; }
  [[nodiscard]] LeaderRouter& gate() { return parts_.gate; }
  [[nodiscard]] const SymbolRouter& symbol_router() const { return parts_.symbol_router; }
  [[nodiscard]] GatewayState& state() { return parts_.state; }
  [[nodiscard]] const Authorization& authorization() const { return parts_.authorization; }

 private:
  // The rest of Run, for an authorized request. On the account's home.
  void RunAuthorized(const ApiCall& call, Parameters& parameters);
  // Passes an authorized request to its home.
  void Carry(const ApiCall& call, const Parameters& parameters, const OwnerLoops::Home& home);
  // Sends `call` to the leader, or handles it later.
  void Divert(const ApiCall& call, LeaderRouter::Need need, const Parameters& parameters);
  void Dispatch(const ApiCall& call, ParameterReader& reader);
  void DispatchSpot(const ApiCall& call, ParameterReader& reader);
  void DispatchFutures(const ApiCall& call, ParameterReader& reader);
  void MoveWallet(const ApiCall& call, ParameterReader& reader);
  void AnswerPlain(const ApiCall& call, ParameterReader& reader, std::string_view body) const;
  void AnswerTime(const ApiCall& call, ParameterReader& reader) const;

  Parts parts_;
};

}  // namespace lockstep
