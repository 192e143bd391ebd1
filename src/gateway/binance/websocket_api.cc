#include "gateway/binance/websocket_api.h"

#include <string>
#include <vector>

#include "gateway/api/parameters.h"
#include "gateway/binance/websocket_session.h"

namespace lockstep {

std::unique_ptr<WebSocketSession> WebSocketApi::Open(const HttpRequest& request,
                                                     WebSocketChannel& channel) {
  WebSocketApiSession::Options options{.is_futures = request.path().starts_with("/ws-fapi"),
                                       .opened_ns = request.received_ns()};
  Parameters parameters;
  // If the query string is malformed, the connection uses the default options.
  if (!parameters.AddUrlEncoded(request.query())) {
    const Parameter* const unit = parameters.Find("timeUnit");
    const Parameter* const limits = parameters.Find("returnRateLimits");
    options.microseconds =
        unit != nullptr && (unit->value == "MICROSECOND" || unit->value == "microsecond");
    options.return_rate_limits = limits == nullptr || limits->value != "false";
  }
  options.ingress_epoch = in_flight_.ingress_epoch();
  if (const CredentialHeaders headers = ReadCredentialHeaders(request); !headers.token.empty()) {
    // Refuse has already checked the token.
    const auto bearer = core_.authorization().FindBearer(headers.token, request.received_ns());
    options.logon = bearer ? std::optional(*bearer) : std::nullopt;
  }
  return std::make_unique<WebSocketApiSession>(*this, channel, options);
}

std::optional<HttpReply> WebSocketApi::Refuse(const HttpRequest& request) {
  if (auto banned = core_.guard().RejectIfBanned(request)) {
    return banned;
  }
  if (const CredentialHeaders headers = ReadCredentialHeaders(request); !headers.token.empty()) {
    const auto bearer = core_.authorization().FindBearer(headers.token, request.received_ns());
    if (!bearer) {
      static_cast<void>(
          core_.guard().ChargeWeight(request.peer_address(), 1, request.received_ns()));
      HttpReply reply;
      reply.status = bearer.error().status;
      AppendErrorJson(reply.body, bearer.error());
      return reply;
    }
  }
  const LeaderRouter& router = core_.leader_router();
  if (router.Admits(LeaderRouter::Need::kCommands)) {
    return std::nullopt;
  }
  const LeaderHint hint = router.cluster()->Hint();
  const ApiError error = hint.address == nullptr
                             ? MakeError(ErrorKind::kNoLeader)
                             : MakeError(ErrorKind::kNotLeader, hint.address->RestUrl());
  HttpReply reply;
  reply.status = 503;
  AppendErrorJson(reply.body, error);
  reply.body.back() = ',';
  reply.body += LeaderJsonMembers(hint) + "}";
  reply.headers.emplace_back("Retry-After", "1");
  if (hint.address != nullptr) {
    reply.headers.emplace_back("Location", hint.address->RestUrl() + TargetOf(request));
  }
  return reply;
}

void WebSocketApi::CloseStaleSessions() {
  if (!core_.leader_router().is_clustered()) {
    return;
  }
  // A channel may destroy its session during this call.
  for (WebSocketApiSession* session : std::vector(sessions_.begin(), sessions_.end())) {
    if (sessions_.contains(session)) {
      session->CloseIfStale(in_flight_.ingress_epoch());
    }
  }
}

void WebSocketApi::OnTick() {
  CloseStaleSessions();
  const std::uint64_t generation = core_.authorization().generation();
  if (generation == checked_generation_) {
    return;
  }
  checked_generation_ = generation;
  for (WebSocketApiSession* session : sessions_) {
    session->CheckKeys();
  }
}

}  // namespace lockstep
