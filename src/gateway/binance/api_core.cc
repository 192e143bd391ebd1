#include "gateway/binance/api_core.h"

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "auth/key_store.h"
#include "gateway/binance/cross_loop_reply.h"
#include "gateway/binance/spot/exchange_info.h"
#include "net/io_thread.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

std::uint32_t PermissionFor(Security security) {
  switch (security) {
    case Security::kRead:
    case Security::kKey:
      return kPermissionRead;
    case Security::kFeed:
      return kPermissionFeed;
    case Security::kTrade:
      return kPermissionTrade;
    case Security::kTransfer:
      return kPermissionTransfer;
    case Security::kPublic:
      break;
  }
  return 0;
}

constexpr std::uint64_t kFetchKey = 0x6665'7463'6820'6d6fULL;

// Whether the error is about the sender and not about the request.
bool IsOfSender(ErrorKind kind) {
  return kind == ErrorKind::kBadApiKeyFormat || kind == ErrorKind::kRejectedApiKey ||
         kind == ErrorKind::kInvalidSignature || kind == ErrorKind::kRejectedToken;
}

// A cancel with restrictions reads the order's status first, so it needs the lease like a question.
LeaderRouter::Need NeedOf(const Endpoint& endpoint, const Parameters& parameters) {
  return IsCommand(endpoint.security) && !parameters.Has("cancelRestrictions")
             ? LeaderRouter::Need::kCommands
             : LeaderRouter::Need::kLease;
}

// Whether the account's home must handle the request.
bool NeedsHome(const Endpoint& endpoint) {
  return IsCommand(endpoint.security) || endpoint.id == EndpointId::kOrderRateLimit;
}

}  // namespace

std::optional<ApiError> ApiCore::Authorize(ApiCall& call, ParameterReader& reader,
                                           const SignedText& text, const SenderHeaders& headers) {
  const Demand demand{.permissions = PermissionFor(call.endpoint->security),
                      .endpoint = static_cast<std::uint64_t>(call.endpoint->id),
                      .peer = call.peer};
  const bool by_logon = call.logon != nullptr && text.signature.empty() && text.api_key.empty();
  auto identity =
      call.endpoint->security == Security::kKey && !by_logon
          ? parts_.authorization.CheckKey(text.api_key.empty() ? headers.api_key : text.api_key,
                                          call.peer, call.received_ns)
      : by_logon ? parts_.authorization.CheckLogon(*call.logon, text.parts[0], call.id, demand,
                                                   call.received_ns, reader)
                 : parts_.authorization.Check(text, headers, demand, call.received_ns, reader);
  if (!identity) {
    if (IsOfSender(identity.error().kind)) {
      // Orders have no weight of their own, but clients that try keys and tokens must reach a
      // limit.
      static_cast<void>(parts_.guard.TakeWeight(call.peer, 1, call.received_ns));
    }
    return identity.error();
  }
  call.identity = std::move(*identity);
  return std::nullopt;
}

void ApiCore::Run(ApiCall& call, Parameters& parameters, const SignedText& text,
                  const SenderHeaders& headers) {
  if (call.endpoint->security != Security::kPublic) {
    if (IsCommand(call.endpoint->security)) {
      parts_.desk.Expect(text.signature);
    }
    ParameterReader reader(parameters, parts_.state.reference);
    if (const auto error = Authorize(call, reader, text, headers)) {
      call.Refuse(*error);
      return;
    }
    if (call.fetch != nullptr) {
      // The edge sends the signed bytes of the order, but this is another request. If the edge
      // needs more money, it sends the same bytes with another amount: that is a new request too.
      call.identity.request_id.high ^= kFetchKey;
      call.identity.request_id.low ^= static_cast<std::uint64_t>(call.fetch->units);
    }
    if (NeedsHome(*call.endpoint)) {
      const OwnerLoops::Home& home = parts_.homes.Of(call.identity.account);
      if (home.core != this) {
        Carry(call, parameters, home);
        return;
      }
    }
  }
  RunAuthorized(call, parameters);
}

void ApiCore::Carry(const ApiCall& call, const Parameters& parameters,
                    const OwnerLoops::Home& home) {
  struct Carried {
    ApiCall call;
    Parameters parameters;
    std::string peer;
  };
  // Shared, because posted work must be copyable.
  auto carried = std::make_shared<Carried>(
      Carried{.call = call, .parameters = parameters.Copy(), .peer = std::string(call.peer)});
  carried->call.peer = carried->peer;
  carried->call.logon = nullptr;
  carried->call.id = {};
  carried->call.reply = std::make_shared<CrossLoopReply>(call.reply, parts_.loop);
  home.loop->Post([core = home.core, carried = std::move(carried)] {
    core->RunAuthorized(carried->call, carried->parameters);
  });
}

void ApiCore::RunAuthorized(const ApiCall& call, Parameters& parameters) {
  if (IsCommand(call.endpoint->security) && parts_.desk.AnswerKnown(call)) {
    return;
  }
  if (call.fetch == nullptr && !parts_.symbol_router.Admits(call, parameters)) {
    return;
  }
  if (call.endpoint->security != Security::kPublic) {
    const LeaderRouter::Need need = NeedOf(*call.endpoint, parameters);
    if (!parts_.gate.Admits(need)) {
      Divert(call, need, parameters);
      return;
    }
  }
  ParameterReader reader(parameters, parts_.state.reference, SymbolsFor(*call.endpoint));
  Dispatch(call, reader);
}

void ApiCore::Divert(const ApiCall& call, LeaderRouter::Need need, const Parameters& parameters) {
  if (parts_.gate.Redirect(call)) {
    return;
  }
  auto kept = std::make_shared<Parameters>(parameters.Copy());
  parts_.gate.Hold(call, need, [this, call, kept] {
    if (IsCommand(call.endpoint->security) && parts_.desk.AnswerKnown(call)) {
      return;  // the same request came again meanwhile
    }
    ParameterReader reader(*kept, parts_.state.reference, SymbolsFor(*call.endpoint));
    Dispatch(call, reader);
  });
}

// Type 1 is from the spot wallet into the futures wallet, 2 is back.
void ApiCore::MoveWallet(const ApiCall& call, ParameterReader& reader) {
  static_cast<void>(reader.Mandatory("type"));
  const std::int64_t type = reader.Integer("type").value_or(0);
  if (type != 1 && type != 2) {
    reader.Fail(ErrorKind::kInvalidParameter, "type");
  }
  parts_.futures.MoveWallet(call, reader, type == 1);
}

void ApiCore::DispatchFutures(const ApiCall& call, ParameterReader& reader) {
  switch (call.endpoint->id) {
    case EndpointId::kFuturesPlaceBatch:
      return parts_.batch.ServeEach(call, reader,
                                    std::bind_front(&FuturesEndpoints::Place, &parts_.futures));
    case EndpointId::kFuturesModifyBatch:
      return parts_.batch.ServeEach(call, reader,
                                    std::bind_front(&FuturesEndpoints::Modify, &parts_.futures));
    case EndpointId::kFuturesCancelBatch:
      return parts_.batch.CancelEach(call, reader,
                                     std::bind_front(&FuturesEndpoints::Cancel, &parts_.futures));
    case EndpointId::kFuturesCountdown:
      static_cast<void>(reader.OptionalSymbol());  // the countdown is for all symbols
      return parts_.trade.CancelAllAfter(call, reader);
    default:
      if (!parts_.futures.Serve(call, reader)) {
        DispatchSpot(call, reader);  // the same as there
      }
  }
}

void ApiCore::Dispatch(const ApiCall& call, ParameterReader& reader) {
  if (call.fetch != nullptr) {
    return parts_.transfer.Fetch(call);
  }
  return IsOfFutures(*call.endpoint) ? DispatchFutures(call, reader) : DispatchSpot(call, reader);
}

void ApiCore::DispatchSpot(const ApiCall& call, ParameterReader& reader) {
  switch (call.endpoint->id) {
    case EndpointId::kPlaceOrder:
      return parts_.trade.Place(call, reader);
    case EndpointId::kTestOrder:
      return parts_.trade.Test(call, reader);
    case EndpointId::kCancelOrder:
      return parts_.trade.Cancel(call, reader);
    case EndpointId::kCancelReplace:
      return parts_.trade.CancelReplace(call, reader);
    case EndpointId::kAmendOrder:
      return parts_.trade.Amend(call, reader);
    case EndpointId::kCancelOpenOrders:
      return parts_.trade.CancelOpenOrders(call, reader);
    case EndpointId::kCancelAllAfter:
      return parts_.trade.CancelAllAfter(call, reader);
    case EndpointId::kPlaceBatch:
      return parts_.batch.ServeEach(call, reader,
                                    std::bind_front(&TradeEndpoints::Place, &parts_.trade));
    case EndpointId::kCancelBatch:
      return parts_.batch.CancelEach(call, reader,
                                     std::bind_front(&TradeEndpoints::Cancel, &parts_.trade));
    case EndpointId::kPlaceOldOco:
      return parts_.lists.Place(call, reader, ListKind::kOldOco);
    case EndpointId::kPlaceOco:
      return parts_.lists.Place(call, reader, ListKind::kOco);
    case EndpointId::kPlaceOto:
      return parts_.lists.Place(call, reader, ListKind::kOto);
    case EndpointId::kPlaceOtoco:
      return parts_.lists.Place(call, reader, ListKind::kOtoco);
    case EndpointId::kPlaceOpo:
      return parts_.lists.Place(call, reader, ListKind::kOpo);
    case EndpointId::kPlaceOpoco:
      return parts_.lists.Place(call, reader, ListKind::kOpoco);
    case EndpointId::kCancelOrderList:
      return parts_.lists.Cancel(call, reader);
    case EndpointId::kOrderList:
      return parts_.lists.Status(call, reader);
    case EndpointId::kOpenOrderLists:
      return parts_.lists.Open(call, reader);
    case EndpointId::kAllOrderLists:
      return parts_.lists.All(call, reader);
    case EndpointId::kTransfer:
      if (const auto type = reader.Optional("type");
          type == "MAIN_UMFUTURE" || type == "UMFUTURE_MAIN") {
        return parts_.futures.MoveWallet(call, reader, type == "MAIN_UMFUTURE");
      }
      return parts_.transfer.Transfer(call, reader);
    case EndpointId::kTransferHistory:
      return parts_.transfer.History(call, reader);
    case EndpointId::kOrderStatus:
      return parts_.account.OrderStatus(call, reader);
    case EndpointId::kOpenOrders:
      return parts_.account.OpenOrders(call, reader);
    case EndpointId::kAmendments:
      return parts_.account.Amendments(call, reader);
    case EndpointId::kAllOrders:
      return parts_.account.AllOrders(call, reader);
    case EndpointId::kPreventedMatches:
      return parts_.account.PreventedMatches(call, reader);
    case EndpointId::kMyTrades:
      return parts_.account.MyTrades(call, reader);
    case EndpointId::kAccount:
      return parts_.account.Account(call, reader);
    case EndpointId::kOrderRateLimit:
      return parts_.account.OrderRateLimit(call, reader);
    case EndpointId::kCommission:
      return parts_.account.Commission(call, reader);
    case EndpointId::kTradeFees:
      return parts_.account.TradeFees(call, reader);
    case EndpointId::kFuturesTransfer:
      return MoveWallet(call, reader);
    case EndpointId::kPing:
      return AnswerPlain(call, reader, "{}");
    case EndpointId::kTime:
      return AnswerTime(call, reader);
    case EndpointId::kExchangeInfo:
      return AnswerExchangeInfo(call, reader, parts_.state);
    case EndpointId::kDepth:
      return parts_.market.Depth(call, reader);
    case EndpointId::kTrades:
      return parts_.market.Trades(call, reader, false);
    case EndpointId::kHistoricalTrades:
      return parts_.market.Trades(call, reader, true);
    case EndpointId::kAggregateTrades:
      return parts_.market.AggregateTrades(call, reader);
    case EndpointId::kKlines:
      return parts_.market.Klines(call, reader);
    case EndpointId::kAveragePrice:
      return parts_.market.AveragePrice(call, reader);
    case EndpointId::kTicker24h:
      return parts_.market.Ticker24h(call, reader);
    case EndpointId::kTickerPrice:
      return parts_.market.Ticker(call, reader, MarketQueryKind::kTickerPrice);
    case EndpointId::kBookTicker:
      return parts_.market.Ticker(call, reader, MarketQueryKind::kBookTicker);
    case EndpointId::kWindowTicker:
      return parts_.market.WindowTicker(call, reader, false);
    case EndpointId::kDayTicker:
      return parts_.market.WindowTicker(call, reader, true);
    case EndpointId::kEmptyList:
      call.reply->Send({.status = 200, .body = "[]"});
      return;
    case EndpointId::kEmptyMarket:
      call.reply->Send({.status = 200,
                        .body = R"({"timezone":"UTC","rateLimits":[],"exchangeFilters":[],)"
                                R"("assets":[],"symbols":[]})"});
      return;
    default:
      break;  // endpoints of the connection itself: the WebSocket session answers them
  }
  call.Refuse(MakeError(ErrorKind::kUnsupportedOperation));
}

void ApiCore::AnswerPlain(const ApiCall& call, ParameterReader& reader,
                          std::string_view body) const {
  if (!IsComplete(call, reader)) {
    return;
  }
  call.reply->Send({.status = 200, .body = std::string(body)});
}

void ApiCore::AnswerTime(const ApiCall& call, ParameterReader& reader) const {
  std::string body;
  JsonWriter json(body, call.microseconds);
  json.BeginObject();
  json.TimeField("serverTime", parts_.state.clock.WallNs());
  json.EndObject();
  AnswerPlain(call, reader, body);
}

}  // namespace lockstep
